package espresso

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/readback"
	"quorumlab/protocols/sim"
)

func TestReadBack(t *testing.T) {
	kv := &readback.KeyValue{Put: "put key=$key value=$value", Get: "get key=$key from=slave", Final: []string{"get key=$key"},
		Values: func(out any) []string { return []string{out.(Value).Value} }}
	const cluster = "cluster espresso client=5 latency=1ms..20ms pull=200ms session=1s "
	storage, crashes := []string{"storage"}, []readback.Fault{readback.Reboot, readback.PowerLoss, readback.DiskLoss, readback.Isolate}
	readback.Check(t, readback.Suite{Protocol: &Protocol, Step: 800 * engine.Millisecond, Settle: 8 * engine.Second, Seeds: 15,
		Clusters: []readback.Cluster{
			{Text: cluster + "commit=relay", Durable: true},
			{Text: cluster + "commit=local"},
			{Text: cluster + "commit=relay", Victims: storage, Faults: crashes, Durable: true},
			{Text: cluster + "commit=local", Victims: []string{"storage", "relay", "helix"}, Faults: []readback.Fault{readback.Split}},
			{Text: cluster + "commit=local replicas=1", Victims: storage, Faults: crashes},
		},
		Work: kv.Work, ReadBack: kv.ReadBack, Shows: []sim.HarmKind{sim.LostWrites, sim.StaleReads, sim.FailedButApplied}})
}
