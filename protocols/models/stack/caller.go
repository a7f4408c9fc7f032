package stack

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

// A caller tries the nodes on a route in order until one responds. Like nginx, it can skip a node for failTimeout after a timeout, and then
// probe it with one request. J is the plain data that is kept for each call.
type caller[J any] struct {
	lastCall    int // ID of the last call
	calls       map[int]call[J]
	unavailable []unavailable
}

// A call is a request that awaits a response.
type call[J any] struct {
	Job  J
	To   engine.NodeID
	Left []engine.NodeID // the remaining nodes to try
}

// An unavailable node has timed out and is being skipped.
type unavailable struct {
	Node engine.NodeID
	Try  bool // failTimeout has passed, so one request may probe it
}

// start keeps call IDs unique across restarts.
func (a *caller[J]) start(e engine.Start, out *engine.Out) { a.lastCall = lives.Begin(e, out) }

const failTimeout = 10 * engine.Second // nginx's default

// skipUnavailable removes the unavailable nodes from the front of a route.
func (a *caller[J]) skipUnavailable(route []engine.NodeID, out *engine.Out) []engine.NodeID {
	for len(route) > 0 {
		at := a.unavailableIndex(route[0])
		if at < 0 {
			break
		}
		if a.unavailable[at].Try {
			a.unavailable[at].Try = false
			out.SetTimer(again{route[0]}, failTimeout)
			break
		}
		route = route[1:]
	}
	return route
}

// startCall opens a call to the first node on a route. It returns the call's ID and that node, or zeros if the route is empty.
func (a *caller[J]) startCall(job J, route []engine.NodeID, wait engine.Duration, out *engine.Out) (n int, to engine.NodeID) {
	if len(route) == 0 {
		return 0, 0
	}
	if a.calls == nil {
		a.calls = map[int]call[J]{}
	}
	a.lastCall++
	a.calls[a.lastCall] = call[J]{job, route[0], route[1:]}
	out.SetTimer(timeout{a.lastCall}, wait)
	return a.lastCall, route[0]
}

// finishCall closes a call that got a response. open is false if the call had already ended.
func (a *caller[J]) finishCall(n int, out *engine.Out) (c call[J], open bool) {
	if c, open = a.calls[n]; open {
		delete(a.calls, n)
		out.CancelTimer(timeout{n})
		if at := a.unavailableIndex(c.To); at >= 0 {
			a.unavailable = slices.Delete(slices.Clone(a.unavailable), at, at+1)
			out.CancelTimer(again{c.To})
		}
	}
	return c, open
}

// timedOut closes a call that got no response.
func (a *caller[J]) timedOut(n int) call[J] {
	c := a.calls[n]
	delete(a.calls, n)
	return c
}

// markUnavailable starts skipping a node. It returns false if the node is already marked.
func (a *caller[J]) markUnavailable(id engine.NodeID, out *engine.Out) bool {
	if a.unavailableIndex(id) >= 0 {
		return false
	}
	a.unavailable = append(a.unavailable, unavailable{Node: id})
	out.Remember(skipped, id.String(), 0)
	out.SetTimer(again{id}, failTimeout)
	return true
}

// allowProbe lets one request try an unavailable node.
func (a *caller[J]) allowProbe(id engine.NodeID) {
	if at := a.unavailableIndex(id); at >= 0 {
		a.unavailable[at].Try = true
	}
}

// unavailableIndex returns a node's index in a.unavailable, or −1.
func (a *caller[J]) unavailableIndex(id engine.NodeID) int {
	return slices.IndexFunc(a.unavailable, func(s unavailable) bool { return s.Node == id })
}
