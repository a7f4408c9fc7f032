package singlecopy

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/readback"
	"quorumlab/protocols/kit/register"
	"quorumlab/protocols/sim"
)

func TestReadBack(t *testing.T) {
	kv := &readback.KeyValue{Put: "put value=$value", Get: "get", Values: func(out any) []string { return []string{out.(register.Value).Value} }}
	readback.Check(t, readback.Suite{Protocol: &Protocol, Step: 200 * engine.Millisecond, Settle: 5 * engine.Second,
		Clusters: []readback.Cluster{
			{Text: "cluster single-copy server=1 client=3", Faults: []readback.Fault{readback.Pause}, Durable: true},
			{Text: "cluster single-copy server=1 client=9", Faults: []readback.Fault{readback.Reboot}},
		},
		Work: kv.Work, ReadBack: kv.ReadBack, Shows: []sim.HarmKind{sim.LostWrites, sim.StaleReads}})
}
