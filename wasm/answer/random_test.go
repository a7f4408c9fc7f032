package answer_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// A move is one click of a random reader.
type move struct {
	repair      bool
	first, last int // its actions are first to last-1
}

// A visit is a sandbox after a reader's random clicks.
type visit struct {
	*page
	random *rand.Rand
	moves  []move
}

// visitAtRandom opens a sandbox, sometimes changes a setting, and clicks one to three faults, each of which may be repaired.
func visitAtRandom(t *testing.T, protocol *engine.Protocol, seed int) *visit {
	box, random := protocol.Sandbox, rand.New(rand.NewPCG(uint64(seed), uint64(len(protocol.Sandbox.Scenario))))
	settings := ""
	if len(box.Settings) > 0 && random.IntN(3) == 0 {
		s := box.Settings[random.IntN(len(box.Settings))]
		settings = s.Param + "=" + engine.Quote(s.Choices[random.IntN(len(s.Choices))])
	}
	v := &visit{page: open(t, protocol, settings), random: random}
	for range 1 + random.IntN(3) {
		v.click(false, v.fault)
		if random.IntN(3) == 0 {
			v.click(true, v.repair)
		}
	}
	return v
}

// click waits for a while, more often short than long, and then tries moves until one applies.
func (v *visit) click(repair bool, try func(at int64, s *engine.Snapshot) bool) {
	box, before := v.protocol.Sandbox, v.recording()
	at := engine.Time(box.Warmup)
	if actions := before.Actions(); len(actions) > 0 {
		at = max(at, actions[len(actions)-1].At.At)
	}
	limit := int64(box.Settle/engine.Millisecond) >> v.random.IntN(4)
	at += engine.Time(1+v.random.Int64N(1+limit)) * engine.Time(engine.Millisecond)
	then := replayOf(v.t, before, nil, at)
	for tries := 0; tries < 20 && then.Head().Ending() == nil; tries++ {
		if try(int64(at), then.Head().Snapshot(nil)) {
			v.moves = append(v.moves, move{repair, len(before.Actions()), len(v.recording().Actions())})
			return
		}
	}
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

// replayOf plays a run's actions up to a time, without those that are left out and those that then no longer apply.
func replayOf(t *testing.T, of *sim.Recording, leftOut func(action int) bool, until engine.Time) *sim.Recording {
	rec, err := sim.Record(of.Head().Protocol(), of.Options())
	if err != nil {
		t.Fatal(err)
	}
	for i, a := range of.Actions() {
		for rec.StepTo(a.At) {
		}
		if leftOut == nil || !leftOut(i) {
			_ = rec.Act(a.Action)
		}
	}
	rec.Run(until)
	return rec
}

// attempt sends a request that changes the run, and reports whether the page has accepted it.
func (p *page) attempt(format string, args ...any) bool {
	var response struct {
		Text  string
		Error any
	}
	if err := json.Unmarshal(p.bridge.Handle(fmt.Appendf(nil, format, args...)), &response); err != nil {
		p.t.Fatal(err)
	}
	if response.Error == nil {
		p.text = response.Text
	}
	return response.Error == nil
}

func (p *page) act(at int64, lines ...string) bool {
	return !slices.ContainsFunc(lines, func(line string) bool { return !p.attempt("act 1 %d %d\n%s", p.reach(at), at, line) })
}

func (v *visit) incident(at int64, repairs bool) bool {
	incidents := v.protocol.Sandbox.Incidents
	i := v.random.IntN(len(incidents))
	return incidents[i].Repairs == repairs && !incidents[i].Interactive && v.attempt("incident 1 %d %d %d", v.reach(at), at, i)
}

// fault applies an incident, or one of the faults in a node's menu.
func (v *visit) fault(at int64, s *engine.Snapshot) bool {
	if v.random.IntN(3) == 0 {
		return v.incident(at, false)
	}
	clientsToo := v.random.IntN(4) == 0
	ids := s.Select(func(m engine.Member) bool { return clientsToo || !m.Outside })
	if len(ids) == 0 {
		return false
	}
	v.random.Shuffle(len(ids), func(i, j int) { ids[i], ids[j] = ids[j], ids[i] })
	node, side := ids[0].String(), 1+v.random.IntN(max(1, len(ids)-1))
	lines := []string{"crash " + node, "crash " + node, "crash " + node, "pause " + node, "lose " + node, "slow " + node + " speed=10%",
		"pause " + node + " for=" + (v.protocol.Sandbox.Settle / 3).Rounded().String()}
	if len(s.Members) > 1 {
		lines = append(lines, "isolate "+node, "isolate "+node)
	}
	if len(ids) > 1 {
		lines = append(lines, "cut "+node+" "+ids[1].String()+" both=true", "partition "+wordsOf(ids[:side])+" | "+wordsOf(ids[side:]))
	}
	return v.act(at, lines[v.random.IntN(len(lines))])
}

func wordsOf(ids []engine.NodeID) string {
	return string(engine.AppendIDs(nil, slices.Sorted(slices.Values(ids)), ' '))
}

// repair applies an incident that repairs, or ends one of the faults that last.
func (v *visit) repair(at int64, s *engine.Snapshot) bool {
	var lines []string
	for _, m := range s.Members {
		switch {
		case m.Down:
			lines = append(lines, "restart "+m.ID.String())
		case m.Paused:
			lines = append(lines, "resume "+m.ID.String())
		}
	}
	if s.Impaired {
		lines = append(lines, "heal")
	}
	if len(lines) == 0 || v.random.IntN(3) == 0 {
		return v.incident(at, true)
	}
	return v.act(at, lines[v.random.IntN(len(lines))])
}
