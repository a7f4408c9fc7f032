package zuul

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/station"
)

// An origin is a backend server. To make it hang, slow it down or pause it.
type origin struct {
	engine.Config[Params]
	station      station.Station[job]
	incarnations map[engine.NodeID]int // each gateway's incarnation, counted from the crashes seen
}

// A job is a request that an origin is handling.
type job struct {
	From             engine.NodeID
	Life             int // the gateway's incarnation
	Request, Attempt int
}

func (o *origin) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		o.incarnations = map[engine.NodeID]int{}
		if o.Joining {
			o.register(out)
		}
	case refresh:
		o.register(out)
	case engine.Closed:
		o.incarnations[in.From]++
	case Connect:
		out.Send(in.From, Connected(e))
		out.Stays()
	case ProxyRequest:
		worker, refused := o.station.Offer(o.Params.station(), job{in.From, o.incarnations[in.From], e.Request, e.Attempt}, e.Priority, in.Now)
		o.serve(worker, refused, out)
	case station.Served:
		o.respond(o.station.At(e.Worker), ok, out)
		next, refused := o.station.Done(o.Params.station(), e.Worker, in.Now)
		if !next {
			e.Worker = 0
		}
		o.serve(e.Worker, refused, out)
	}
}

// refreshEvery is how often an added origin registers, in case a gateway has missed it.
const refreshEvery = 30 * engine.Second

func (o *origin) register(out *engine.Out) {
	for _, gateway := range o.Of('n') {
		out.Send(gateway, Register{})
	}
	out.SetTimer(refresh{}, refreshEvery)
}

// serve starts the given worker, unless it is 0, and returns 503 for the rejected jobs.
func (o *origin) serve(worker int, refused []job, out *engine.Out) {
	if worker > 0 {
		out.Work(station.Served{Worker: worker}, o.Params.Takes)
	}
	for _, j := range refused {
		o.respond(j, unavailable, out)
	}
}

func (o *origin) respond(j job, status int, out *engine.Out) {
	if j.Life == o.incarnations[j.From] {
		out.Send(j.From, ProxyResponse{j.Request, j.Attempt, status})
	}
}
