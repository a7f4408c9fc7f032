package etcd

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/readback"
	"quorumlab/protocols/sim"
)

func TestReadBack(t *testing.T) {
	const cluster = "cluster etcd instance=8 caller=3 ttl=10s "
	servers := []string{"server"}
	registry := &readback.Registry{}
	readback.Check(t, readback.Suite{Protocol: &Protocol, Step: 300 * engine.Millisecond, Settle: 30 * engine.Second, Seeds: 10,
		Clusters: []readback.Cluster{
			{Text: cluster + "consistency=serializable", Victims: servers, Durable: true},
			{Text: cluster + "consistency=serializable\nrun 3s\nlink n2 n1 latency=600ms\nlink n3 n1 latency=600ms\nlink n1 n2 latency=600ms",
				Faults: []readback.Fault{}, Durable: true},
			{Text: cluster, Victims: []string{"server", "instance", "caller"}, Faults: []readback.Fault{readback.Isolate, readback.Pause}, Durable: true},
			{Text: "cluster etcd instance=16 ttl=10s server=1", Victims: servers, Faults: []readback.Fault{readback.DiskLoss, readback.PowerLoss},
				Unchecked: true},
			// The others register again first, and get the lease IDs of the paused instances.
			{Text: "cluster etcd instance=16 ttl=30s server=1\nrun 3s\npause i1 for=15s\npause i10 for=15s\npause i11 for=15s\nlose n1\n" +
				"restart n1\nrun 20s", Faults: []readback.Fault{}, Unchecked: true},
		},
		Work: registry.Work, Watch: registry.Watch, ReadBack: registry.ReadBack, Shows: []sim.HarmKind{sim.LostWrites, sim.StaleReads}})
}
