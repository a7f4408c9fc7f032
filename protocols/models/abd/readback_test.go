package abd

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/readback"
	"quorumlab/protocols/kit/register"
	"quorumlab/protocols/sim"
)

// Clients never retry, so an outage that loses a message costs one of them.
func TestReadBack(t *testing.T) {
	kv := &readback.KeyValue{Put: "put value=$value", Get: "get", Values: func(out any) []string { return []string{out.(register.Value).Value} }}
	readback.Check(t, readback.Suite{Protocol: &Protocol, Step: 200 * engine.Millisecond, Settle: 5 * engine.Second,
		Clusters: []readback.Cluster{
			{Text: "cluster abd server=3 client=3", Faults: []readback.Fault{readback.Pause}, Durable: true},
			{Text: "cluster abd server=1 client=9", Faults: []readback.Fault{readback.Reboot}, Unchecked: true},
			{Text: "cluster abd server=2 client=9", Faults: []readback.Fault{readback.Reboot}, Unchecked: true},
			{Text: "cluster abd server=3 client=9", Faults: []readback.Fault{readback.Reboot, readback.Pause}, Unchecked: true},
		},
		Work: kv.Work, ReadBack: kv.ReadBack, Shows: []sim.HarmKind{sim.LostWrites, sim.StaleReads}})
}
