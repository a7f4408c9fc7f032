package stack

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/pick"
)

// A balancer distributes requests across the apps in round-robin order.
type balancer struct {
	engine.Config[Params]
	caller[request]
	turn pick.RoundRobin
}

// A request is a client request, as tracked by the node that is handling it.
type request struct {
	From   engine.NodeID // where to send the response
	Call   int           // the sender's call ID
	Order  int           // order ID; 0 for a page view
	Item   string
	Worker int // the app worker that is handling it; 0 if there is none
}

func (b *balancer) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		b.start(e, out)
	case OpenPage:
		b.forward(request{From: in.From, Call: e.Call, Item: e.Item}, b.apps(), out)
	case PlaceOrder:
		b.forward(request{From: in.From, Call: e.Call, Order: e.Order, Item: e.Item}, b.apps(), out)
	case Response:
		if c, open := b.finishCall(e.Call, out); open {
			out.Send(c.Job.From, Response{c.Job.Call, e.Status, e.Sold})
		}
	case timeout:
		c := b.timedOut(e.Call)
		if len(b.Of(apps)) > 1 && b.markUnavailable(c.To, out) {
			out.Note("% marks % unavailable for % after a request times out.", b.ID, c.To, failTimeout)
			out.Chapter("% skips %", b.ID, c.To)
		}
		b.forward(c.Job, c.Left, out)
	case again:
		b.allowProbe(e.Node)
	}
}

func (b *balancer) apps() []engine.NodeID {
	all := b.Of(apps)
	return rotated(all, b.turn.Next(len(all)))
}

func (b *balancer) forward(r request, among []engine.NodeID, out *engine.Out) {
	n, to := b.startCall(r, b.skipUnavailable(among, out), b.Params.ProxyTimeout, out)
	switch {
	case to == 0:
		out.Send(r.From, Response{Call: r.Call, Status: serviceUnavailable})
	case r.Order > 0:
		out.Send(to, PlaceOrder{n, r.Order, r.Item})
	default:
		out.Send(to, OpenPage{n, r.Item})
	}
}
