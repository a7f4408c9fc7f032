package enginetest

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/mutex"
	"quorumlab/protocols/sim"
)

func TestAnOptionWaivesOnlyDeclaredInvariants(t *testing.T) {
	p := mutex.Protocol
	p.Decisions = []engine.Decision{{Name: "enter", Help: "whether to enter", Options: []engine.Option{
		{Name: "wait"}, {Name: "now", Waives: []string{p.Invariants[0].Name, "manners"}},
	}}}
	w, err := sim.New(&p, sim.Options{Check: true})
	if err != nil {
		t.Fatal(err)
	}
	var f findings
	(&suite{p: &p}).waivedInvariantsExist(&f, w)
	if want := []string{`decision enter: option now waives "manners", which is not an invariant`}; !slices.Equal(f.all, want) {
		t.Errorf("got %q, want %q", f.all, want)
	}
}
