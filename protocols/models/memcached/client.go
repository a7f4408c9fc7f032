package memcached

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/kit/hashring"
	"quorumlab/protocols/kit/lives"
)

// A client sends each request to the one server that its key hashes to. It never retries one, and never tries another server.
type client struct {
	engine.Config[Params]
	servers  int
	lastCall int
	calls    map[int]call
	fetches  map[engine.OpID]*fetch

	recomputes, errors int
}

// A call is a request in flight.
type call struct {
	Op      engine.OpID
	Request CacheRequest
}

type timeout struct {
	Call int `id:"true"`
}

func (c *client) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		c.servers, c.lastCall = len(c.Of('n')), lives.Begin(e, out)
		c.calls, c.fetches = map[int]call{}, map[engine.OpID]*fetch{}
	case CacheResponse:
		if call, open := c.calls[e.Call]; open {
			c.finish(e.Call, resultOf(&call.Request, &e), out)
		}
	case timeout:
		c.fail(e.Call, Unanswered{}, out)
	case engine.Closed:
		for _, id := range c.callsTo(in.From) {
			c.fail(id, Unanswered{Closed: true}, out)
		}
	case Fetch:
		c.startFetch(in.Op, e, out)
	case leaseRetry:
		c.lookUp(e.Op, out)
	case recomputed:
		c.fill(e.Op, out)
	default:
		c.send(in.Op, requestFor(e, &c.Params), out)
	}
}

func (c *client) serverFor(key string) engine.NodeID {
	return engine.ID('n', 1+int(hashring.Murmur3(key)%uint64(c.servers)))
}

func (c *client) send(op engine.OpID, r CacheRequest, out *engine.Out) {
	if !validKey(r.Key) {
		c.complete(op, Refused{ClientError, "a key can't be empty, or contain whitespace or control characters"}, out)
		return
	}
	c.lastCall++
	r.Call = c.lastCall
	if out.Send(c.serverFor(r.Key), r); r.Noreply {
		c.complete(op, Reply{Value: r.Value}, out)
		return
	}
	c.calls[r.Call] = call{op, r}
	out.SetTimer(timeout{r.Call}, c.Params.Timeout)
}

func (c *client) callsTo(server engine.NodeID) (ids []int) {
	for id, call := range c.calls { // order: sorted below
		if c.serverFor(call.Request.Key) == server {
			ids = append(ids, id)
		}
	}
	order.Numbers(ids)
	return ids
}

func (c *client) fail(id int, result Unanswered, out *engine.Out) {
	r := c.calls[id].Request
	c.errors++
	out.NoteOne(c.errors == 1, "%'s % of % on % ends with %.", c.ID, r.Verb, r.Key, c.serverFor(r.Key), result.Text())
	c.finish(id, result, out)
}

func (c *client) finish(id int, result any, out *engine.Out) {
	op := c.calls[id].Op
	delete(c.calls, id)
	out.CancelTimer(timeout{id})
	c.complete(op, result, out)
}

// complete gives a request's result to the fetch that made it, or else returns it.
func (c *client) complete(op engine.OpID, result any, out *engine.Out) {
	if c.fetches[op] != nil {
		c.continueFetch(op, result, out)
	} else {
		out.Return(op, result)
	}
}

// TCPOptions implements engine.Dialer. A request that times out takes its pooled connection with it.
func (c *client) TCPOptions(engine.NodeID) engine.TCPOptions {
	return engine.TCPOptions{Pooled: true, GiveUpAfter: c.Params.Timeout}
}
