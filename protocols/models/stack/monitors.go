package stack

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

func monitors() []engine.Monitor {
	return []engine.Monitor{
		{Name: "kept before confirmed", Title: "An app server crash never loses a confirmed order",
			Counterpart: engine.Counterpart{Counter: "lost-writes"},
			New:         func() engine.Observer { return &confirmations{} }},
		{Name: "handed over", Title: "A new leader has every order that was replicated synchronously",
			Counterpart: engine.Counterpart{Counter: "lost-writes"},
			New:         func() engine.Observer { return &handovers{} }},
		{Name: "lossless failover", Title: "A new leader has every order that any store has confirmed",
			Counterpart: engine.Counterpart{Counter: "lost-writes"},
			New:         func() engine.Observer { return &handovers{All: true} },
			Guaranteed: engine.Unless(func(p Params) string {
				if p.Copies == async {
					return "copies=async"
				}
				return ""
			})},
	}
}

// confirmations tracks the orders that an app confirmed before they were stored.
type confirmations struct {
	Kept books
	Owed []owed
}

type owed struct {
	App engine.NodeID
	Thanked
}

func (c *confirmations) Observe(at engine.NodeID, fact any) error {
	switch f := fact.(type) {
	case Kept:
		c.Kept.add(f.Item, f.Order)
		c.Owed = slices.DeleteFunc(slices.Clone(c.Owed), func(o owed) bool { return o.Thanked == Thanked{f.Item, f.Order} })
	case Thanked:
		if !c.Kept.has(f.Item, f.Order) {
			c.Owed = append(c.Owed, owed{at, f})
		}
	case Restarted:
		for _, o := range c.Owed {
			if o.App == at {
				return engine.Violated("%v confirmed %s order %d but crashed before it was stored", at, o.Item, lives.Count(o.Order))
			}
		}
	}
	return nil
}

// handovers checks that each new leader has the orders that were on two stores when they were confirmed.
type handovers struct {
	All    bool // also require the orders that one store confirmed alone
	Copied books
	Epoch  int // the latest epoch that has had a leader
}

func (h *handovers) Observe(at engine.NodeID, fact any) error {
	switch f := fact.(type) {
	case Kept:
		if f.Copied || h.All && at.Letter() == stores {
			h.Copied.add(f.Item, f.Order)
		}
	case Leads:
		if f.Epoch < h.Epoch {
			break // a stale leader whose votes arrived late; no replica will acknowledge its orders
		}
		h.Epoch = f.Epoch
		if lost := f.Has.countMissing(h.Copied); lost > 0 {
			return engine.Violated("%v became leader but is missing %s that had been confirmed", at, orderCount(lost))
		}
	}
	return nil
}
