package dynamo

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/kit/hashring"
)

// A coordinator sends requests to a key's replicas, and to fallback nodes for those that are unreachable. Every node is a coordinator, and
// a client can be one for its own reads (§6.4).
type coordinator struct {
	engine.Config[Params]
	members  []Member // the known membership history
	ring     placement
	down     []engine.NodeID // nodes marked unreachable, sorted
	requests []request
}

// A request is the coordinator's state for one get or put.
type request struct {
	Req     Request
	By      engine.NodeID // the node or client to respond to
	Key     string
	Version *Version // the version to store; nil for a get
	Slots   []slot
	Told    bool // the response has been sent
}

// A slot is one of the N replicas in a request.
type slot struct {
	Home, At engine.NodeID // the intended replica, and the node contacted: Home or a fallback
	Alone    bool          // Home is unreachable and there is no fallback
	Heard    bool
	Found    []Version
}

func (c *coordinator) isDown(id engine.NodeID) bool { return slices.Contains(c.down, id) }

// markDown marks a node unreachable.
func (c *coordinator) markDown(id engine.NodeID) {
	if at, had := slices.BinarySearch(c.down, id); !had && id != c.ID {
		c.down = order.Insert(c.down, at, id)
	}
}

// markUp marks a node reachable, and reports whether it was marked unreachable.
func (c *coordinator) markUp(id engine.NodeID) bool {
	at, was := slices.BinarySearch(c.down, id)
	if was {
		c.down = slices.Delete(c.down, at, at+1)
	}
	return was
}

// preferenceList returns the top N nodes for a key, reachable or not.
func (c *coordinator) preferenceList(key string) []engine.NodeID {
	return c.ring.prefer(hashring.MD5(key), c.Params.N, nil)
}

// slots assigns a key's replicas to the first N reachable nodes (a sloppy quorum).
func (c *coordinator) slots(key string) []slot {
	homes := c.preferenceList(key)
	slots := make([]slot, len(homes))
	for i, h := range homes {
		slots[i] = slot{Home: h, At: h}
	}
	for i := range slots {
		if s := &slots[i]; c.isDown(s.Home) {
			if next := c.fallback(key, slots); next != 0 {
				s.At = next
			} else {
				s.Alone = true
			}
		}
	}
	return slots
}

// fallback returns the next reachable node on the ring that is not yet part of the request, or 0.
func (c *coordinator) fallback(key string, slots []slot) engine.NodeID {
	if c.Params.Strict {
		return 0
	}
	next := c.ring.prefer(hashring.MD5(key), 1, func(id engine.NodeID) bool {
		return c.isDown(id) || slices.ContainsFunc(slots, func(s slot) bool { return s.Home == id || s.At == id })
	})
	if len(next) == 0 {
		return 0
	}
	return next[0]
}

// reached returns the number of slots that have a node to contact.
func reached(slots []slot) (count int) {
	for i := range slots {
		if !slots[i].Alone {
			count++
		}
	}
	return count
}

// begin sends a request to every slot that has not responded yet, and starts its timer.
func (c *coordinator) begin(r request, out *engine.Out) {
	for i := range r.Slots {
		if !r.Slots[i].Heard {
			r.ask(&r.Slots[i], out)
		}
	}
	c.requests = append(c.requests, r)
	out.SetTimer(slow(r.Req), c.Params.Slow)
}

func (r *request) ask(s *slot, out *engine.Out) {
	switch {
	case s.Alone:
	case r.Version == nil:
		out.Send(s.At, Fetch{r.Req, r.Key})
	case s.At == s.Home:
		out.Send(s.At, Store{r.Req, r.Key, *r.Version, 0})
	default:
		out.Send(s.At, Store{r.Req, r.Key, *r.Version, s.Home})
	}
}

// needs returns the request's quorum size: W or R.
func (c *coordinator) needs(r *request) int {
	if r.Version != nil {
		return c.writes()
	}
	return c.reads()
}

// reads and writes return R and W, capped at N.
func (c *coordinator) reads() int  { return min(c.Params.R, c.Params.N) }
func (c *coordinator) writes() int { return min(c.Params.W, c.Params.N) }

func (r *request) heard() (count int) {
	for i := range r.Slots {
		if r.Slots[i].Heard {
			count++
		}
	}
	return count
}

// found merges the responses, dropping superseded versions.
func (r *request) found() (all []Version) {
	for i := range r.Slots {
		all = merge(all, r.Slots[i].Found)
	}
	return all
}

// find returns the index of a request, or -1.
func (c *coordinator) find(req Request) int {
	return slices.IndexFunc(c.requests, func(r request) bool { return r.Req == req })
}

// recordResponse records a response and reports whether it was expected. A late response from a replica counts even if a fallback has been
// contacted in its place.
func (c *coordinator) recordResponse(from engine.NodeID, req Request, found []Version) bool {
	i := c.find(req)
	if i < 0 {
		return false
	}
	slots := c.requests[i].Slots
	at := slices.IndexFunc(slots, func(s slot) bool { return !s.Heard && (s.At == from || s.Home == from) })
	if at >= 0 {
		slots[at].Heard, slots[at].Found = true, found
	}
	return at >= 0
}

// replaceUnresponsive marks the nodes that timed out as unreachable and contacts fallbacks instead. left lists the replicas for which there
// is no fallback. With a sloppy quorum, a request that still owes a response then waits a little longer for late replies; over reports that
// the wait has ended.
func (c *coordinator) replaceUnresponsive(r *request, out *engine.Out) (left []engine.NodeID, over bool) {
	for i := range r.Slots {
		if s := &r.Slots[i]; !s.Heard && !s.Alone {
			out.Note("% marks % unreachable: no response within %.", c.ID, s.At, c.Params.Slow)
			c.markDown(s.At)
		}
	}
	wait := engine.Duration(0)
	for i := range r.Slots {
		s := &r.Slots[i]
		if s.Heard || s.Alone {
			continue
		}
		if next := c.fallback(r.Key, r.Slots); next != 0 {
			s.At, wait = next, c.Params.Slow
			r.ask(s, out)
		} else {
			s.Alone = true
			left = append(left, s.Home)
		}
	}
	if wait == 0 && len(left) > 0 && !r.Told && !c.Params.Strict {
		wait = retryAfter
	}
	if wait > 0 {
		out.SetTimer(slow(r.Req), wait)
	}
	return left, wait == 0
}

// end removes a request. After a get, it sends a read repair to replicas that returned stale versions (§5).
func (c *coordinator) end(req Request, out *engine.Out) {
	i := c.find(req)
	r := c.requests[i]
	c.requests = slices.Delete(c.requests, i, i+1)
	out.CancelTimer(slow(req))
	found := r.found()
	for _, s := range r.Slots {
		if r.Version == nil && s.Heard && s.At == s.Home && s.At != c.ID && !same(s.Found, found) {
			out.Note("%'s reply about % lacked a newer version, so % sends it a read repair.", s.At, r.Key, c.ID)
			out.Send(s.At, Repair{r.Key, found})
		}
	}
}
