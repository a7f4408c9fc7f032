package raftsmall

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/readback"
	"quorumlab/protocols/sim"
)

func TestReadBack(t *testing.T) {
	log := &readback.Log{Applied: func(fact any) (int, string, bool) {
		f, ok := fact.(Applied)
		return f.Index, f.Entry.Value, ok
	}}
	readback.Check(t, readback.Suite{Protocol: &Protocol, Step: 100 * engine.Millisecond, Settle: 5 * engine.Second,
		Clusters: []readback.Cluster{
			{Text: "cluster raft-small server=3", Durable: true},
			{Text: "cluster raft-small server=5 fsync=5ms", Faults: []readback.Fault{readback.PowerLoss, readback.Split}, Durable: true},
			{Text: "cluster raft-small server=1", Faults: []readback.Fault{readback.DiskLoss}, Unchecked: true},
			{Text: "cluster raft-small server=3", Faults: []readback.Fault{readback.DiskLoss}, Unchecked: true},
		},
		Work: log.Work, Watch: log.Watch, ReadBack: log.ReadBack, Shows: []sim.HarmKind{sim.LostWrites}})
}
