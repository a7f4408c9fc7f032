package stack

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/station"
)

// An app is an app server. A worker is busy until its request is answered, like a PHP or gunicorn process. Without a store, each app keeps
// orders on its own disk.
type app struct {
	engine.Config[Params]
	caller[request]
	station     station.Station[request]
	leaderIndex int // index of the store that accepted the last order
	own         books
	deferred    []request // orders confirmed under acks-early and not yet forwarded
}

const onDisk = "books"

func (a *app) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		a.start(e, out)
		e.Disk.Get(onDisk, &a.own)
		if e.Restart {
			out.Observe(Restarted{})
		}
	case OpenPage:
		a.admit(request{From: in.From, Call: e.Call, Item: e.Item}, in.Now, out)
	case PlaceOrder:
		a.admit(request{From: in.From, Call: e.Call, Order: e.Order, Item: e.Item}, in.Now, out)
	case station.Served:
		a.serve(e.Worker, in.Now, out)
	case written:
		a.serveLocally(e.Worker, in.Now, out)
	case Yes:
		if c, open := a.finishCall(e.Call, out); open {
			a.learn(c, e.Sold, out)
			a.respond(c.Job, ok, e.Sold, in.Now, out)
		}
	case No:
		if c, open := a.finishCall(e.Call, out); open {
			a.forward(c.Job, c.Left, in.Now, out)
		}
	case timeout:
		a.handleTimeout(e.Call, in.Now, out)
	case again:
		a.allowProbe(e.Node)
	case later:
		owed := a.deferred
		a.deferred = nil
		for _, r := range owed {
			a.forward(r, a.route(r), in.Now, out)
		}
	}
}

func (a *app) admit(r request, now engine.Time, out *engine.Out) {
	worker, refused := a.station.Offer(a.Params.app(), r, 0, now)
	if worker > 0 {
		out.Work(station.Served{Worker: worker}, a.Params.AppWork)
	}
	for _, r := range refused {
		out.Send(r.From, Response{Call: r.Call, Status: serviceUnavailable})
	}
}

// serve continues a request after the app's own processing, when it needs the shop's data.
func (a *app) serve(worker int, now engine.Time, out *engine.Out) {
	r := a.station.At(worker)
	r.Worker = worker
	switch {
	case len(a.Of(stores)) == 0:
		out.Work(written{worker}, a.Params.StoreWork)
	case r.Order > 0 && a.Params.AcksEarly:
		a.respond(r, ok, 0, now, out)
		r.Worker = 0
		if a.deferred = append(a.deferred, r); len(a.deferred) == 1 {
			out.SetTimer(later{}, engine.Second)
		}
	default:
		a.forward(r, a.route(r), now, out)
	}
}

// serveLocally completes a request from the app's own disk.
func (a *app) serveLocally(worker int, now engine.Time, out *engine.Out) {
	r := a.station.At(worker)
	r.Worker = worker
	if r.Order > 0 {
		if a.own.add(r.Item, r.Order) {
			out.Persist(onDisk, &a.own)
		}
		out.Observe(Kept{r.Item, r.Order, false})
		out.Aside("% writes the % order to its local disk and confirms it.", a.ID, r.Item)
	} else {
		out.Aside("% renders the % page from its local disk.", a.ID, r.Item)
	}
	a.respond(r, ok, a.own.sold(r.Item), now, out)
}

// route returns the nodes to try, in order. An order goes to the queue if there is one, and otherwise to the stores, leader first. A page
// view tries its cache and then the stores.
func (a *app) route(r request) []engine.NodeID {
	all := rotated(a.Of(stores), a.leaderIndex)
	if queue := a.Of(queues); r.Order > 0 && len(queue) > 0 {
		return queue
	}
	if cache := a.cache(r.Item); r.Order == 0 && cache != 0 {
		return append([]engine.NodeID{cache}, all...)
	}
	return all
}

// cache returns the cache that an item is sharded to, or 0 if there are no caches.
func (a *app) cache(item string) engine.NodeID {
	all := a.Of(caches)
	if len(all) == 0 {
		return 0
	}
	return all[itemIndex(item)%len(all)]
}

// forward sends a request to the next node on its route. Orders never skip an unavailable store, because only the leader can accept them.
func (a *app) forward(r request, route []engine.NodeID, now engine.Time, out *engine.Out) {
	if r.Order == 0 {
		route = a.skipUnavailable(route, out)
	}
	n, to := a.startCall(r, route, a.Params.Timeout, out)
	switch {
	case to == 0:
		a.respond(r, serviceUnavailable, 0, now, out)
	case r.Order > 0:
		out.Send(to, Put{n, r.Order, r.Item})
	default:
		out.Send(to, Get{n, r.Item})
	}
}

func (a *app) handleTimeout(n int, now engine.Time, out *engine.Out) {
	c := a.timedOut(n)
	choice := c.Job.Order == 0 && (c.To.Letter() == caches || len(a.Of(stores)) > 1)
	if choice && a.markUnavailable(c.To, out) {
		out.Note("% marks % unavailable for % after a request times out.", a.ID, c.To, failTimeout)
	}
	a.forward(c.Job, c.Left, now, out)
}

// learn remembers the leader after a write, and fills the cache after a read.
func (a *app) learn(c call[request], sold int, out *engine.Out) {
	if c.To.Letter() != stores {
		return
	}
	if c.Job.Order > 0 {
		a.leaderIndex = c.To.Index() - 1
	} else if cache := a.cache(c.Job.Item); cache != 0 && a.unavailableIndex(cache) < 0 {
		out.Send(cache, Remember{c.Job.Item, sold})
	}
}

// respond completes a request and frees its worker for the next one.
func (a *app) respond(r request, status, sold int, now engine.Time, out *engine.Out) {
	if r.Worker == 0 {
		return // already confirmed under acks-early
	}
	if r.Order > 0 && status == ok {
		out.Observe(Thanked{r.Item, r.Order})
	}
	out.Send(r.From, Response{r.Call, status, sold})
	if next, _ := a.station.Done(a.Params.app(), r.Worker, now); next {
		out.Work(station.Served{Worker: r.Worker}, a.Params.AppWork)
	}
}
