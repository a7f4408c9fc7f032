package consul

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/readback"
	"quorumlab/protocols/internal/runtest"
	"quorumlab/protocols/sim"
)

func TestReadBack(t *testing.T) {
	const cluster = "cluster consul instance=8 caller=3 status=passing "
	servers := []string{"server"}
	registry := &readback.Registry{}
	var locks []engine.OpID
	readback.Check(t, readback.Suite{Protocol: &Protocol, Step: engine.Second, Settle: 3 * engine.Minute, Seeds: 10,
		Clusters: []readback.Cluster{
			{Text: cluster + "consistency=stale", Victims: servers, Durable: true},
			{Text: cluster + "consistency=stale\nlink n2 n1 latency=2s\nlink n3 n1 latency=2s\nlink n1 n2 latency=2s", Faults: []readback.Fault{}},
			{Text: cluster, Victims: []string{"server", "instance", "caller"}, Faults: []readback.Fault{readback.Isolate, readback.Pause}, Durable: true},
			{Text: "cluster consul instance=10 status=passing server=1 serf=false", Victims: servers,
				Faults: []readback.Fault{readback.DiskLoss, readback.PowerLoss}, Unchecked: true},
			{Text: "cluster consul instance=10 status=passing server=1 serf=false\nrun 10s", Victims: servers, Outages: 1,
				Faults: []readback.Fault{readback.DiskLoss}, Unchecked: true},
		},
		Work: func(r *readback.Run, round int) {
			if registry.Work(r, round); round == 1 {
				locks = nil
			}
			if round%8 == 1 && len(r.Nodes("instance")) == 10 {
				locks = append(locks, r.Command("i1 lock l%d", round))
			}
		},
		Watch: registry.Watch,
		ReadBack: func(r *readback.Run) readback.Answer {
			answer := registry.ReadBack(r)
			for _, op := range locks { // i1 stays healthy, so another instance can take its lock only if that was lost
				r.OnCopy(func() {
					answer[sim.LostWrites].Add(op, r.Op(op).Succeeded() && r.Ask("i10 lock %s", r.Op(op).In.(Lock).Key) != nil)
				})
			}
			return answer
		},
		Shows: []sim.HarmKind{sim.LostWrites, sim.StaleReads}})
}

func TestADeregistrationThatIsAcknowledgedAfterTheExitMakesNoReadStale(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster consul server=1 instance=1 status=passing serf=false seed=1
		run 1m
		hold from=i1 to=n1
		command i1 stop
		run 31s
		command c1 lookup
		run 1s
		release
		run 2m
		expect stale-reads = 0`)
}
