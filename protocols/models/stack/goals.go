package stack

import "quorumlab/protocols/engine"

type anyStore struct {
	Store engine.NodeID `arg:"true" optional:"true"`
}

func goals() []engine.Goal {
	return []engine.Goal{
		engine.Measure("lost", "how many confirmed orders are on neither the leader nor the queue (without a store: on no app server)", func(g *engine.Global, _ struct{}) (lost int64) {
			has := survivingOrders(g)
			for _, v := range engine.Each[*visitors](g) {
				lost += int64(has.countMissing(v.confirmed))
			}
			return lost
		}).Said("confirmed orders lost").Labeled("lost orders"),
		engine.Measure("stale", "how many pages were missing an order that had been confirmed before they were requested", func(g *engine.Global, _ struct{}) (stale int64) {
			for _, v := range engine.Each[*visitors](g) {
				stale += int64(len(v.stale))
			}
			return stale
		}).Said("stale pages").Labeled("stale pages").Now(),
		engine.Measure("cost", "the total cost of the machines, in dollars per month", func(g *engine.Global, _ struct{}) int64 {
			_, cost := machines(g)
			return cost
		}).Said("dollars per month").Labeled("monthly cost ($)").Now(),
		engine.Measure("machines", "how many machines the shop has, including any that are down", func(g *engine.Global, _ struct{}) int64 {
			count, _ := machines(g)
			return count
		}).Said("machines").Labeled("machines").Now(),
		engine.When("leader", "whether any store, or the given store, is the leader", func(g *engine.Global, f anyStore) bool {
			for id, s := range engine.Each[*store](g) {
				if s.leading() && (f.Store == 0 || f.Store == id) {
					return true
				}
			}
			return false
		}).Said("{store|a store} is the leader / there is no leader[ on {store}]").Labeled("a store is the leader").Now(),
	}
}

// machines returns the number and monthly cost of the machines that have not been removed.
func machines(g *engine.Global) (count, cost int64) {
	for _, v := range engine.Each[*visitors](g) {
		for i, id := range g.IDs {
			if id.Letter() != clients && (g.Nodes[i] != nil || g.Disk(i) != nil) {
				count, cost = count+1, cost+int64(v.Params.price(id.Letter()))
			}
		}
	}
	return count, cost
}

// survivingOrders returns the orders in the queue and in the stores of the latest epoch, whether or not those nodes are up. Without a
// store, it returns the orders on all apps.
func survivingOrders(g *engine.Global) books {
	has := storedOrders(g)
	for i, id := range g.IDs {
		if id.Letter() == queues {
			for _, w := range waitingAt(g, i) {
				has.add(w.Item, w.Order)
			}
		}
	}
	return has
}

// storedOrders is survivingOrders without the queue.
func storedOrders(g *engine.Global) (has books) {
	last := latestEpoch(g)
	for i, id := range g.IDs {
		if id.Letter() == apps {
			has = has.union(ownAt(g, i))
		}
	}
	for i, id := range g.IDs {
		if id.Letter() == stores {
			if k := keptAt(g, i); k.Since == last && last > 0 && (last-1)%storesMax == id.Index()-1 {
				return k.Books // a replica has more only if this leader was elected without its disk
			} else if k.Since == last {
				has = has.union(k.Books)
			}
		}
	}
	return has
}

// latestEpoch returns the latest epoch from which a store has orders.
func latestEpoch(g *engine.Global) (last int) {
	for i, id := range g.IDs {
		if id.Letter() == stores {
			last = max(last, keptAt(g, i).Since)
		}
	}
	return last
}

func keptAt(g *engine.Global, i int) (k kept) {
	if s, up := g.Nodes[i].(*store); up {
		return s.kept
	}
	if d := g.Disk(i); d != nil {
		d.Get(onDisk, &k)
	}
	return k
}

func ownAt(g *engine.Global, i int) (own books) {
	if a, up := g.Nodes[i].(*app); up {
		return a.own
	}
	if d := g.Disk(i); d != nil {
		d.Get(onDisk, &own)
	}
	return own
}

func waitingAt(g *engine.Global, i int) []waiting {
	if q, up := g.Nodes[i].(*queue); up {
		return q.orders
	}
	if d := g.Disk(i); d != nil {
		return engine.Records[waiting](d, onQueue)
	}
	return nil
}
