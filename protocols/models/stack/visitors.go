package stack

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/pick"
)

// visitors is a population of independent clients. They rotate through the balancers' addresses, or the apps' if there is no balancer, and
// try the next address after a timeout.
type visitors struct {
	engine.Config[Params]
	caller[visit]
	turn      pick.RoundRobin
	placed    [4]int // the last order ID for each item; unique across restarts
	confirmed books
	stale     []stalePage
	failed    int

	// With these, the audit can tell the ID of each order since the node started.
	firstOrder engine.OpID
	items      []uint8 // indexes in products
}

// A visit is one client operation. Number is the order ID or, for a page view, how many orders had been confirmed when it began.
type visit struct {
	Op     engine.OpID
	Buys   bool
	Item   string
	Number int
}

func (v *visitors) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		v.start(e, out)
		for i := range v.placed {
			v.placed[i] = v.lastCall
		}
	case Look:
		item := itemOrRandom(e.Item, out)
		v.call(visit{in.Op, false, item, v.confirmed.sold(item)}, v.addresses(), out)
	case Order:
		item := itemOrRandom(e.Item, out)
		v.placed[itemIndex(item)]++
		if v.items = append(v.items, uint8(itemIndex(item))); len(v.items) == 1 {
			v.firstOrder = in.Op
		}
		out.Remember(orderPlaced, itemLabel(item, v.placed[itemIndex(item)]), int64(in.Op))
		v.call(visit{in.Op, true, item, v.placed[itemIndex(item)]}, v.addresses(), out)
	case Response:
		if c, open := v.finishCall(e.Call, out); open {
			v.handleResponse(c.Job, e, out)
		}
	case timeout:
		c := v.timedOut(e.Call)
		v.call(c.Job, c.Left, out)
	}
}

// itemOrRandom returns item, or a random product if it is empty.
func itemOrRandom(item string, out *engine.Out) string {
	if item == "" {
		all := products()
		return all[out.Choose(len(all))]
	}
	return item
}

func (v *visitors) addresses() []engine.NodeID {
	all := v.Of(balancers)
	if len(all) == 0 {
		all = v.Of(apps)
	}
	return rotated(all, v.turn.Next(len(all)))
}

// rotated returns the nodes in order, starting at index first and wrapping around.
func rotated(all []engine.NodeID, first int) []engine.NodeID {
	return append(all[first:len(all):len(all)], all[:first]...)
}

func (v *visitors) call(w visit, addresses []engine.NodeID, out *engine.Out) {
	n, to := v.startCall(w, addresses, v.Params.Patience, out)
	switch {
	case to == 0:
		v.failed++
		out.Return(w.Op, Failed{})
	case w.Buys:
		out.Send(to, PlaceOrder{n, w.Number, w.Item})
	default:
		out.Send(to, OpenPage{n, w.Item})
	}
}

func (v *visitors) handleResponse(w visit, e Response, out *engine.Out) {
	switch {
	case e.Status != ok:
		v.failed++
		out.Return(w.Op, Failed{e.Status})
	case w.Buys:
		v.confirmed.add(w.Item, w.Number)
		out.Return(w.Op, Confirmed{})
	default:
		if e.Sold < w.Number {
			v.stale = append(v.stale, stalePage{w.Op, w.Item, e.Sold, w.Number})
			out.NoteOne(len(v.stale) == 1, "% gets a stale read: the % page shows % sold, but % had already been confirmed.",
				v.ID, w.Item, e.Sold, orderCount(w.Number))
		}
		out.Return(w.Op, Page{e.Sold})
	}
}
