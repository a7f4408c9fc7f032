package zuul

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/kit/lives"
)

// A request is the context of a request that the gateway has not yet responded to.
type request struct {
	From     engine.NodeID // 0 if the client has disconnected
	Call     int           // the client's request ID
	Path     string
	Asked    int // the priority that the client sent
	Priority int // the priority that the shedding filter uses
	Filter   filter
	Refusals int  // times shed
	In       bool // it counts against the capacity

	Status    int // 0 until there is a response
	Endpoints int // endpoint filters run
	Attempt   int // attempts so far
	Origin    int // the index of the last attempt's origin
	Connected bool
	Route     string // whose concurrency limit it counts against; "" for none
}

// A gateway is one Zuul instance.
type gateway struct {
	engine.Config[Params]
	origins     []engine.NodeID
	connections []connections // by origin
	requests    map[int]*request
	lastID      int                 // the ID of the last request
	inFlight    int                 // requests that count against the capacity
	balancers   map[string]balancer // by route
	last        int                 // with the late-filter bug, the priority of the last completed request

	answered, endpoints int // completed requests, and the endpoint filters that they ran
	passed              [filters]int
	refused             int         // requests shed
	shed                map[int]int // requests shed, by priority
	trace               trace
}

func (g *gateway) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		g.origins, g.requests, g.shed = g.Of('o'), map[int]*request{}, map[int]int{}
		g.connections = make([]connections, len(g.origins))
		g.balancers, g.lastID = map[string]balancer{}, lives.Begin(e, out)
		out.Observe(Started{})
	case Request:
		g.lastID++
		g.requests[g.lastID] = &request{From: in.From, Call: e.Call, Path: e.Path, Asked: e.Priority}
		g.trace.begin(g.lastID, in.From, e.Path, in.Now)
		g.run(g.lastID, in.Now, out)
	case filtered:
		g.next(e.Request, in.Now, out)
	case Connected:
		g.connected(e, in.Now, out)
	case connectTimeout:
		g.connections[g.requests[e.Request].Origin].Opening--
		g.disconnected(e.Request, in.Now, out)
	case ProxyResponse:
		g.handleResponse(e, in.Now, out)
	case readTimeout:
		g.timedOut(e.Request, in.Now, out)
	case tripOver:
		g.connections[e.Origin].Tripped = false
	case Register:
		if !slices.Contains(g.origins, in.From) {
			out.Note("% discovers origin %.", g.ID, in.From)
			g.origins, g.connections = append(g.origins, in.From), append(g.connections, connections{})
		}
	case engine.Closed:
		g.closed(in.From, in.Reason, in.Now, out)
	}
}

// closed handles a peer's crash. Responses to a client are discarded, and attempts on an origin fail.
func (g *gateway) closed(by engine.NodeID, reason engine.CloseReason, now engine.Time, out *engine.Out) {
	var lost []int
	for n, r := range g.requests { // order: sorted below
		if r.From == by {
			r.From = 0
		} else if r.awaitsOrigin() && g.origins[r.Origin] == by {
			lost = append(lost, n)
		}
	}
	order.Numbers(lost)
	if i := slices.Index(g.origins, by); i >= 0 {
		c := &g.connections[i]
		if c.Open > 0 && reason == engine.Reset {
			out.Note("%'s connections to % are reset with % in flight.", g.ID, by, say.Count(len(lost), "request", "requests"))
		} else {
			out.NoteOne(c.Failures < tripThreshold, "%'s connection to % %.", g.ID, by, reason.Text())
		}
		*c = connections{Failures: c.Failures, Tripped: c.Tripped}
	}
	for _, n := range lost {
		out.CancelTimer(connectTimeout{n})
		out.CancelTimer(readTimeout{n})
		g.disconnected(n, now, out)
	}
}

// respond completes a request and sends the response to the client.
func (g *gateway) respond(n int, now engine.Time, out *engine.Out) {
	r := g.requests[n]
	delete(g.requests, n)
	if r.In {
		g.inFlight--
	}
	if r.Refusals > 0 {
		out.Observe(Answered{n})
	}
	g.answered++
	g.endpoints += r.Endpoints
	g.trace.end(n, r.Status, now)
	if r.From != 0 {
		out.Send(r.From, Response{r.Call, r.Status})
	}
}
