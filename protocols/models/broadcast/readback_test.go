package broadcast

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/readback"
	"quorumlab/protocols/internal/runtest"
	"quorumlab/protocols/sim"
)

// The answer is what the processes have delivered to their applications.
func TestReadBack(t *testing.T) {
	var clusters []readback.Cluster
	for _, algorithm := range []string{bestEffort, reliable, uniform, fifo, causal, sequencer} {
		cluster := "cluster broadcast process=4 latency=5ms..150ms algorithm=" + algorithm
		clusters = append(clusters, readback.Cluster{Text: cluster, Outages: 3, Faults: []readback.Fault{readback.Crash, readback.Isolate}, Unchecked: true},
			readback.Cluster{Text: cluster + " dup=20%", Faults: []readback.Fault{readback.Pause}, Durable: true})
	}
	var ops []engine.OpID
	var deliveries map[engine.NodeID]map[messageID]int
	var crashed map[engine.NodeID]bool
	readback.Check(t, readback.Suite{Protocol: &Protocol, Step: 100 * engine.Millisecond, Settle: 2 * engine.Second, Seeds: 24, Clusters: clusters,
		Work: func(r *readback.Run, round int) {
			if round == 1 {
				ops, deliveries, crashed = nil, map[engine.NodeID]map[messageID]int{}, map[engine.NodeID]bool{}
			}
			if op := r.Command("%v broadcast", r.Any("process")); op != 0 {
				ops = append(ops, op)
			}
		},
		Watch: func(_ *readback.Run, id engine.NodeID, in engine.Input, out *engine.Out) {
			if _, restarts := in.Event.(engine.Start); restarts {
				crashed[id] = true
			}
			for _, e := range out.Effects() {
				if d, ok := e.Body.(delivery); ok {
					if deliveries[id] == nil {
						deliveries[id] = map[messageID]int{}
					}
					deliveries[id][d.Data.id()]++
				}
			}
		},
		ReadBack: func(r *readback.Run) readback.Answer {
			ops = slices.DeleteFunc(ops, func(op engine.OpID) bool { // uniform broadcasts that their senders never saw succeed
				o := r.Op(op)
				sent, _ := o.Out.(Sent)
				return r.World.Params().(Params).Algorithm == uniform && deliveries[o.Client][messageID{o.Client, sent.Seq}] == 0
			})
			return r.ByEffects(ops, func(op engine.OpID) (most int) {
				sent, _ := r.Op(op).Out.(Sent)
				for id, times := range deliveries {
					if n := times[messageID{r.Op(op).Client, sent.Seq}]; !crashed[id] || n > 1 {
						most = max(most, n)
					}
				}
				return most
			})
		},
		Shows: []sim.HarmKind{sim.LostWrites}})
}

func TestAMessageIsLostOnceNoCorrectProcessCanDeliverIt(t *testing.T) {
	const sent = " seed=1; hold from=n1; command n1 broadcast; run 1s; crash n1; expect lost-writes = 0; "
	runtest.Each(t, &Protocol, "", map[string]string{
		"every copy is dropped": "cluster broadcast algorithm=reliable" + sent + "drop held from=n1 to=n2; expect lost-writes = 0; " +
			"drop held; expect lost-writes = 1",
		"a uniform sender has not delivered it": "cluster broadcast algorithm=uniform" + sent + "drop held; expect lost-writes = 0",
		"it follows a lost message": "cluster broadcast algorithm=fifo seed=1; pause n2; command n3 broadcast; isolate n1; command n1 broadcast; " +
			"heal; command n1 broadcast; crash n1; expect lost-writes = 2; resume n2; run 1s; expect lost-writes = 2",
	})
}
