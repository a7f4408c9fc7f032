package quorum

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/readback"
	"quorumlab/protocols/kit/register"
	"quorumlab/protocols/sim"
)

func TestReadBack(t *testing.T) {
	// A read sees only a quorum, so the final reads try each subset of the replicas.
	const replicas = 4
	kv := &readback.KeyValue{Put: "put value=$value", Get: "get", Final: slices.Repeat([]string{"get"}, 1<<replicas-1),
		Values: func(out any) []string { return []string{out.(register.Value).Value} },
		Before: func(r *readback.Run, cutOff int) {
			r.Try("set repair=none")
			r.Try("set asks=all")
			r.Try("heal")
			for i, id := range r.Nodes("replica") {
				if cutOff&(1<<i) != 0 {
					r.Try("isolate %v", id)
				}
			}
		}}
	const cluster = "cluster quorum replica=4 client=3 latency=1ms..10ms "
	diskLoss := []readback.Fault{readback.DiskLoss, readback.Crash, readback.Pause}
	readback.Check(t, readback.Suite{Protocol: &Protocol, Step: 100 * engine.Millisecond, Settle: engine.Second, Seeds: 18,
		Clusters: []readback.Cluster{
			{Text: cluster + "repair=before", Faults: []readback.Fault{readback.PowerLoss, readback.Isolate, readback.Pause}, Durable: true},
			{Text: cluster + "r=1 w=1 asks=enough repair=after"},
			{Text: cluster + "sloppy=true"},
			{Text: cluster + "n=2 r=2 w=1 asks=enough", Faults: diskLoss, Unchecked: true},
			{Text: cluster + "r=1 w=3", Faults: diskLoss, Unchecked: true},
			{Text: cluster + "versions=clock\nskew c1 offset=250ms"},
		},
		Work: kv.Work, ReadBack: kv.ReadBack, Shows: []sim.HarmKind{sim.LostWrites, sim.StaleReads, sim.FailedButApplied}})
}
