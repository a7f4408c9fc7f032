package challenge

import (
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	raftsmall "quorumlab/protocols/models/raft-small"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

func TestAnAttemptRoundTripsThroughItsText(t *testing.T) {
	lookup := func(string) *engine.Protocol { return &raftsmall.Protocol }
	start, err := scenario.Parse("cluster raft-small nodes=5 seed=1\nrun until=leader\n", lookup)
	if err != nil {
		t.Fatal(err)
	}
	for _, own := range []string{"", "  from 20ms # where a room is\n"} {
		rules, err := Parse(&raftsmall.Protocol, "goal leader term=2\nbudget crash=1\n"+own+"when nodes=3")
		if err != nil {
			t.Fatal(err)
		}
		rules.From = &sim.Position{At: 20 * engine.Time(engine.Millisecond)}
		c, err := New(start, rules)
		if err != nil {
			t.Fatal(err)
		}
		acts, err := c.Actions("at 300ms crash n1\n")
		if err != nil {
			t.Fatal(err)
		}
		other, same, err := ParseTried(c.Tried(acts), lookup)
		if err != nil {
			t.Fatalf("%v\n%s", err, c.Tried(acts))
		}
		if other.From() != c.From() || other.First() != c.First() || len(same) != 1 || same[0].At != acts[0].At || sim.Line(same[0].Action) != sim.Line(acts[0].Action) {
			t.Errorf("the original starts at %v, the parsed copy at %v with %v", c.From(), other.From(), same)
		}
	}
	if _, _, err := ParseTried("goal leader", lookup); err == nil || !strings.Contains(err.Error(), "expected rules, actions and a starting scenario") {
		t.Errorf("got %v", err)
	}
}
