package sharding

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

// A client runs one operation at a time. It sends requests through the router, or routes them itself.
type client struct {
	engine.Config[Params]
	lastID  int // the last request ID
	open    *operation
	initial Map                      // the initial shard map; used with via=client
	learned map[string]engine.NodeID // owners learned from redirects, by Map.unit
	hops    int                      // the most shards that any request has visited
	refused int                      // operations rejected

	timeouts int // during the current operation
}

// An operation is a client's operation in progress.
type operation struct {
	Op      engine.OpID
	Name    Name
	Request any // a Request or a Question
}

// refreshAfter is the number of consecutive timeouts after which a self-routing client asks the router for a key's owner. Jedis renews its
// slot cache after two failures (ClusterCommandExecutor).
const refreshAfter = 2

// retry is the client's request timeout.
type retry struct{}

// Each incarnation of a client gets its own range of request IDs, so that none is reused. The start of the range is persisted.
const (
	onDiskCount       = "count"
	idsPerIncarnation = 1_000_000
)

func (c *client) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		if e.Restart {
			e.Disk.Get(onDiskCount, &c.lastID)
			c.lastID = (lives.Next(e, c.lastID/idsPerIncarnation+1) - 1) * idsPerIncarnation // the first incarnation counts from 0
			out.Persist(onDiskCount, c.lastID)
		}
		if m := initialMap(&c.Params, c.Of('n')); c.Params.Via == viaClient && m.Bound == 0 {
			c.initial, c.learned = *m, map[string]engine.NodeID{}
		}
	case Put:
		n := c.nextName()
		c.begin(operation{in.Op, n, Request{Name: n, Do: put, Key: e.Key, Value: e.Value}}, out)
	case Get:
		n := c.nextName()
		c.begin(operation{in.Op, n, Request{Name: n, Key: e.Key}}, out)
	case Sum, Transfer:
		n := c.nextName()
		c.begin(operation{in.Op, n, Question{n, e}}, out)
	case Reply:
		if c.awaits(e.Name, out) {
			c.end(e, out)
		}
	case Redirect:
		if !c.awaits(e.Request.Name, out) {
			return
		}
		if !e.Once && c.learned != nil {
			c.learned[c.initial.unit(e.Request.Key)] = e.To
		}
		e.follow(out)
	case retry:
		out.Note("%'s request times out, so it retries.", c.ID)
		c.timeouts++
		c.sendRequest(out)
	}
}

// awaits reports whether a response belongs to the current operation.
func (c *client) awaits(n Name, out *engine.Out) bool {
	if c.open != nil && n == c.open.Name {
		return true
	}
	out.Aside("% ignores a response to an earlier request.", c.ID)
	return false
}

// nextName returns the ID for a new operation.
func (c *client) nextName() Name {
	c.lastID++
	return Name{c.ID, c.lastID}
}

func (c *client) begin(o operation, out *engine.Out) {
	c.open, c.timeouts = &o, 0
	c.sendRequest(out)
}

func (c *client) sendRequest(out *engine.Out) {
	out.SetTimer(retry{}, c.Params.Retry)
	r, single := c.open.Request.(Request)
	if !single || c.learned == nil || r.Do == put && c.Params.Sums == atMoment { // the router assigns the write's timestamp
		out.Send(c.Of('r')[0], c.open.Request)
		return
	}
	to, known := c.learned[c.initial.unit(r.Key)]
	if !known {
		to = c.initial.owner(r.Key)
	}
	send(to, r, out)
	if c.timeouts > 0 && c.timeouts%refreshAfter == 0 {
		out.Send(c.Of('r')[0], Locate{r, to})
	}
}

func (c *client) end(e Reply, out *engine.Out) {
	c.hops = max(c.hops, e.Hops)
	if _, no := e.Result.(engine.Refusal); no {
		c.refused++
	}
	if c.lastID%idsPerIncarnation <= narratedRequests && out.Explains() {
		c.narrate(e.Result, out)
	}
	out.CancelTimer(retry{})
	out.Return(c.open.Op, e.Result)
	c.open = nil
}

// narratedRequests is how many of a client's first requests have their results narrated.
const narratedRequests = 5

// narrate describes the result of the open operation.
func (c *client) narrate(result any, out *engine.Out) {
	request, _ := c.open.Request.(Request)
	switch r := result.(type) {
	case Stored:
		out.Note("%'s write of % is acknowledged.", c.ID, request.Key)
	case Value:
		out.Note("% reads % and gets %.", c.ID, request.Key, valueText(r.Value))
	case Total:
		out.Note("% gets the total, %.", c.ID, r.Sum)
	}
}
