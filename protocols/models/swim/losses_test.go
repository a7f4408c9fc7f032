package swim

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/sim"
)

// With suspicion off, n1 probes n3 directly and through 3 other members. The test tries every way to lose up to 4 of these messages.
func TestDeclaringALiveMemberDeadTakesFourLostMessages(t *testing.T) {
	runs, deaths := 0, map[int]int{}
	var lose func(lost []sim.MsgID)
	lose = func(lost []sim.MsgID) {
		dead, after := probeOnce(t, lost)
		if runs++; dead {
			deaths[len(lost)]++
		}
		if len(lost) < 4 {
			for _, id := range after {
				lose(append(slices.Clip(lost), id))
			}
		}
	}
	lose(nil)
	if len(deaths) != 1 || deaths[4] == 0 {
		t.Errorf("%d runs; deaths by the number of losses: %v", runs, deaths)
	}
}

// probeOnce makes n1 probe n3 once. It returns whether n1 declares n3 dead, and the messages sent after the last lost one.
func probeOnce(t *testing.T, lost []sim.MsgID) (dead bool, after []sim.MsgID) {
	t.Helper()
	p := params(func(p *Params) {
		p.Suspicion, p.Targets, p.PushPullInterval, p.ProbeInterval = false, random, 0, engine.Hour // so that no other member starts a probe
	})
	w, err := sim.New(&Protocol, sim.Options{Seed: 1, Counts: map[byte]int{'n': 5}, Params: p, NoTrace: true,
		Settings: sim.Settings{Latency: engine.Exactly(engine.Millisecond)}})
	if err != nil {
		t.Fatal(err)
	}
	scenariotest.Do(t, w, "choose n1 1", "fire n1 probe-interval")
	var sent []sim.MsgID
	for _, from := range []engine.Duration{0, p.ProbeTimeout} {
		for tick := range engine.Duration(6) {
			w.Run(engine.Time(from + tick*engine.Millisecond))
			for _, m := range w.InFlight() {
				sent = append(sent, m.ID)
				if slices.Contains(lost, m.ID) {
					scenariotest.Do(t, w, "drop "+m.ID.String())
				}
			}
		}
	}
	scenariotest.Do(t, w, "fire n1 probe-interval")
	if len(lost) > 0 {
		sent = sent[slices.Index(sent, lost[len(lost)-1])+1:]
	}
	n1, _ := engine.Find[*Member](w.Global(), engine.ID('n', 1))
	return n1.StateOf(engine.ID('n', 3)) == Dead, sent
}
