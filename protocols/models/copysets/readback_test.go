package copysets

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/readback"
	"quorumlab/protocols/sim"
)

// There are no clients. A chunk is written when the master has its machines' acknowledgments, and it is read back from the reports that the
// machines send when they start.
func TestReadBack(t *testing.T) {
	var reported map[int]bool
	const cluster = "cluster copysets machine=6 chunks=30 "
	faults := []readback.Fault{readback.DiskLoss, readback.Crash, readback.PowerLoss}
	readback.Check(t, readback.Suite{Protocol: &Protocol, Step: 100 * engine.Millisecond, Settle: engine.Second,
		Clusters: []readback.Cluster{
			{Text: cluster + "copies=3\nrun 1s", Faults: faults[1:], Durable: true},
			{Text: cluster + "copies=2\nrun 1s", Faults: faults, Victims: []string{"machine"}},
			{Text: cluster + "placement=copysets\nrun 1s", Faults: faults, Victims: []string{"machine"}},
		},
		Work: func(*readback.Run, int) {},
		Watch: func(_ *readback.Run, _ engine.NodeID, in engine.Input, _ *engine.Out) {
			if report, ok := in.Event.(Report); ok && reported != nil {
				for _, chunk := range report.Chunks {
					reported[chunk] = true
				}
			}
		},
		ReadBack: func(r *readback.Run) readback.Answer {
			reported = map[int]bool{}
			for _, id := range r.Nodes("machine") {
				r.Try("crash %v", id)
			}
			whileDown, _ := r.World.Harm(sim.LostWrites)
			for _, id := range r.Nodes("machine") {
				r.Try("restart %v", id)
			}
			r.Wait(engine.Second)
			r.Ask("m1 power-cut times=1") // a calculation, which must not count as a loss
			missing := 30 - len(reported)
			if afterward, _ := r.World.Harm(sim.LostWrites); len(whileDown) != missing || len(afterward) != missing {
				r.Errorf("no machine reports %d chunks, but lost-writes is %d while they are down, and then %d", missing, len(whileDown),
					len(afterward))
			}
			return readback.Answer{sim.LostWrites: {Harmed: make([]engine.OpID, missing)}}
		},
		Shows: []sim.HarmKind{sim.LostWrites}})
}
