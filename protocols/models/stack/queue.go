package stack

import "quorumlab/protocols/engine"

// A queue persists orders and delivers them to the store one at a time.
type queue struct {
	engine.Config[Params]
	caller[request]
	orders      []waiting
	leaderIndex int // index of the store that accepted the last order
}

// A waiting order has not been accepted by a store yet.
type waiting struct {
	Item  string
	Order int
}

const onQueue = "orders"

func (q *queue) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		q.start(e, out)
		q.orders = engine.Records[waiting](e.Disk, onQueue)
		q.forward(q.stores(), out)
	case Put:
		w := waiting{e.Item, e.Order}
		q.orders = append(q.orders, w)
		out.Append(onQueue, &w)
		out.Observe(Kept{e.Item, e.Order, false})
		out.Aside("% enqueues the % order for the store and confirms it.", q.ID, e.Item)
		out.Send(in.From, Yes{Call: e.Call})
		if len(q.orders) == 1 {
			q.forward(q.stores(), out)
		}
	case Yes:
		if c, open := q.finishCall(e.Call, out); open {
			q.leaderIndex = c.To.Index() - 1
			q.orders = q.orders[1:]
			out.DropFirst(onQueue, 1)
			q.forward(q.stores(), out)
		}
	case No:
		if c, open := q.finishCall(e.Call, out); open {
			q.forward(c.Left, out)
		}
	case timeout:
		q.forward(q.timedOut(e.Call).Left, out)
	case later:
		q.forward(q.stores(), out)
	}
}

func (q *queue) stores() []engine.NodeID { return rotated(q.Of(stores), q.leaderIndex) }

// forward offers the first order to the next store. If none is left, it retries later.
func (q *queue) forward(among []engine.NodeID, out *engine.Out) {
	if len(q.orders) == 0 {
		return
	}
	w := q.orders[0]
	if n, to := q.startCall(request{Order: w.Order, Item: w.Item}, among, q.Params.Timeout, out); to != 0 {
		out.Send(to, Put{n, w.Order, w.Item})
	} else {
		out.SetTimer(later{}, engine.Second)
	}
}
