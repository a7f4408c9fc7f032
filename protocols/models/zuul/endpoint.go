package zuul

import (
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

// connections is a gateway's connection pool for one origin. Each connection carries one request at a time.
type connections struct {
	Open    int // established
	Busy    int // established and in use
	Opening int // being established
	Refused int // requests rejected because the pool was exhausted

	Failures int  // consecutive connection failures and read timeouts
	Tripped  bool // the circuit breaker has tripped, so the balancer avoids the origin
}

// close closes a busy connection.
func (c *connections) close() {
	c.Open--
	c.Busy--
}

// awaitsOrigin reports whether the request is waiting for a connection or a response.
func (r *request) awaitsOrigin() bool { return r.Filter == endpoint && r.Attempt > 0 && r.Status == 0 }

// proxy starts an attempt: it chooses an origin and acquires a connection to it.
func (g *gateway) proxy(n int, now engine.Time, out *engine.Out) {
	r := g.requests[n]
	places, route := g.serving(r.Path)
	if len(places) == 0 {
		out.Note("The origin for % does not exist, so request % gets a 502.", r.Path, lives.Count(n))
		g.finishEndpoint(n, badGateway, now, out)
		return
	}
	if r.Attempt == 0 && !g.enter(n, route, out) {
		g.finishEndpoint(n, unavailable, now, out)
		return
	}
	r.Origin, r.Connected = g.choose(r, places), false
	r.Attempt++
	g.trace.startSpan(n, " "+g.origins[r.Origin].String(), now)
	switch c := &g.connections[r.Origin]; {
	case c.Busy < c.Open:
		g.send(n, r, out)
	case c.Open+c.Opening < g.Params.MaxConnections:
		c.Opening++
		out.SetTimer(connectTimeout{n}, g.Params.ConnectTimeout)
		out.Send(g.origins[r.Origin], Connect{n, r.Attempt})
	default:
		out.NoteOne(c.Refused == 0, "%'s connection pool for % is exhausted (% in use), so request % fails fast with 503.", g.ID, g.origins[r.Origin], c.Open+c.Opening, lives.Count(n))
		if c.Refused == 0 {
			out.Chapter("%'s pool is full", g.origins[r.Origin])
		}
		c.Refused++
		out.Remember(poolFull, r.Route, int64(g.origins[r.Origin].Index()))
		g.finishEndpoint(n, unavailable, now, out)
	}
}

// send sends a request over an idle connection.
func (g *gateway) send(n int, r *request, out *engine.Out) {
	r.Connected = true
	g.connections[r.Origin].Busy++
	out.SetTimer(readTimeout{n}, g.Params.ReadTimeout)
	out.NoteOne(g.Params.FilterTakes > 0, "The endpoint filter proxies request % to %.", lives.Count(n), g.origins[r.Origin])
	out.Send(g.origins[r.Origin], ProxyRequest{n, r.Attempt, r.Asked})
}

// connected handles a new connection, unless the attempt that opened it has ended.
func (g *gateway) connected(e Connected, now engine.Time, out *engine.Out) {
	r := g.requests[e.Request]
	if r == nil || r.Attempt != e.Attempt || r.Connected || !r.awaitsOrigin() {
		out.Aside("The connection for request % opens too late and is closed.", lives.Count(e.Request))
		return
	}
	out.CancelTimer(connectTimeout{e.Request})
	c := &g.connections[r.Origin]
	c.Opening--
	c.Open++
	g.send(e.Request, r, out)
}

// handleResponse handles an origin's response.
func (g *gateway) handleResponse(e ProxyResponse, now engine.Time, out *engine.Out) {
	r := g.requests[e.Request]
	if r == nil || r.Attempt != e.Attempt || !r.Connected {
		out.Aside("The response to request % arrives after its connection was closed.", lives.Count(e.Request))
		return
	}
	out.CancelTimer(readTimeout{e.Request})
	g.connections[r.Origin].Busy--
	if e.Status == ok {
		g.connections[r.Origin].Failures, g.connections[r.Origin].Tripped = 0, false
		g.finishEndpoint(e.Request, ok, now, out)
		return
	}
	g.failed(e.Request, e.Status, now, out)
}

// timedOut handles a read timeout. The origin may have processed the request, so only an idempotent one is retried.
func (g *gateway) timedOut(n int, now engine.Time, out *engine.Out) {
	r := g.requests[n]
	g.connections[r.Origin].close()
	g.countFailure(r, out)
	if g.Params.isPost(r.Path) {
		out.Aside("Request % timed out. It is a POST, so % does not retry it.", lives.Count(n), g.ID)
		g.finishEndpoint(n, gatewayTimeout, now, out)
		return
	}
	g.failed(n, gatewayTimeout, now, out)
}

// disconnected handles a connection that could not be opened (502), or that was reset while it carried the request (504).
func (g *gateway) disconnected(n int, now engine.Time, out *engine.Out) {
	r := g.requests[n]
	g.countFailure(r, out)
	if r.Connected {
		g.failed(n, gatewayTimeout, now, out)
		return
	}
	g.failed(n, badGateway, now, out)
}

// failed retries a failed attempt on the next origin, if any retries remain.
func (g *gateway) failed(n, status int, now engine.Time, out *engine.Out) {
	r := g.requests[n]
	if r.Attempt > g.Params.Retries {
		g.finishEndpoint(n, status, now, out)
		return
	}
	g.trace.setOutcome(n, false, strconv.Itoa(status))
	out.Aside("The attempt on % fails with %, so request % is retried.", g.origins[r.Origin], status, lives.Count(n))
	g.proxy(n, now, out)
}

// finishEndpoint sets a request's status and moves it on to the outbound filters.
func (g *gateway) finishEndpoint(n, status int, now engine.Time, out *engine.Out) {
	r := g.requests[n]
	r.Status, r.Connected = status, false
	g.leave(r)
	g.trace.setOutcome(n, true, strconv.Itoa(status))
	g.next(n, now, out)
}

// TCPOptions implements engine.Dialer. A request that times out takes its pooled connection with it.
func (g *gateway) TCPOptions(peer engine.NodeID) engine.TCPOptions {
	if peer.Letter() != 'o' {
		return engine.TCPOptions{}
	}
	return engine.TCPOptions{Pooled: true, GiveUpAfter: max(g.Params.ConnectTimeout, g.Params.ReadTimeout)}
}
