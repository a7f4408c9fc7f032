package stack

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/kit/lives"
)

// A clientLog is what the audit needs to know of one incarnation of the clients.
type clientLog struct {
	firstOrder engine.OpID
	items      []uint8
	began      int // order IDs follow this one
	stale      []stalePage
}

// keepLog is [engine.Audit.Keep].
func keepLog(n engine.Node) any {
	if v, ok := n.(*visitors); ok {
		return clientLog{v.firstOrder, v.items, lives.Began(v.lastCall), v.stale}
	}
	return nil
}

// clientLogs returns the logs of all incarnations, oldest first.
func clientLogs(g *engine.Global) (logs []clientLog) {
	for _, p := range g.Past {
		logs = append(logs, p.Kept.(clientLog))
	}
	for _, v := range engine.Each[*visitors](g) {
		logs = append(logs, keepLog(v).(clientLog))
	}
	return logs
}

// eachOrder calls visit with the ID of each order that the clients have placed.
func eachOrder(g *engine.Global, ops []engine.Op, visit func(o *engine.Op, item string, order int)) {
	i := 0
	for _, l := range clientLogs(g) {
		var placed [4]int
		for items := l.items; i < len(ops) && len(items) > 0; i++ {
			if _, buys := ops[i].In.(Order); buys && ops[i].ID >= l.firstOrder {
				placed[items[0]]++
				visit(&ops[i], products()[items[0]], l.began+placed[items[0]])
				items = items[1:]
			}
		}
	}
}

// lostOrders finds confirmed orders that the shop has lost.
func lostOrders(g *engine.Global, ops []engine.Op) (lost []engine.Harm) {
	has := survivingOrders(g).union(ordersInTransit(g))
	eachOrder(g, ops, func(o *engine.Op, item string, order int) {
		if o.Acknowledged() && !has.has(item, order) {
			lost = append(lost, engine.Harm{Op: o.ID, Text: say.Sprintf("the confirmed order %s is lost", itemLabel(item, order))})
		}
	})
	return lost
}

// queuedOrders finds confirmed orders that only the queue has.
func queuedOrders(g *engine.Global, ops []engine.Op) (queued []engine.Harm) {
	has, stored := survivingOrders(g), storedOrders(g)
	eachOrder(g, ops, func(o *engine.Op, item string, order int) {
		if o.Acknowledged() && has.has(item, order) && !stored.has(item, order) {
			queued = append(queued, engine.Harm{Op: o.ID, Text: say.Sprintf("the confirmed order %s is still in the queue", itemLabel(item, order))})
		}
	})
	return queued
}

// failedOrders finds orders that the shop has, although their clients got an error or timed out.
func failedOrders(g *engine.Global, ops []engine.Op) (applied []engine.Harm) {
	has := survivingOrders(g)
	eachOrder(g, ops, func(o *engine.Op, item string, order int) {
		if o.Failed() && has.has(item, order) {
			applied = append(applied, engine.Harm{Op: o.ID, Text: say.Sprintf("the order %s failed, but the shop has it", itemLabel(item, order))})
		}
	})
	return applied
}

// ordersInTransit returns the orders that may yet be stored: those in flight, and those that a running node is handling. A retry can be
// the last copy of a confirmed order, and so can one that an app has confirmed early.
func ordersInTransit(g *engine.Global) (orders books) {
	add := func(r request) {
		if r.Order > 0 {
			orders.add(r.Item, r.Order)
		}
	}
	addCalls := func(c *caller[request]) {
		for _, open := range c.calls { // order: a set
			add(open.Job)
		}
	}
	for _, node := range g.Nodes {
		switch n := node.(type) {
		case *balancer:
			addCalls(&n.caller)
		case *app:
			addCalls(&n.caller)
			for _, r := range append(n.station.Jobs(), n.deferred...) {
				add(r)
			}
		case *store:
			for _, r := range n.station.Jobs() {
				add(r)
			}
		}
	}
	for _, m := range g.InFlight() {
		switch e := m.Body.(type) {
		case PlaceOrder:
			add(request{Item: e.Item, Order: e.Order})
		case Put:
			add(request{Item: e.Item, Order: e.Order})
		case Copy:
			if e.Epoch >= latestEpoch(g) {
				orders = orders.union(e.Has)
			}
		}
	}
	return orders
}

// duplicatedOrders finds orders that are on the disks of several apps. A store deduplicates by order ID.
func duplicatedOrders(g *engine.Global, ops []engine.Op) (duplicated []engine.Harm) {
	var seen, twice books
	opOf := map[waiting]engine.OpID{}
	if !slices.ContainsFunc(g.IDs, func(id engine.NodeID) bool { return id.Letter() == stores }) {
		eachOrder(g, ops, func(o *engine.Op, item string, order int) { opOf[waiting{item, order}] = o.ID })
	}
	for i, id := range g.IDs {
		if id.Letter() != apps {
			continue
		}
		own := ownAt(g, i)
		own.each(func(item string, order int) {
			if seen.has(item, order) && twice.add(item, order) {
				duplicated = append(duplicated, engine.Harm{Op: opOf[waiting{item, order}],
					Text: say.Sprintf("the order %s is stored on both %v and another app server", itemLabel(item, order), id)})
			}
		})
		seen = seen.union(own)
	}
	return duplicated
}

// A stalePage showed fewer orders than had been confirmed when it was requested.
type stalePage struct {
	Op              engine.OpID
	Item            string
	Sold, Confirmed int
}

// stalePages lists the stale pages that the clients have seen.
func stalePages(g *engine.Global, _ []engine.Op) (stale []engine.Harm) {
	for _, l := range clientLogs(g) {
		for _, p := range l.stale {
			stale = append(stale, engine.Harm{Op: p.Op, Text: say.Sprintf("the %s page showed %d sold, but %s had already been confirmed", p.Item, p.Sold, orderCount(p.Confirmed))})
		}
	}
	return stale
}
