package saga

import (
	"slices"

	"quorumlab/protocols/engine"
)

// jobsOf returns the order service's orders.
func jobsOf(g *engine.Global) []job { return deskOf(g).Jobs }

// deskOf returns the order service's state, reading it from its disk if it is down.
func deskOf(g *engine.Global) *desk {
	s, up := engine.Find[*orders](g, Ordering.at())
	if !up {
		s = &orders{}
		if i := slices.Index(g.IDs, Ordering.at()); i >= 0 && g.Disk(i) != nil {
			s.load(g.Disk(i))
		}
	}
	return &s.desk
}

// lostOrders finds confirmed purchases that are missing from the order service or from one of the other services.
func lostOrders(g *engine.Global, ops []engine.Op) (lost []engine.Harm) {
	jobs := jobsOf(g)
	steps := map[int]int{} // completed steps, by operation ID
	for step := Paying; step <= Shipping; step++ {
		b := booksOf(g, step)
		for i := range jobs {
			if k, ok := b.find(jobs[i].Order.N); ok && b.Deeds[k].Done > 0 {
				steps[int(jobs[i].Op)]++
			}
		}
	}
	for i := range ops {
		if _, bought := ops[i].Out.(Bought); bought && steps[int(ops[i].ID)] <= int(Shipping-Paying) {
			lost = append(lost, engine.Harm{Op: ops[i].ID, Text: ops[i].Client.String() + "'s order was confirmed, but a service has no record of it"})
		}
	}
	return lost
}

// A purchase is a customer's Buy, and what each service has done for it. If the order service has lost its disk, a retry starts a
// second order for the same purchase.
type purchase struct {
	op    *engine.Op
	order uint32 // the latest
	deeds [Shipping - Ordering][]*deed
}

// purchases returns those of all operations, in order.
func purchases(g *engine.Global, ops []engine.Op) []*purchase {
	var all []*purchase
	byOp, byOrder, byCustomer := map[engine.OpID]*purchase{}, map[uint32]*purchase{}, map[engine.NodeID][]*purchase{}
	for i := range ops {
		if _, ok := ops[i].In.(Buy); ok {
			p := &purchase{op: &ops[i]}
			all, byOp[ops[i].ID], byCustomer[ops[i].Client] = append(all, p), p, append(byCustomer[ops[i].Client], p)
		}
	}
	for _, j := range jobsOf(g) {
		if p := byOp[j.Op]; p != nil {
			byOrder[j.Order.N], p.order = p, j.Order.N
		}
	}
	for step := Paying; step <= Shipping; step++ {
		b := booksOf(g, step)
		for i := range b.Deeds {
			o := b.Deeds[i].Order
			// A customer buys one chair at a time, so its forgotten orders belong to its purchases in turn, up to the first that
			// the order service knows.
			if waiting := byCustomer[o.Customer]; byOrder[o.N] == nil && len(waiting) > 0 {
				if byOrder[o.N] = waiting[0]; waiting[0].order == 0 {
					waiting[0].order, byCustomer[o.Customer] = o.N, waiting[min(1, len(waiting)-1):]
				}
			}
			if p := byOrder[o.N]; p != nil {
				p.deeds[step-Paying] = append(p.deeds[step-Paying], &b.Deeds[i])
			}
		}
	}
	return all
}

// duplicatedOrders finds purchases for which a step or a compensation took effect more than once.
func duplicatedOrders(g *engine.Global, ops []engine.Op) (duplicated []engine.Harm) {
	repeated := func(deeds []*deed) bool {
		done := 0
		for _, d := range deeds {
			done += d.Done
		}
		return done > 1 || slices.ContainsFunc(deeds, (*deed).repeated)
	}
	for _, p := range purchases(g, ops) {
		if slices.ContainsFunc(p.deeds[:], repeated) {
			duplicated = append(duplicated, engine.Harm{Op: p.op.ID, Text: "a step of " + nameOf(p.order) + " took effect more than once"})
		}
	}
	return duplicated
}

// uncompensatedOrders finds canceled purchases of which a step still stands.
func uncompensatedOrders(g *engine.Global, ops []engine.Op) (applied []engine.Harm) {
	stands := func(deeds []*deed) bool {
		return slices.ContainsFunc(deeds, func(d *deed) bool { return d.held() > 0 })
	}
	for _, p := range purchases(g, ops) {
		if i := slices.IndexFunc(p.deeds[:], stands); i >= 0 && p.op.Failed() {
			text := nameOf(p.order) + " was canceled, but its " + (Paying + Step(i)).String() + " has not been undone"
			applied = append(applied, engine.Harm{Op: p.op.ID, Text: text})
		}
	}
	return applied
}
