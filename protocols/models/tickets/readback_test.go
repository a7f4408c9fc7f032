package tickets

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/readback"
	"quorumlab/protocols/sim"
)

// The answer follows the printer: each ticket that the office starts to print, since it last lost its disk, is a sale.
func TestReadBack(t *testing.T) {
	var printedFor map[engine.OpID][]int
	var requests map[sale]engine.OpID
	readback.Check(t, readback.Suite{Protocol: &Protocol, Step: 100 * engine.Millisecond, Settle: 5 * engine.Second, Seeds: 12,
		Clusters: []readback.Cluster{
			{Text: "cluster tickets client=3 tickets=30", Durable: true},
			{Text: "cluster tickets client=3 tickets=20 no-dedup=true prints=80ms retry=70ms", Durable: true, Unchecked: true},
			{Text: "cluster tickets client=3 tickets=30", Faults: []readback.Fault{readback.DiskLoss}},
		},
		Work: func(r *readback.Run, round int) {
			if round == 1 {
				printedFor, requests = map[engine.OpID][]int{}, map[sale]engine.OpID{}
			}
			r.Command("%v buy", r.Any("client"))
		},
		Watch: func(_ *readback.Run, id engine.NodeID, in engine.Input, out *engine.Out) {
			if start, ok := in.Event.(engine.Start); ok && start.Disk.Empty() {
				clear(printedFor)
			}
			for _, e := range out.Effects() {
				if m, ok := e.Body.(Request); ok && in.Op != 0 {
					requests[sale{id, m.Number}] = in.Op
				} else if p, ok := e.Body.(printed); ok {
					op := requests[sale{p.Client, p.Number}]
					printedFor[op] = append(printedFor[op], p.Ticket)
				}
			}
		},
		ReadBack: func(r *readback.Run) readback.Answer {
			lost, duplicated, failed := &readback.Finding{}, &readback.Finding{}, &readback.Finding{}
			for _, o := range r.World.Ops() {
				b, bought := o.Out.(Bought)
				lost.Add(o.ID, bought && !slices.Contains(printedFor[o.ID], b.Ticket))
				duplicated.Add(o.ID, len(printedFor[o.ID]) > 1)
				failed.Add(o.ID, o.Refused() && len(printedFor[o.ID]) > 0)
			}
			return readback.Answer{sim.LostWrites: lost, sim.DuplicateWrites: duplicated, sim.FailedButApplied: failed}
		},
		Shows: []sim.HarmKind{sim.LostWrites, sim.DuplicateWrites, sim.FailedButApplied}})
}
