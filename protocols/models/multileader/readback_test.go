package multileader

import (
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/readback"
	"quorumlab/protocols/sim"
)

const readBackCluster = "cluster multileader leader=3 client=3 latency=1ms..30ms retry=50ms "

var diskLoss = []readback.Fault{readback.DiskLoss, readback.Split, readback.Pause}

func TestReadBack(t *testing.T) {
	kv := &readback.KeyValue{Put: "put key=$key value=$value", Get: "get key=$key", Delete: "delete key=$key",
		Values: func(out any) []string { return out.(Values).Values }}
	readback.Check(t, readback.Suite{Protocol: &Protocol, Step: 100 * engine.Millisecond, Settle: 5 * engine.Second, Seeds: 12,
		Clusters: []readback.Cluster{
			{Text: readBackCluster + "registers=siblings", Durable: true},
			{Text: readBackCluster + "registers=lww"},
			{Text: readBackCluster + "registers=lww\nskew n1 offset=400ms"},
			{Text: readBackCluster + "registers=siblings", Faults: diskLoss, Unchecked: true},
		},
		Work: kv.Work,
		ReadBack: func(r *readback.Run) readback.Answer {
			answer := kv.ReadBack(r)
			if strings.Contains(r.Cluster.Text, "siblings") {
				excuseBlindDeletes(r, kv, answer[sim.LostWrites])
			}
			return answer
		},
		Shows: []sim.HarmKind{sim.LostWrites, sim.StaleReads, sim.FailedButApplied}})
}

// With siblings, a delete removes only the values that its leader has seen. A client can't tell whether that includes another client's.
// Nor can it tell whether such a delete has replaced an earlier put.
func excuseBlindDeletes(r *readback.Run, kv *readback.KeyValue, lost *readback.Finding) {
	blind := map[string]engine.OpID{} // the last of each key
	kv.Writes(func(put engine.OpID, k, value string) {
		for _, op := range lost.Harmed {
			if value != "" && r.Op(op).In == (Delete{Key: k}) && r.Op(op).Client != r.Op(put).Client {
				blind[k] = max(blind[k], op)
			}
		}
	})
	lost.Harmed = slices.DeleteFunc(lost.Harmed, func(op engine.OpID) bool {
		excused := op <= blind[key(r.Op(op).In)]
		if excused {
			lost.Unknown = append(lost.Unknown, op)
		}
		return excused
	})
}

// Each round adds a new item to one set, or increments a new counter.
func TestReadBackOfSetsAndCounters(t *testing.T) {
	readback.Check(t, readback.Suite{Protocol: &Protocol, Step: 100 * engine.Millisecond, Settle: 3 * engine.Second, Seeds: 6,
		Clusters: []readback.Cluster{
			{Text: readBackCluster + "sets=observed", Durable: true},
			{Text: readBackCluster + "sets=union", Durable: true},
			{Text: readBackCluster + "sets=lww", Durable: true},
			{Text: readBackCluster + "sets=lww", Faults: diskLoss[:2], Unchecked: true},
			{Text: readBackCluster + "adds-up=true merge=1s", Unchecked: true},
			{Text: readBackCluster + "sets=observed", Faults: diskLoss, Unchecked: true},
		},
		Work: func(r *readback.Run, round int) {
			if round%3 == 0 {
				r.Command("%v increment key=k%d by=1", r.Any("client"), round)
			} else {
				r.Command("%v add key=cart item=i%d", r.Any("client"), round)
			}
		},
		ReadBack: readSetsAndCounters, Shows: []sim.HarmKind{sim.LostWrites, sim.DuplicateWrites}})
}

func readSetsAndCounters(r *readback.Run) readback.Answer {
	lost, duplicated, failed, stale := &readback.Finding{}, &readback.Finding{}, &readback.Finding{}, &readback.Finding{}
	writes := slices.Clone(r.World.Ops())
	var items []string
	for _, c := range r.Nodes("client") {
		found := r.Ask("%v items key=cart", c).(Values).Values
		items = append(items, found...)
		if slices.ContainsFunc(writes, func(o sim.Op) bool {
			a, adds := o.In.(Add)
			return adds && o.Succeeded() && !slices.Contains(found, a.Item)
		}) {
			stale.Harmed = append(stale.Harmed, engine.OpID(len(r.World.Ops())))
		}
	}
	for _, o := range writes {
		times := 0
		if a, adds := o.In.(Add); !adds {
			for _, c := range r.Nodes("client") {
				times = max(times, r.Ask("%v count key=%s", c, key(o.In)).(Number).N)
			}
		} else if slices.Contains(items, a.Item) {
			times = 1
		}
		switch {
		case times == 0 && o.Succeeded():
			lost.Harmed = append(lost.Harmed, o.ID)
		case times > 0 && o.Unsure():
			failed.Harmed = append(failed.Harmed, o.ID)
		}
		if times > 1 {
			duplicated.Harmed = append(duplicated.Harmed, o.ID)
		}
	}
	return readback.Answer{sim.LostWrites: lost, sim.DuplicateWrites: duplicated, sim.FailedButApplied: failed, sim.StaleReads: stale}
}
