package chubby

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/readback"
	"quorumlab/protocols/sim"
)

const readBackCluster = "cluster chubby client=3 latency=1ms..20ms lease=2s grace=1s election=600ms..1200ms timeout=300ms "

var diskLoss = []readback.Fault{readback.DiskLoss, readback.Reboot}

func TestReadBack(t *testing.T) {
	kv := &readback.KeyValue{Put: "write-file $value", Get: "read-file", Values: func(out any) []string { return []string{out.(Contents).Value} }}
	readback.Check(t, readback.Suite{Protocol: &Protocol, Step: 300 * engine.Millisecond, Settle: 15 * engine.Second, Seeds: 12,
		Clusters: []readback.Cluster{
			{Text: readBackCluster + "replica=3", Durable: true},
			{Text: readBackCluster + "replica=1", Victims: []string{"client"}, Faults: []readback.Fault{readback.Isolate}, Durable: true},
			{Text: readBackCluster + "replica=1", Victims: []string{"replica"}, Faults: []readback.Fault{readback.Pause}, Durable: true},
			{Text: readBackCluster + "replica=1", Victims: []string{"replica"}, Faults: diskLoss, Unchecked: true},
		},
		Work: kv.Work,
		ReadBack: func(r *readback.Run) readback.Answer {
			for _, c := range r.Nodes("client") { // a cached copy can outlive the file
				r.Try("crash %v", c)
				r.Try("restart %v", c)
			}
			return kv.ReadBack(r)
		},
		Shows: []sim.HarmKind{sim.StaleReads, sim.FailedButApplied}})
}

// Clients can't read from the file server, so this follows what it reports having accepted. Each lock protects one write.
func TestReadBackOfTheFileServer(t *testing.T) {
	var stored map[string]bool // by lock
	readback.Check(t, readback.Suite{Protocol: &Protocol, Step: 300 * engine.Millisecond, Settle: 15 * engine.Second, Seeds: 6,
		Clusters: []readback.Cluster{
			{Text: readBackCluster + "replica=1", Victims: []string{"server", "replica"}, Durable: true},
			{Text: readBackCluster + "replica=1 checks=cell", Victims: []string{"client"}, Faults: []readback.Fault{readback.Isolate}, Durable: true},
			{Text: readBackCluster + "replica=1", Victims: []string{"server"}, Faults: diskLoss},
		},
		Work: func(r *readback.Run, round int) {
			if round == 1 {
				stored = map[string]bool{}
			}
			c := r.Any("client")
			r.Command("%v acquire l%d", c, round)
			r.Command("%v write v%d lock=l%[2]d", c, round)
		},
		Watch: func(_ *readback.Run, node engine.NodeID, in engine.Input, out *engine.Out) {
			if e, starts := in.Event.(engine.Start); starts && node.Letter() == 's' && e.Disk.Empty() {
				clear(stored)
			}
			for _, e := range out.Effects() {
				if taken, ok := e.Body.(Taken); ok {
					stored[taken.Lock] = true
				}
			}
		},
		ReadBack: func(r *readback.Run) readback.Answer {
			lost, failed := &readback.Finding{}, &readback.Finding{}
			for _, o := range r.World.Ops() {
				switch w, writes := o.In.(Write); {
				case !writes || o.Open():
				case o.Succeeded() && !stored[w.Lock]:
					lost.Harmed = append(lost.Harmed, o.ID)
				case !o.Succeeded() && stored[w.Lock]:
					failed.Harmed = append(failed.Harmed, o.ID)
				}
			}
			return readback.Answer{sim.LostWrites: lost, sim.FailedButApplied: failed, sim.StaleReads: {}}
		},
		Shows: []sim.HarmKind{sim.LostWrites}})
}
