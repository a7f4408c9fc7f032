package experiment_test

import (
	"io/fs"
	"testing"

	"quorumlab/protocols"
	"quorumlab/protocols/all"
	"quorumlab/protocols/analysis/experiment"
)

// BenchmarkElections measures the cost of simulating one election with 15 ms of latency.
func BenchmarkElections(b *testing.B) {
	text, err := fs.ReadFile(protocols.Scenarios("raft-small"), "experiments/split-vote.txt")
	if err != nil {
		b.Fatal(err)
	}
	e, err := experiment.Parse(string(text), all.Protocol)
	if err != nil {
		b.Fatal(err)
	}
	b.ReportAllocs()
	seed := uint64(0)
	for b.Loop() {
		seed++
		if _, err := e.Part(3, seed, 1); err != nil {
			b.Fatal(err)
		}
	}
}
