package s3

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/readback"
	"quorumlab/protocols/sim"
)

func TestReadBack(t *testing.T) {
	kv := &readback.KeyValue{Put: "put key=$key body=$value", Get: "get key=$key", Delete: "delete key=$key",
		Values: func(out any) []string {
			if o, found := out.(Object); found {
				return []string{o.Body}
			}
			return nil
		}}
	const cluster = "cluster s3 disk=4 client=4 latency=1ms..10ms data=2 repair=2s "
	disks, diskLoss := []string{"disk"}, []readback.Fault{readback.DiskLoss, readback.PowerLoss, readback.Isolate}
	readback.Check(t, readback.Suite{Protocol: &Protocol, Step: 500 * engine.Millisecond, Settle: 10 * engine.Second, Seeds: 10,
		Clusters: []readback.Cluster{
			{Text: cluster + "parity=2", Durable: true},
			{Text: cluster + "parity=1 consistency=eventual cache=3s", Victims: []string{"front", "index"}, Durable: true},
			{Text: cluster + "parity=1", Victims: disks, Faults: diskLoss, Unchecked: true},
			{Text: cluster + "parity=1", Victims: disks, Faults: append(diskLoss, readback.Pause), Unchecked: true},
			{Text: cluster + "parity=2", Victims: []string{"index", "witness"}, Faults: diskLoss, Unchecked: true},
		},
		Work: func(r *readback.Run, round int) {
			kv.Work(r, round)
			if !r.Cluster.Durable && round%10 == 0 {
				r.Command("%v rot key=k%d", r.Any("disk"), round/10) // never twice, which would flip the bit back
			}
		},
		ReadBack: func(r *readback.Run) readback.Answer {
			for _, f := range r.Nodes("front") { // cached metadata can outlive the index
				r.Try("crash %v", f)
				r.Try("restart %v", f)
			}
			answer := kv.ReadBack(r)
			countUnreadable(r, kv, answer[sim.LostWrites])
			return answer
		},
		Shows: []sim.HarmKind{sim.LostWrites, sim.StaleReads, sim.FailedButApplied}})
}

// countUnreadable adds the objects for which a healthy cluster returns 503, unless another write may be the one that it can't read.
func countUnreadable(r *readback.Run, kv *readback.KeyValue, lost *readback.Finding) {
	writes := map[string]int{}
	kv.Writes(func(_ engine.OpID, key, _ string) { writes[key]++ })
	kv.Writes(func(op engine.OpID, key, value string) {
		if value != "" && writes[key] == 1 && slices.Contains(lost.Unknown, op) && r.Ask("c1 get key=%s", key) == nil {
			lost.Harmed = append(lost.Harmed, op)
			lost.Unknown = slices.DeleteFunc(lost.Unknown, func(other engine.OpID) bool { return other == op })
		}
	})
}
