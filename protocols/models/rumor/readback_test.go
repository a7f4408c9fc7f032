package rumor

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/readback"
	"quorumlab/protocols/sim"
)

// anySiteKnows tells each site in a copy of the cluster. One that already has the rumor writes nothing.
func anySiteKnows(r *readback.Run) (known bool) {
	for _, id := range r.Nodes("site") {
		r.OnCopy(func() {
			r.World.Hook(&sim.Hooks{Before: func(int, engine.Input, engine.Node, engine.Rand, []byte) {},
				After: func(_ int, in engine.Input, _ engine.Node, out *engine.Out) {
					if in.Event == (Tell{}) {
						known = known || !slices.ContainsFunc(out.Effects(), func(e engine.Effect) bool { return e.Kind == engine.Persist })
					}
				}})
			r.Ask("%v tell", id)
		})
	}
	return known
}

func TestReadBack(t *testing.T) {
	var told engine.OpID
	readback.Check(t, readback.Suite{Protocol: &Protocol, Step: 200 * engine.Millisecond, Settle: 10 * engine.Second, Seeds: 12,
		Clusters: []readback.Cluster{
			{Text: "cluster rumor site=5", Durable: true},
			{Text: "cluster rumor site=2", Faults: []readback.Fault{readback.DiskLoss, readback.PowerLoss, readback.Isolate, readback.Pause}, Unchecked: true},
		},
		Work: func(r *readback.Run, round int) {
			if round == 1 {
				told = r.Command("n1 tell")
			}
		},
		ReadBack: func(r *readback.Run) readback.Answer {
			lost := &readback.Finding{}
			if r.Op(told).Succeeded() && !anySiteKnows(r) {
				lost.Harmed = []engine.OpID{told}
			}
			r.Ask("n2 tell") // this must not hide a loss
			return readback.Answer{sim.LostWrites: lost}
		},
		Shows: []sim.HarmKind{sim.LostWrites}})
}
