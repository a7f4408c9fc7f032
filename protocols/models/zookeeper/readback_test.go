package zookeeper

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/readback"
	"quorumlab/protocols/sim"
)

// TestReadBack also creates znodes. It reads one by creating it again.
func TestReadBack(t *testing.T) {
	const cluster = "cluster zookeeper instance=8 caller=4 tick=200ms session=4s "
	servers := []string{"server"}
	registry := &readback.Registry{}
	var creates []engine.OpID
	readback.Check(t, readback.Suite{Protocol: &Protocol, Step: 300 * engine.Millisecond, Settle: 20 * engine.Second, Seeds: 8,
		Clusters: []readback.Cluster{
			{Text: cluster, Victims: servers, Durable: true},
			{Text: cluster + "\nrun 3s\nlink n3 n2 latency=400ms", Faults: []readback.Fault{}, Durable: true},
			{Text: cluster + "sync=true", Victims: []string{"server", "instance", "caller"}, Faults: []readback.Fault{readback.Isolate, readback.Pause},
				Durable: true},
			{Text: cluster + "server=1", Victims: servers, Faults: []readback.Fault{readback.DiskLoss, readback.PowerLoss}, Unchecked: true},
		},
		Work: func(r *readback.Run, round int) {
			if registry.Work(r, round); round == 1 {
				creates = nil
			}
			if op := r.Command("%v create /z%d", r.Any("server"), round); op != 0 {
				creates = append(creates, op)
			}
		},
		Watch: registry.Watch,
		ReadBack: func(r *readback.Run) readback.Answer {
			exists := map[engine.OpID]int{}
			r.OnCopy(func() {
				for _, op := range creates {
					for _, server := range r.Nodes("server") {
						again := engine.OpID(len(r.World.Ops()) + 1)
						if r.Ask("%v create %s", server, r.Op(op).In.(Create).Path); !r.Op(again).Unsure() {
							if r.Op(again).Out == (NodeExists{}) {
								exists[op] = 1
							}
							break
						}
					}
				}
			})
			answer, znodes := registry.ReadBack(r), r.ByEffects(creates, func(op engine.OpID) int { return exists[op] })
			answer[sim.LostWrites].Harmed = append(answer[sim.LostWrites].Harmed, znodes[sim.LostWrites].Harmed...)
			answer[sim.FailedButApplied] = znodes[sim.FailedButApplied]
			return answer
		},
		Shows: []sim.HarmKind{sim.LostWrites, sim.StaleReads, sim.FailedButApplied}})
}
