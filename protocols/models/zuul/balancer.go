package zuul

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
	"quorumlab/protocols/kit/pick"
)

// A balancer belongs to one route, which stands for what Zuul calls an origin name: a service with several servers.
type balancer struct {
	Turn     pick.RoundRobin
	InFlight int // requests
	Rejected int // requests that were over the concurrency limit
}

// Ribbon's circuit breaker avoids a server after this many consecutive failures. Each further one doubles the time, up to a limit.
const (
	tripThreshold = 3
	tripFirst     = 10 * engine.Second
	tripMax       = 30 * engine.Second
)

// serving returns the positions of the origins that serve a path, and the longest route that matches it, or "" if none does. A route
// may name an origin that does not exist.
func (g *gateway) serving(path string) (places []int, longest string) {
	for _, route := range g.Params.Routes {
		if !route.serves(path) {
			continue
		}
		if len(route.Path) > len(longest) {
			longest = route.Path
		}
		if i := slices.Index(g.origins, route.Origin); i >= 0 {
			places = append(places, i)
		}
	}
	return places, longest
}

// enter counts a request against its route's concurrency limit, and reports false if it is rejected.
func (g *gateway) enter(n int, route string, out *engine.Out) bool {
	b := g.balancers[route]
	admitted := b.InFlight <= g.Params.MaxConcurrency // Zuul compares before it counts, and so admits one more
	if admitted {
		b.InFlight++
		g.requests[n].Route = route
	} else {
		out.NoteOne(b.Rejected == 0, "% is over its concurrency limit for %, so request % gets a 503.", g.ID, route, lives.Count(n))
		b.Rejected++
	}
	g.balancers[route] = b
	return admitted
}

// leave undoes enter, if that admitted the request.
func (g *gateway) leave(r *request) {
	if r.Route != "" {
		b := g.balancers[r.Route]
		b.InFlight--
		g.balancers[r.Route] = b
	}
}

// choose picks the origin for an attempt: round robin for the first, and the one after the failed origin for a retry. It skips origins
// whose circuit breaker has tripped, unless all have.
func (g *gateway) choose(r *request, places []int) int {
	if available := slices.DeleteFunc(slices.Clone(places), func(i int) bool { return g.connections[i].Tripped }); len(available) > 0 {
		places = available
	}
	if r.Attempt > 0 {
		return places[(slices.Index(places, r.Origin)+1)%len(places)]
	}
	b := g.balancers[r.Route]
	at := b.Turn.Next(len(places))
	g.balancers[r.Route] = b
	return places[at]
}

// countFailure counts a connection failure or a read timeout against the origin of a request's last attempt.
func (g *gateway) countFailure(r *request, out *engine.Out) {
	c := &g.connections[r.Origin]
	c.Failures++
	if places, _ := g.serving(r.Path); c.Failures < tripThreshold || len(places) < 2 { // a route's only origin can't be avoided
		return
	}
	d := min(tripFirst<<min(c.Failures-tripThreshold, 2), tripMax)
	if !c.Tripped {
		out.Note("% stops routing to % for % after % consecutive failures.", g.ID, g.origins[r.Origin], d, c.Failures)
		out.Chapter("% avoids %", g.ID, g.origins[r.Origin])
	}
	c.Tripped = true
	out.SetTimer(tripOver{r.Origin}, d)
}
