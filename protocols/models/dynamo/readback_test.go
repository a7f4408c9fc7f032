package dynamo

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/readback"
	"quorumlab/protocols/sim"
)

func TestReadBack(t *testing.T) {
	kv := &readback.KeyValue{Put: "put key=$key value=$value", Get: "get key=$key",
		Values: func(out any) []string { return out.(Objects).Values }}
	const cluster = "cluster dynamo client=4 latency=1ms..10ms sync=1s "
	diskLoss := []readback.Fault{readback.DiskLoss, readback.PowerLoss, readback.Split, readback.Pause}
	readback.Check(t, readback.Suite{Protocol: &Protocol, Step: 200 * engine.Millisecond, Settle: 10 * engine.Second, Seeds: 10,
		Clusters: []readback.Cluster{
			{Text: cluster, Durable: true},
			{Text: cluster + "strict=true", Durable: true},
			{Text: cluster + "r=1 w=1 coordinator=client", Durable: true},
			{Text: cluster + "n=1", Faults: diskLoss, Unchecked: true},
			{Text: cluster + "n=2 w=1", Faults: diskLoss, Unchecked: true},
		},
		Work: kv.Work, ReadBack: kv.ReadBack,
		Shows: []sim.HarmKind{sim.LostWrites, sim.DuplicateWrites, sim.StaleReads, sim.FailedButApplied}})
}
