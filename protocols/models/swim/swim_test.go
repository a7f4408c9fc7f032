package swim

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/search"
	"quorumlab/protocols/sim"
)

func params(change func(*Params)) Params {
	p := defaults()
	change(&p)
	return p
}

func TestConformance(t *testing.T) {
	enginetest.Run(t, &Protocol, enginetest.Reconfigures(), enginetest.Params(defaults(),
		params(func(p *Params) { p.Targets, p.Suspicion, p.IndirectChecks = random, false, 0 }),
		params(func(p *Params) { p.GossipNodes, p.PushPullInterval = 0, engine.Second })))
}

func TestScenariosRunAsTheySay(t *testing.T) {
	scenariotest.Folder(t, "scenarios/*.txt", scenariotest.Only(&Protocol))
}

func TestNoOrderOfFourTimeoutsMakesAMemberIgnoreARefutation(t *testing.T) {
	search.Exhaustive(t, &Protocol, search.Options{})
}

func TestAnUnknownMemberIsNotConsideredDead(t *testing.T) {
	w, err := sim.New(&Protocol, sim.Options{Seed: 1, Counts: map[byte]int{'n': 3}})
	if err != nil {
		t.Fatal(err)
	}
	w.Run(engine.Time(engine.Second))
	words, err := engine.Words("dead n9")
	if err != nil {
		t.Fatal(err)
	}
	g, err := sim.ParseGoal(&Protocol, words)
	if err != nil {
		t.Fatal(err)
	}
	if got := g.Value(w); got != 0 {
		t.Errorf("%d members consider n9 dead", got)
	}
}
