package challenge

import (
	"testing"

	"quorumlab/protocols/engine"
	raftsmall "quorumlab/protocols/models/raft-small"
	"quorumlab/protocols/scenario"
)

// BenchmarkUnseenSeed measures the cost of checking an attempt on one more short run.
func BenchmarkUnseenSeed(b *testing.B) {
	start, err := scenario.Parse("cluster raft-small nodes=5 seed=1\n", func(string) *engine.Protocol { return &raftsmall.Protocol })
	if err != nil {
		b.Fatal(err)
	}
	rules, err := Parse(&raftsmall.Protocol, "goal leader\njudge\nbudget set=1\nfrom 0ms#5\nwithin 400ms\nseeds 1000")
	if err != nil {
		b.Fatal(err)
	}
	c, err := New(start, rules)
	if err != nil {
		b.Fatal(err)
	}
	for n := 1; b.Loop(); n = n%1000 + 1 {
		t, err := c.JudgeSeeds(nil, n, n)
		if err != nil {
			b.Fatal(err)
		}
		for !t.Step(1 << 20) {
		}
	}
}
