package threephase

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
			{Text: "cluster threephase participant=2 balance=1000000000", Durable: true, Faults: []readback.Fault{readback.Crash, readback.Reboot}},
			{Text: "cluster threephase participant=2 balance=1000000000", Faults: []readback.Fault{readback.DiskLoss}, Victims: []string{"participant"},
				Unchecked: true},
			{Text: "cluster threephase participant=2 balance=1000000000", Faults: split, Outages: 1, Unchecked: true},
		},
		Work: readback.Transfer, ReadBack: readback.Balances, Shows: []sim.HarmKind{sim.LostWrites}})
}
