package twophase

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/readback"
	"quorumlab/protocols/sim"
)

func TestReadBack(t *testing.T) {
	split := []readback.Fault{readback.Isolate}
	readback.Check(t, readback.Suite{Protocol: &Protocol, Step: 400 * engine.Millisecond, Settle: 5 * engine.Second, Seeds: 24,
		Clusters: []readback.Cluster{
			{Text: "cluster twophase participant=2 balance=1000000000", Durable: true},
			{Text: "cluster twophase participant=2 balance=1000000000", Faults: []readback.Fault{readback.DiskLoss}, Victims: []string{"participant"},
				Unchecked: true},
			{Text: "cluster twophase participant=2 balance=1000000000 guesses-commit=true latency=45ms", Faults: split, Outages: 1, Unchecked: true},
			{Text: "cluster twophase participant=2 balance=1000000000 gives-up=true", Faults: split, Outages: 1, Unchecked: true},
		},
		Work: readback.Transfer, ReadBack: readback.Balances, Shows: []sim.HarmKind{sim.LostWrites, sim.FailedButApplied}})
}
