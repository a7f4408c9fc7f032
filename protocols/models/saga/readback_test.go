package saga

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/readback"
	"quorumlab/protocols/sim"
)

// A shopWatch records each purchase's effects from outside: as changes of the till and of the stock, while a service handles its order.
type shopWatch struct {
	purchaseOf map[uint32]engine.OpID
	level      [Shipping + 1]int64
	done       map[effect]int
	undone     map[effect]int
	forgotten  map[engine.OpID]bool // by the order service
}

type effect struct {
	purchase engine.OpID
	step     Step
}

func (w *shopWatch) watch(r *readback.Run, id engine.NodeID, in engine.Input, _ *engine.Out) {
	n, _ := r.World.Node(id)
	start, starts := in.Event.(engine.Start)
	switch s := n.Engine.(type) {
	case *orders:
		if place, ok := in.Event.(PlaceOrder); ok {
			w.purchaseOf[s.jobOf(in.From, place.Op).Order.N], w.forgotten[place.Op] = place.Op, false
		}
		for op := range w.forgotten {
			w.forgotten[op] = w.forgotten[op] || starts && start.Disk.Empty()
		}
	case *service:
		step, level := stepOf(id), s.Till/s.Params.Price+s.First-s.Left
		change := level - w.level[step]
		w.level[step] = level
		var order Order
		switch e := in.Event.(type) {
		case Request:
			order = e.Order
		case Event:
			order = e.Order
		}
		switch e := (effect{w.purchaseOf[order.N], step}); {
		case starts && start.Disk.Empty():
			for _, op := range w.purchaseOf {
				delete(w.done, effect{op, step})
				delete(w.undone, effect{op, step})
			}
		case change > 0:
			w.done[e]++
		case change < 0:
			w.undone[e]++
		}
	}
}

func (w *shopWatch) answer(r *readback.Run) readback.Answer {
	lost, duplicated, failed := &readback.Finding{}, &readback.Finding{}, &readback.Finding{}
	for _, o := range r.World.Ops() {
		missing, repeated, stands := w.forgotten[o.ID], false, false
		for step := Paying; step <= Shipping; step++ {
			done, undone := w.done[effect{o.ID, step}], w.undone[effect{o.ID, step}]
			missing, repeated, stands = missing || done == 0, repeated || done > 1 || undone > 1, stands || done > undone
		}
		lost.Add(o.ID, missing && o.Succeeded())
		duplicated.Add(o.ID, repeated)
		failed.Add(o.ID, stands && o.Refused())
	}
	return readback.Answer{sim.LostWrites: lost, sim.DuplicateWrites: duplicated, sim.FailedButApplied: failed}
}

func TestReadBack(t *testing.T) {
	const shop = "cluster saga customer=3 credit=500 chairs=32 places=24"
	lose := []readback.Fault{readback.DiskLoss}
	var w shopWatch
	readback.Check(t, readback.Suite{Protocol: &Protocol, Step: 100 * engine.Millisecond, Settle: 20 * engine.Second, Seeds: 12,
		Clusters: []readback.Cluster{
			{Text: shop, Durable: true},
			{Text: shop + " style=choreographed", Durable: true},
			{Text: shop + " no-keys=true refunds-more=true", Unchecked: true},
			{Text: shop, Faults: lose, Victims: []string{"payment", "inventory", "shipping"}, Unchecked: true},
			{Text: shop, Faults: lose, Outages: 1, Victims: []string{Protocol.Roles[0].Name}, Unchecked: true},
			{Text: shop + " forwards=true", Unchecked: true},
		},
		Work: func(r *readback.Run, round int) {
			if round == 1 {
				w = shopWatch{purchaseOf: map[uint32]engine.OpID{}, done: map[effect]int{}, undone: map[effect]int{}, forgotten: map[engine.OpID]bool{}}
			}
			r.Command("%v buy", r.Any("customer"))
		},
		Watch: w.watch, ReadBack: w.answer, Shows: []sim.HarmKind{sim.LostWrites, sim.DuplicateWrites, sim.FailedButApplied}})
}
