package export_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/analysis/export"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// A chromeEvent has the members of Chrome's trace event format that the export uses. Times are in microseconds.
type chromeEvent struct {
	Ph, Cat, Name, S, Bp string
	Pid, Tid, ID         int
	ID2                  struct{ Local string }
	Ts, Dur              float64
	Args                 map[string]any
}

func chromeEvents(t *testing.T, s sample) []chromeEvent {
	t.Helper()
	text, _ := s.export(t, export.Perfetto)
	var file struct {
		DisplayTimeUnit string
		TraceEvents     []chromeEvent
	}
	in := json.NewDecoder(strings.NewReader(text))
	in.DisallowUnknownFields()
	if err := in.Decode(&file); err != nil {
		t.Fatal(err)
	}
	return file.TraceEvents
}

// Perfetto drops slices that overlap on a thread, and flow events that no slice encloses.
func TestAPerfettoTraceHasDisjointSlicesAndAFlowPerMessage(t *testing.T) {
	eachSample(t, func(t *testing.T, s sample) {
		events := chromeEvents(t, s)
		threads, slicesOf := map[int]string{}, map[int][]chromeEvent{}
		for _, e := range events {
			if e.Ph == "M" && e.Name == "thread_name" {
				threads[e.Tid] = e.Args["name"].(string)
			}
			if on := slicesOf[e.Tid]; e.Ph == "X" {
				if e.Dur <= 0 || len(on) > 0 && on[len(on)-1].Ts+on[len(on)-1].Dur >= e.Ts {
					t.Fatalf("%+v is empty or overlaps the slice before it", e)
				}
				slicesOf[e.Tid] = append(on, e)
			}
		}
		enclosing := func(e chromeEvent) sim.EventID {
			i := slices.IndexFunc(slicesOf[e.Tid], func(x chromeEvent) bool { return x.Ts < e.Ts && e.Ts < x.Ts+x.Dur })
			if i < 0 {
				t.Fatalf("no slice encloses %+v", e)
			}
			return sim.EventID(slicesOf[e.Tid][i].Args["event"].(float64))
		}

		flows, operations, arrived, actions := map[int]chromeEvent{}, map[string]chromeEvent{}, 0, 0
		for _, e := range events {
			switch e.Ph {
			case "M":
			case "X", "i":
				if threads[e.Tid] == "" || e.Name == "" || e.Ph == "i" && e.S != "t" {
					t.Fatalf("%+v lacks a named thread, a name or a scope", e)
				}
				if e.Ph == "i" && e.Cat == "action" {
					actions++
				}
				if k, ok := e.Args["event"].(float64); ok {
					w, real := s.rec.Head(), s.rec.Trace().Event(sim.EventID(k))
					if engine.Time(e.Ts) < real.At || engine.Time(e.Ts) > real.At+100 ||
						real.Node >= 0 && threads[e.Tid] != w.Protocol().System.Display(w.Global().IDs[real.Node].String()) {
						t.Fatalf("%+v on %s is not at the time and node of %+v", e, threads[e.Tid], real)
					}
				}
			case "s":
				flows[e.ID] = e
			case "f":
				start := flows[e.ID]
				if start.Name != e.Name || start.Cat != e.Cat || start.Ts >= e.Ts || e.Bp != "e" || s.rec.Trace().Event(enclosing(e)).Cause != enclosing(start) {
					t.Fatalf("%+v and %+v don't lead from a send to its arrival", start, e)
				}
				delete(flows, e.ID)
				arrived++
			case "b":
				operations[e.ID2.Local] = e
			case "e":
				if start := operations[e.ID2.Local]; start.Name != e.Name || start.Cat != e.Cat || start.Ts >= e.Ts {
					t.Fatalf("%+v doesn't end %+v", e, start)
				}
				delete(operations, e.ID2.Local)
			default:
				t.Fatalf("unknown phase in %+v", e)
			}
		}
		if len(flows)+len(operations) > 0 {
			t.Errorf("never ended: %v %v", flows, operations)
		}
		if want := s.count(sim.KindRecv, sim.KindLost); arrived != want && s.options.From == 0 {
			t.Errorf("%d flows for %d messages", arrived, want)
		}
		if want := s.count(sim.KindAction); actions != want {
			t.Errorf("%d instants for %d actions", actions, want)
		}
	})
}

func TestAPerfettoTraceKeepsUsersText(t *testing.T) {
	var got []any
	for _, e := range chromeEvents(t, troublesomeRun(t)) {
		got = append(got, e.Args["narration"])
	}
	for _, text := range troublesome {
		if !slices.ContainsFunc(got, func(note any) bool { s, _ := note.(string); return strings.HasSuffix(s, engine.Plain(text)) }) {
			t.Errorf("no event narrates %q: %q", text, got)
		}
	}
}
