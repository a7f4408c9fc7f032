package consul

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// removeRequest removes a request from a list and returns it.
func removeRequest(from *[]request, by engine.NodeID, call int) (r request) {
	at := slices.IndexFunc(*from, func(r request) bool { return r.By == by && r.Call == call })
	if at >= 0 {
		r = (*from)[at]
		*from = slices.Delete(*from, at, at+1)
	}
	return r
}

// containsRequest reports whether a request is already in a list, which happens when it is resent.
func containsRequest(list []request, r *request) bool {
	return slices.ContainsFunc(list, func(x request) bool { return x.By == r.By && x.Call == r.Call })
}

// route serves a request locally, forwards it to the leader, or holds it until there is a leader.
func (n *server) route(r request, out *engine.Out) {
	leader := n.leader()
	switch {
	case r.Mode == stale && n.servesStale(&r):
		n.read(r, out)
	case leader == 0, leader == n.ID && !n.ready && n.needsCatalog(&r):
		out.Aside("% has no known leader, so it holds %'s request.", n.ID, r.By)
		if !containsRequest(n.held, &r) {
			n.held = append(n.held, r)
			out.SetTimer(noLeader{r.By, r.Call}, rpcHoldTimeout)
		}
	case leader != n.ID:
		if r.Via == 0 {
			r.Via = n.ID
		}
		n.client.end(out, reply{}, func(a *pendingRequest) bool { return a.By == r.By && a.Call == r.Call })
		n.send(r, leader, out)
	case r.Mode == consistent:
		n.verifyLeadership(r, out)
	case r.reads():
		n.read(r, out)
	default:
		n.write(r, out)
	}
}

// servesStale is Consul's canServeReadRequest: a server has no catalog until it has heard from a leader. Only a new server's answer
// to anti-entropy is exempt, since it just makes the agent register.
func (n *server) servesStale(r *request) bool {
	return n.applied > 0 || n.Params.StaleBeforeContact || r.Do == nodeServices && !n.restarted
}

// needsCatalog reports whether a new leader must apply its log before it serves a request.
func (n *server) needsCatalog(r *request) bool {
	return r.Mode == consistent || r.Mode == stale || r.reads() && n.restarted && n.applied == 0
}

// write proposes a change, unless it acquires a lock without a valid session or during the lock-delay.
func (n *server) write(r request, out *engine.Out) {
	if r.Do == acquire && !n.Locks.Lives(r.Node) {
		n.reply(r, reply{Error: noSession}, out)
		return
	}
	if k := n.Locks.Lock(r.Key); r.Do == acquire && k != nil && k.Closed {
		out.Note("% cannot acquire lock \"%\": the lock-delay has not expired.", r.Node, r.Key)
		n.reply(r, reply{}, out)
		return
	}
	n.writes = append(n.writes, r)
	n.propose(&r.change, out)
}

// apply applies a committed change and responds to the client if this server proposed it.
func (n *server) apply(text string, out *engine.Out) {
	c := parseChange(text)
	done, closed := n.catalog.apply(n.applied, &c)
	for i := range closed {
		out.SetTimer(delayed{closed[i].Name}, closed[i].Delay)
	}
	if at := slices.IndexFunc(n.writes, func(r request) bool { return r.change == c }); at >= 0 { // entries commit in the order of n.writes
		r := n.writes[at]
		n.writes = slices.Delete(n.writes, at, at+1)
		n.reply(r, reply{Done: done}, out)
	}
}

func parseChange(text string) change {
	words, err := engine.Words(text)
	if err != nil {
		panic(say.Sprintf("consul: malformed log entry %q: %v", text, err))
	}
	form, err := engine.ParseForm(change{}, "change", words)
	if err != nil {
		panic(say.Sprintf("consul: malformed log entry %q: %v", text, err))
	}
	return form.(change)
}

// read responds immediately if the data is newer than the request's index, and blocks the request otherwise.
func (n *server) read(r request, out *engine.Out) {
	if n.index(r.Do) > r.Index {
		n.answer(r, out)
		return
	}
	if containsRequest(n.blocked, &r) {
		return
	}
	n.blocked = append(n.blocked, r)
	out.SetTimerIn(noChange{r.By, r.Call}, engine.Between(r.Wait, r.Wait+r.Wait/jitterFraction))
}

// index returns the log index of the last change to the data that an RPC reads. It is at least 1, because index 0 in a query means not to
// block.
func (n *server) index(of string) int {
	if of == keyGet {
		return max(1, n.KeyIndex)
	}
	return max(1, n.Index)
}

// wake responds to the blocking queries whose data has changed.
func (n *server) wake(out *engine.Out) {
	left := n.blocked[:0]
	for _, r := range n.blocked {
		if n.index(r.Do) > r.Index {
			out.CancelTimer(noChange{r.By, r.Call})
			n.answer(r, out)
		} else {
			left = append(left, r)
		}
	}
	n.blocked = left
}

// answer responds to a read from this server's catalog.
func (n *server) answer(r request, out *engine.Out) {
	a := reply{Index: n.index(r.Do)}
	switch r.Do {
	case serviceNodes:
		a.Passing = n.healthy()
		if r.Mode == stale {
			logged, _ := n.raft.LastLog()
			out.Observe(staleRead{n.applied, logged})
		}
	case nodeServices:
		a.Machine = n.machine(r.Node)
	case keyGet:
		if k := n.Locks.Lock(r.Key); k != nil {
			a.Holder = k.Holder
		}
	}
	n.reply(r, a, out)
}

// relayReply passes the leader's response back to the client. A read is retried if the connection to the leader failed.
func (n *server) relayReply(e completion, out *engine.Out) {
	if own := e.reply.Error == eof || e.reply.Error == noAnswer; own && e.reads() {
		n.route(e.request, out)
		return
	}
	e.reply.By, e.reply.Call = e.By, e.Call // connection errors carry neither
	out.Send(e.By, e.reply)
}

// reply sends a response back along the path that the request took.
func (n *server) reply(r request, a reply, out *engine.Out) {
	if r.By == 0 { // the leader's own request, or one that is no longer pending
		return
	}
	a.By, a.Call = r.By, r.Call
	if r.Via != 0 && r.Via != n.ID {
		out.Send(r.Via, a)
	} else {
		out.Send(r.By, a)
	}
}

// verifyLeadership starts confirming this server's leadership for a consistent read.
func (n *server) verifyLeadership(r request, out *engine.Out) {
	n.round++
	n.verifications = append(n.verifications, verification{Read: r, Round: n.round})
	out.Broadcast(n.Peers(), verifyLeader{n.raft.Term, n.round})
	n.countVerification(n.ID, verified{n.raft.Term, n.round}, out)
}

// countVerification records a confirmation, and serves the read once a quorum has confirmed.
func (n *server) countVerification(by engine.NodeID, v verified, out *engine.Out) {
	at := slices.IndexFunc(n.verifications, func(p verification) bool { return p.Round == v.Round })
	if at < 0 || v.Term != n.raft.Term {
		return
	}
	p := &n.verifications[at]
	if !slices.Contains(p.By, by) {
		p.By = append(p.By, by)
	}
	if r := p.Read; 2*len(p.By) > len(n.Of('n')) {
		n.verifications = slices.Delete(n.verifications, at, at+1)
		n.read(r, out)
	}
}

// pendingFrom counts the pending requests that arrived from a node.
func (n *server) pendingFrom(from engine.NodeID) (open int) {
	count := func(r *request) {
		if r.Via == from || r.By == from && (r.Via == 0 || r.Via == n.ID) {
			open++
		}
	}
	for _, list := range [][]request{n.held, n.blocked, n.writes} {
		for i := range list {
			count(&list[i])
		}
	}
	for i := range n.verifications {
		count(&n.verifications[i].Read)
	}
	for i := range n.open {
		count(&n.open[i].request)
	}
	return open
}

// dropQueries discards the blocking queries of a client that has disconnected.
func (n *server) dropQueries(who engine.NodeID, out *engine.Out) {
	n.blocked = slices.DeleteFunc(n.blocked, func(r request) bool {
		gone := r.By == who
		if gone {
			out.CancelTimer(noChange{r.By, r.Call})
		}
		return gone
	})
}
