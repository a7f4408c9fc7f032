package stack

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/lives"
)

// An asker asks others for its jobs, one after another until somebody answers. Where it can choose, it does so as nginx does: who has not
// answered is passed over for ten seconds, and then one request tries again. J is what it has to know of a job, as plain data.
type asker[J any] struct {
	asked  int // the number of its last call
	calls  map[int]call[J]
	silent []silent
}

// A call waits for an answer.
type call[J any] struct {
	Job  J
	To   engine.NodeID
	Left []engine.NodeID // whom to ask instead
}

// A silent node has not answered.
type silent struct {
	Node engine.NodeID
	Try  bool // its time is over
}

// start gives the calls of each life numbers of their own.
func (a *asker[J]) start(e engine.Start, out *engine.Out) { a.asked = lives.Begin(e, out) }

const failTimeout = 10 * engine.Second // nginx's default

// awake is a route without those at its beginning who are passed over.
func (a *asker[J]) awake(route []engine.NodeID, out *engine.Out) []engine.NodeID {
	for len(route) > 0 {
		at := a.quiet(route[0])
		if at < 0 {
			break
		}
		if a.silent[at].Try {
			a.silent[at].Try = false
			out.SetTimer(again{route[0]}, failTimeout)
			break
		}
		route = route[1:]
	}
	return route
}

// ask opens a call to the first on a route. It returns the call's number, from 1, and whom to ask; 0 where nobody is left.
func (a *asker[J]) ask(job J, route []engine.NodeID, wait engine.Duration, out *engine.Out) (n int, to engine.NodeID) {
	if len(route) == 0 {
		return 0, 0
	}
	if a.calls == nil {
		a.calls = map[int]call[J]{}
	}
	a.asked++
	a.calls[a.asked] = call[J]{job, route[0], route[1:]}
	out.SetTimer(timeout{a.asked}, wait)
	return a.asked, route[0]
}

// answered ends a call with an answer; false where it has ended before.
func (a *asker[J]) answered(n int, out *engine.Out) (c call[J], open bool) {
	if c, open = a.calls[n]; open {
		delete(a.calls, n)
		out.CancelTimer(timeout{n})
		if at := a.quiet(c.To); at >= 0 {
			a.silent = slices.Delete(slices.Clone(a.silent), at, at+1)
			out.CancelTimer(again{c.To})
		}
	}
	return c, open
}

// missed ends a call without one.
func (a *asker[J]) missed(n int) call[J] {
	c := a.calls[n]
	delete(a.calls, n)
	return c
}

// passOver marks a node that has not answered; false where it is marked already.
func (a *asker[J]) passOver(id engine.NodeID, out *engine.Out) bool {
	if a.quiet(id) >= 0 {
		return false
	}
	a.silent = append(a.silent, silent{Node: id})
	out.SetTimer(again{id}, failTimeout)
	return true
}

// retry lets one request try a node again.
func (a *asker[J]) retry(id engine.NodeID) {
	if at := a.quiet(id); at >= 0 {
		a.silent[at].Try = true
	}
}

// quiet is the place of a node among the silent ones, −1 for one that answers.
func (a *asker[J]) quiet(id engine.NodeID) int {
	return slices.IndexFunc(a.silent, func(s silent) bool { return s.Node == id })
}
