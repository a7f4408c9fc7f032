package security

import (
	"slices"

	"quorumlab/protocols/engine"
)

// A gateway forwards user requests to the backend services. It is also the compiler in Hardy's confused deputy example.
type gateway struct {
	service
	jobs []job
}

// A job is a user request in progress.
type job struct {
	ID   int
	Line serverConn
	For  *Request
	Done int // backend calls completed
}

// statistics is the compiler's usage file. It is in the same directory as the billing file.
const statistics = "sysx/stat"

func (g *gateway) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		g.start(e, out)
		return
	case Packet:
		if response, id, ok := g.receiveResponse(e, out); ok {
			g.handleResponse(response, id, out)
			return
		}
	}
	if r, l := g.ready(in, out); r != nil {
		j := job{ID: g.nextID(), Line: l, For: r}
		g.jobs = append(g.jobs[max(0, len(g.jobs)-openMax+1):], j)
		g.next(&j, out)
	}
}

// next makes a job's next backend call.
func (g *gateway) next(j *job, out *engine.Out) {
	what, compiles := j.For.Terms.What.(Compile)
	r, to := *j.For, byte('f')
	switch {
	case !compiles:
		r.Order, to = Order{Does: pay}, 'p'
	case j.Done == 0:
		r.Order = Order{Does: read, File: what.Source}
	case j.Done == 1:
		r.Order = Order{Does: write, File: what.Output, Own: g.Params.Deputy == ownRights || g.Params.LendsRights, Named: true}
	default:
		r.Order = Order{Does: write, File: statistics, Own: true}
	}
	g.call(g.Of(to)[0], r, j.ID, out)
}

func (g *gateway) handleResponse(response any, id int, out *engine.Out) {
	i := slices.IndexFunc(g.jobs, func(j job) bool { return j.ID == id })
	if i < 0 {
		return
	}
	j := &g.jobs[i]
	switch response.(type) {
	case OK:
		if j.Done++; j.Done < 3 {
			g.next(j, out)
			return
		}
		response = Compiled{}
	}
	g.respond(j.Line, response, out)
	g.jobs = slices.Delete(g.jobs, i, i+1)
}
