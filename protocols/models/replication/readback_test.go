package replication

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/readback"
	"quorumlab/protocols/sim"
)

func TestReadBack(t *testing.T) {
	kv := &readback.KeyValue{Put: "put key=$key value=$value", Get: "get key=$key",
		Final:  []string{"get key=$key at=n1", "get key=$key at=n2", "get key=$key at=n3"},
		Values: func(out any) []string { return []string{out.(Value).Value} }}
	const cluster = "cluster replication monitor=1 client=4 latency=1ms..20ms check=300ms misses=2 "
	outages := []readback.Fault{readback.Crash, readback.PowerLoss, readback.Isolate, readback.Split, readback.Pause}
	readback.Check(t, readback.Suite{Protocol: &Protocol, Step: 200 * engine.Millisecond, Settle: 10 * engine.Second, Seeds: 18,
		Clusters: []readback.Cluster{
			{Text: cluster + "mode=async", Victims: []string{"server"}, Faults: outages},
			{Text: cluster + "mode=async", Victims: []string{"server", "monitor"}, Faults: []readback.Fault{readback.Split}},
			{Text: cluster + "mode=semi-sync fallback=0ms timeout=1500ms reads=any", Faults: outages, Durable: true},
			{Text: cluster + "mode=semi-sync fallback=300ms timeout=1500ms session=both", Victims: []string{"server"}},
			{Text: cluster + "mode=sync timeout=1s lease=1s apply=50ms reads=near", Faults: outages, Durable: true},
			{Text: cluster + "mode=async timeout=2s", Victims: []string{"server"}, Faults: []readback.Fault{readback.DiskLoss}, Unchecked: true},
		},
		Work: kv.Work, ReadBack: kv.ReadBack, Shows: []sim.HarmKind{sim.LostWrites, sim.StaleReads, sim.FailedButApplied}})
}
