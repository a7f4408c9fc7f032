// Package crowd is a building block for engines with a client pool: one node that represents many independent clients and spreads their
// requests over the servers.
package crowd

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/kit/lives"
	"quorumlab/protocols/kit/pick"
)

// Calls tracks a client pool's requests, as part of a node's state. The zero value is ready to use.
type Calls struct {
	lastID int
	open   map[int]pending // in flight, by request ID
	turn   pick.RoundRobin
}

// A pending is an in-flight request: its client operation and its server.
type pending struct {
	Op engine.OpID
	To engine.NodeID
}

// Round reports whether count is a power of 10. Narration reports running totals at these counts.
func Round(count int) bool {
	for count > 0 && count%10 == 0 {
		count /= 10
	}
	return count == 1
}

// Start gives each incarnation of the node its own range of request IDs.
func (c *Calls) Start(e engine.Start, out *engine.Out) { c.lastID = lives.Begin(e, out) }

// Ask starts a request for an operation. It returns the request ID and a server, chosen round robin.
func (c *Calls) Ask(op engine.OpID, among []engine.NodeID) (call int, to engine.NodeID) {
	if c.open == nil {
		c.open = make(map[int]pending)
	}
	c.lastID++
	to = among[c.turn.Next(len(among))]
	c.open[c.lastID] = pending{op, to}
	return c.lastID, to
}

// End completes a request with a result. It returns false, and does nothing, if the request has already completed.
func (c *Calls) End(call int, result any, out *engine.Out) bool {
	p, open := c.open[call]
	if open {
		delete(c.open, call)
		out.Return(p.Op, result)
	}
	return open
}

// Open returns the number of requests in flight.
func (c *Calls) Open() int { return len(c.open) }

// InFlight returns the set of client operations whose requests are in flight.
func (c *Calls) InFlight() map[engine.OpID]bool {
	ops := make(map[engine.OpID]bool, len(c.open))
	for _, p := range c.open { // order: a set
		ops[p.Op] = true
	}
	return ops
}

// OpenAt returns the in-flight requests to a server, oldest first. These fail when its connections close.
func (c *Calls) OpenAt(server engine.NodeID) (calls []int) {
	for call, p := range c.open { // order: sorted below
		if p.To == server {
			calls = append(calls, call)
		}
	}
	order.Numbers(calls)
	return calls
}

// View draws the client pool and its requests in flight.
func (c *Calls) View(v *engine.View) {
	v.Tier(0)
	v.Status("calling")
	if n := len(c.open); n > 0 {
		v.Tally("% waiting", n)
	}
	v.Field("requests", lives.Count(c.lastID))
	v.Field("in flight", len(c.open))
}
