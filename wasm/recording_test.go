package wasm_test

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/analysis/export"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/recorded"
	"quorumlab/wasm/bridge"
)

// A recordedAnswer has the members of the bridge's responses that these tests read.
type recordedAnswer struct {
	Hash   string
	Events []struct {
		T       int64
		K, N, M string
		C       int
		Sends   []struct{ M, To, Arg string }
		Bad     *struct{ Name string }
	}
	Decl struct {
		Recording struct {
			Verdict, Title string
			T              int64
		}
	}
	Outcome struct{ Verdict string }
	Frame   struct {
		Wire       []struct{ State string }
		Invariants []struct{ OK, Unjudged bool }
	}
}

func (a *recordedAnswer) transmissions(t *testing.T) (all []transmission) {
	byID := map[string]int{}
	for _, e := range a.Events {
		if e.M != "" {
			m := &all[byID[e.M]]
			if m.fate != "" || m.to != e.N || a.Events[e.C-1].T != m.sent {
				t.Errorf("%+v is not the landing of %+v", e, m)
			}
			m.fate, m.landed = e.K, e.T
		}
		for _, s := range e.Sends {
			m := transmission{from: e.N, to: s.To, detail: s.Arg, sent: e.T}
			if e.K == "timer" && e.C > 0 {
				m.firstSent = a.Events[e.C-1].T
			}
			byID[s.M], all = len(all), append(all, m)
		}
	}
	return all
}

// verdicts returns the verdict according to the declaration, the end card and the invariants.
func (a *recordedAnswer) verdicts() [3]string {
	invariants := "good"
	for _, x := range a.Frame.Invariants {
		if !x.OK {
			invariants = "broken"
		} else if x.Unjudged && invariants == "good" {
			invariants = "degraded"
		}
	}
	return [3]string{a.Decl.Recording.Verdict, a.Outcome.Verdict, invariants}
}

func TestARecordingReplaysExactlyNativelyAndAsWebAssembly(t *testing.T) {
	wasm, native := start(t, recorded.Module), bridge.New([]*engine.Protocol{recorded.Language()})
	for seed := range uint64(100) {
		g := generate(seed, 3+int(seed%11), 4*int(seed))
		var a recordedAnswer
		for _, request := range []string{
			"open 1\n" + g.text.String(), "story 1", "extend 1 99000000", "frame 1 20", "frame 1 300", "frame 1 9999",
			"panel 1 99 0 joined-logs", "panel 1 99 0 trace", "clocks 1 0 99", "export 1 " + export.Formats()[seed%5],
		} {
			response := native.Handle([]byte(request))
			if !bytes.Equal(response, wasm.Handle([]byte(request))) {
				t.Fatalf("seed %d: %.12q differs as WebAssembly", seed, request)
			}
			if bytes.HasPrefix(response, []byte(`{"error"`)) || bytes.Contains(response, []byte(`\x01`)) || bytes.Count(response, []byte(`\u0001`)) > 2 {
				t.Fatalf("seed %d: %.12q failed, or has a node ID beside the roles' letters: %.500s", seed, request, response)
			}
			if slices.Contains([]string{"open ", "story", "frame"}, request[:5]) {
				a.Frame.Invariants = nil
				if err := json.Unmarshal(response, &a); err != nil {
					t.Fatal(err)
				}
			}
		}
		if got := a.transmissions(t); !slices.Equal(got, g.messages) || len(a.Frame.Wire) != len(g.flying) {
			t.Fatalf("seed %d: the replay has %d in flight of\n%v\nwant %d of\n%v", seed, len(a.Frame.Wire), got, len(g.flying), g.messages)
		}
		if r := a.Decl.Recording; a.verdicts() != [3]string{g.verdict, g.verdict, g.verdict} || r.Title != g.title || r.T != g.failedAt {
			t.Errorf("seed %d: got %v, %+v; want %s, %s at %d", seed, a.verdicts(), r, g.verdict, g.title, g.failedAt)
		}
		for _, e := range a.Events {
			if (e.Bad != nil) != (g.verdict == "broken" && e.T == g.failedAt) {
				t.Errorf("seed %d fails at %d, but has the event %+v", seed, g.failedAt, e)
			}
		}
		if again := native.Handle([]byte("replay 1 9999")); !bytes.Contains(again, []byte(a.Hash)) {
			t.Errorf("seed %d: the hash is %s, but a replay gives %s", seed, a.Hash, again)
		}
	}
}

func TestTheBridgeOpensALargeRecordingAndRefusesToChangeIt(t *testing.T) {
	b := bridge.New([]*engine.Protocol{recorded.Language()})
	text := generate(0, 3, 20).text.String() + strings.Repeat("# "+strings.Repeat("-", 1000)+"\n", 2000)
	if response := b.Handle([]byte("open 1\n" + text)); !bytes.HasPrefix(response, []byte(`{"decl"`)) {
		t.Fatalf("%.200s", response)
	}
	for _, request := range []string{"act 1 5\nheal", "branch 1 5 b", "vary 1\nseed=2", "fix 1", "incident 1 5 x", "challenge 1\n", "survey 1"} {
		if response := string(b.Handle([]byte(request))); !strings.Contains(response, "a recording is read-only") {
			t.Errorf("%q: %.200s", request, response)
		}
	}
}
