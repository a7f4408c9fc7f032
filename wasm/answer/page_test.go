package answer_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/protocols/all/registry"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/bridge"
)

// A page drives a sandbox through the bridge, as the player does.
type page struct {
	t        *testing.T
	bridge   *bridge.Bridge
	protocol *engine.Protocol
	text     string // of the run so far
}

type (
	counter struct {
		Name, Value, Note, Verdict string
		Since                      int64
	}
	stage struct {
		Cards  []stageCard
		Groups []struct{ Name string }
	}
	stageCard struct {
		ID      string
		Parts   []stageCard
		Widgets []struct{ Lines []struct{ Name string } }
	}
	frame struct {
		Counters []counter
		Score    struct{ Sent, Acknowledged, Failed int }
		Nodes    []struct{ ID string }
		Stage    stage
	}
	step struct {
		Event int
		T     int64
		Text  string
		Pins  []string
	}
	outcome struct {
		Kind, Verdict, Label, Title, Text string
		Steps                             []step
		Recover                           *struct {
			Incident int
			Title    string
			Lines    []string
		}
		Counters         []counter
		Pending, Fixable bool
	}
	told struct {
		More    bool
		End     int64
		Outcome *outcome
	}
	progress struct {
		More    bool
		Text    string
		Now     int64
		Count   int
		Dropped []struct{ Line string }
		Ended   *struct{ Text string }
	}
	fixSearch struct {
		More bool
		Fix  *struct{ Settings string }
		Says string
	}
)

func ask[T any](p *page, format string, args ...any) (response T) {
	p.t.Helper()
	raw := p.bridge.Handle(fmt.Appendf(nil, format, args...))
	if err := json.Unmarshal(raw, &response); err != nil || bytes.HasPrefix(raw, []byte(`{"error"`)) {
		p.t.Fatalf("%s: %v %s", fmt.Sprintf(format, args...), err, raw)
	}
	return response
}

// open opens a sandbox with some settings.
func open(t *testing.T, protocol *engine.Protocol, settings string) *page {
	p := &page{t: t, bridge: bridge.New(registry.Engines(all.Playable())), protocol: protocol}
	p.play(protocol.Sandbox.Scenario)
	if settings != "" {
		p.vary(settings)
	}
	return p
}

func (p *page) play(text string) {
	p.text = text
	for r := ask[progress](p, "open 1 events=20000\n%s", text); r.More; {
		r = ask[progress](p, "more 1 events=20000")
	}
}

// vary reruns the same incidents with other settings.
func (p *page) vary(settings string) { p.play(ask[progress](p, "vary 1\n%s", settings).Text) }

// reach computes the run up to a time or its end, and returns the number of events up to there.
func (p *page) reach(t int64) int {
	for r := (progress{Now: -1}); r.Now < t && r.Ended == nil; {
		r = ask[progress](p, "extend 1 %d events=20000", t)
	}
	return ask[progress](p, "count 1 %d", t).Count
}

func (p *page) frameAt(t int64) frame {
	return ask[struct{ Frame frame }](p, "frame 1 %d", p.reach(t)).Frame
}

// press starts an incident at a time, and reports whether it applies there.
func (p *page) press(incident int, at int64) bool {
	k := p.reach(at)
	if !ask[struct{ Available []bool }](p, "sandbox 1 %d", k).Available[incident] {
		return false
	}
	p.text = ask[progress](p, "incident 1 %d %d %d", k, at, incident).Text
	return true
}

// act applies some lines at a time, and reports whether the page has accepted them.
func (p *page) act(at int64, lines ...string) bool {
	for _, line := range lines {
		var response struct {
			Text  string
			Error any
		}
		if err := json.Unmarshal(p.bridge.Handle(fmt.Appendf(nil, "act 1 %d %d\n%s", p.reach(at), at, line)), &response); err != nil {
			p.t.Fatal(err)
		}
		if response.Error != nil {
			return false
		}
		p.text = response.Text
	}
	return true
}

// recording runs the page's text as the command line does.
func (p *page) recording() *sim.Recording {
	_, r := runText(p.t, p.text)
	return r.Recording()
}

func runText(t *testing.T, text string) (*scenario.Script, *scenario.Runner) {
	t.Helper()
	script, err := scenario.Parse(text, all.Protocol)
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	r, err := scenario.Run(script)
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	return script, r.Main()
}

// replayOf plays a run's actions again, and then goes on up to a time.
func replayOf(t *testing.T, of *sim.Recording, until engine.Time) *sim.Recording {
	rec, err := sim.Record(of.Head().Protocol(), of.Options())
	if err != nil {
		t.Fatal(err)
	}
	for _, a := range of.Actions() {
		for rec.StepTo(a.At) {
		}
		if err := rec.Act(a.Action); err != nil {
			t.Fatal(err)
		}
	}
	rec.Run(until)
	return rec
}

// after opens a sandbox and plays an incident. If that doesn't apply to a healthy cluster, it follows the first incident after which
// it does. The result is nil if there is none.
func after(t *testing.T, protocol *engine.Protocol, settings string, incident int) *page {
	start := int64(protocol.Sandbox.Warmup)
	if p := open(t, protocol, settings); p.press(incident, start) {
		return p
	}
	for first := range protocol.Sandbox.Incidents {
		if p := open(t, protocol, settings); first != incident && p.press(first, start) && p.press(incident, p.story().End) {
			return p
		}
	}
	return nil
}

func (p *page) story() told {
	for {
		if s := ask[told](p, "story 1 sandbox events=20000"); !s.More && (s.Outcome == nil || !s.Outcome.Pending) {
			return s
		}
	}
}

func (p *page) fix() fixSearch {
	for {
		if s := ask[fixSearch](p, "fix 1 sandbox events=20000"); !s.More {
			return s
		}
	}
}

// has reports whether a pin names something that the frame draws.
func (f *frame) has(pin string) bool {
	id, row, _ := strings.Cut(pin, "#")
	var among func(cards []stageCard) bool
	among = func(cards []stageCard) bool {
		return slices.ContainsFunc(cards, func(c stageCard) bool { return c.ID == id && c.hasRow(row) || among(c.Parts) })
	}
	return among(f.Stage.Cards) || slices.ContainsFunc(f.Stage.Groups, func(g struct{ Name string }) bool { return "@"+g.Name == pin }) ||
		slices.ContainsFunc(f.Nodes, func(n struct{ ID string }) bool { return n.ID == pin })
}

func (c *stageCard) hasRow(name string) bool {
	for _, w := range c.Widgets {
		if slices.ContainsFunc(w.Lines, func(l struct{ Name string }) bool { return l.Name == name }) {
			return true
		}
	}
	return name == ""
}

func (f *frame) scoreboard() string {
	var cells []string
	for _, c := range f.Counters {
		cells = append(cells, strings.TrimSpace(c.Name+": "+c.Value+" "+c.Note)+map[string]string{"degraded": " (amber)", "broken": " (red)"}[c.Verdict])
	}
	return strings.Join(cells, " | ")
}

func (o *outcome) String() string {
	text := fmt.Sprintf("[%s] %s: %s\n%s", o.Verdict, o.Label, o.Title, o.Text)
	for i, s := range o.Steps {
		text += fmt.Sprintf("\n  %d. %s (%s, at %s)", i+1, s.Text, engine.Duration(s.T).Rounded().Readable(), strings.Join(s.Pins, " "))
	}
	if o.Recover != nil {
		text += "\nNext: " + o.Recover.Title
	}
	return text
}
