package eureka

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/readback"
	"quorumlab/protocols/sim"
)

func TestReadBack(t *testing.T) {
	const cluster = "cluster eureka instance=4 caller=2 "
	servers := []string{"server"}
	registry := &readback.Registry{}
	readback.Check(t, readback.Suite{Protocol: &Protocol, Step: 10 * engine.Second, Settle: 10 * engine.Minute, Seeds: 6,
		Clusters: []readback.Cluster{
			{Text: cluster, Victims: servers, Durable: true},
			{Text: cluster, Victims: []string{"server", "instance", "caller"}, Faults: []readback.Fault{readback.Isolate, readback.Pause}, Durable: true},
			{Text: cluster + "server=1", Victims: servers, Faults: []readback.Fault{readback.Reboot}, Durable: true},
		},
		Work: registry.Work, Watch: registry.Watch, ReadBack: registry.ReadBack, Shows: []sim.HarmKind{sim.StaleReads}})
}
