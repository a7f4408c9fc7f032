package sharding

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/readback"
	"quorumlab/protocols/sim"
)

const readBackCluster = "cluster sharding client=4 latency=1ms..10ms retry=300ms "

func TestReadBack(t *testing.T) {
	kv := &readback.KeyValue{Put: "put key=$key value=$value", Get: "get key=$key", Final: []string{"get key=$key"},
		Values: func(out any) []string { return []string{out.(Value).Value} }}
	diskLoss := []readback.Fault{readback.DiskLoss, readback.PowerLoss, readback.Pause}
	readback.Check(t, readback.Suite{Protocol: &Protocol, Step: 200 * engine.Millisecond, Settle: 10 * engine.Second,
		Clusters: []readback.Cluster{
			{Text: readBackCluster + "by=slots slots=8", Durable: true},
			{Text: readBackCluster + "by=slots slots=8 via=client", Faults: diskLoss[1:], Durable: true},
			{Text: readBackCluster + "by=mod", Victims: []string{"shard"}, Faults: diskLoss},
			{Text: readBackCluster + "by=ring points=4 via=client", Victims: []string{"shard"}, Faults: diskLoss},
		},
		Work: func(r *readback.Run, round int) {
			kv.Work(r, round)
			if r.Cluster.Durable && round%5 == 0 {
				r.Command("r1 move %d to=%v", r.Rand.IntN(8), r.Any("shard"))
			}
		},
		ReadBack: kv.ReadBack, Shows: []sim.HarmKind{sim.LostWrites, sim.StaleReads}})
}

// Each transfer is between two new accounts, so their balances show what became of it.
func TestReadBackOfTransfers(t *testing.T) {
	shards, diskLoss := []string{"shard"}, []readback.Fault{readback.DiskLoss, readback.Split}
	readback.Check(t, readback.Suite{Protocol: &Protocol, Step: 200 * engine.Millisecond, Settle: 10 * engine.Second, Seeds: 4,
		Clusters: []readback.Cluster{
			{Text: readBackCluster + "by=mod transfers=plain", Durable: true},
			{Text: readBackCluster + "by=mod transfers=atomic", Durable: true},
			{Text: readBackCluster + "by=mod transfers=plain", Victims: shards, Faults: diskLoss},
			{Text: readBackCluster + "by=mod transfers=atomic", Victims: shards, Faults: diskLoss},
		},
		Work: func(r *readback.Run, round int) {
			r.Command("%v transfer from=a/from%d to=a/to%[2]d amount=10", r.Any("client"), round)
		},
		ReadBack: func(r *readback.Run) readback.Answer {
			lost := &readback.Finding{}
			for _, o := range slices.Clone(r.World.Ops()) {
				from, to := r.Ask("c1 get key=%s", o.In.(Transfer).From), r.Ask("c1 get key=%s", o.In.(Transfer).To)
				switch {
				case o.Succeeded() && (from == Value{} || to == Value{}):
					lost.Harmed = append(lost.Harmed, o.ID)
				case o.Succeeded() && (from != Value{"-10"} || to != Value{"10"}), o.Refused() && (from != Value{} || to != Value{}):
					r.Errorf("%s returned %T, and left the balances %v and %v", engine.Print(o.In), o.Out, from, to)
				}
			}
			return readback.Answer{sim.LostWrites: lost, sim.StaleReads: {}} // which are not measured with transfers
		},
		Shows: []sim.HarmKind{sim.LostWrites}})
}
