package zookeeper

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/discovery"
)

// An expiry is the half tick at which the leader expires a session unless it hears from the client.
type expiry struct {
	Session Zxid
	At      int
}

// tick pings the followers every half tick. On every full tick, the leader also checks its quorum and expires sessions.
func (n *server) tick(out *engine.Out) {
	if !n.established {
		return
	}
	out.SetTimer(tick{}, n.Params.Tick/2)
	if n.halfTicks++; n.halfTicks%2 == 0 {
		n.learners = slices.DeleteFunc(n.learners, func(l learner) bool {
			silent := n.halfTicks-l.Heard > 2*n.Params.SyncLimit
			if silent {
				out.Send(l.ID, engine.Closed{})
			}
			return silent
		})
		if !n.majority(1 + n.count(synced)) {
			out.Note("% steps down: it has lost contact with a quorum.", n.ID)
			out.Chapter("% steps down", n.ID)
			n.lookForLeader(out)
			return
		}
		n.expire(out)
	}
	for _, l := range n.learners {
		if l.Phase == synced {
			out.Send(l.ID, PING{Zxid: last(n.history), Committed: last(n.history[:n.committed])})
		}
	}
}

// pinged handles a heartbeat from the leader or a follower. A follower that has missed a proposal reconnects.
func (n *server) pinged(from engine.NodeID, e PING, out *engine.Out) {
	switch {
	case n.state == leading:
		l := n.learner(from)
		if l == nil || l.Phase != synced {
			return
		}
		l.Heard = n.halfTicks
		for _, s := range e.Sessions {
			n.touch(s)
		}
		l.Has = max(l.Has, upTo(n.history, e.Zxid))
		n.advance(out)
	case n.state == following && from == n.leader && n.serves:
		if e.Zxid != last(n.history) {
			n.lookForLeader(out)
			return
		}
		n.resetTimeout(out)
		n.commit(upTo(n.history, e.Committed), out)
		out.Send(from, PING{Zxid: last(n.history), Sessions: n.touched})
		n.touched = nil
	}
}

// touch extends a session. Expiry times are rounded up to whole ticks.
func (n *server) touch(id Zxid) {
	if !n.established {
		if !slices.Contains(n.touched, id) {
			n.touched = append(n.touched, id)
		}
		return
	}
	if !n.tree.session(id) {
		return
	}
	ticks := int((n.Params.session() + n.Params.Tick - 1) / n.Params.Tick)
	at := expiry{id, 2 * (n.halfTicks/2 + ticks + 1)}
	for i := range n.expiries {
		if n.expiries[i].Session == id {
			n.expiries[i] = at
			return
		}
	}
	n.expiries = append(n.expiries, at)
}

// expire proposes closeSession for every session that has timed out.
func (n *server) expire(out *engine.Out) {
	var over []Zxid
	n.expiries = slices.DeleteFunc(n.expiries, func(x expiry) bool {
		if x.At > n.halfTicks {
			return false
		}
		over = append(over, x.Session)
		return true
	})
	for _, id := range over {
		if i := slices.IndexFunc(n.tree.sessions, func(s session) bool { return s.ID == id }); i >= 0 {
			c := n.tree.sessions[i].Client
			out.Note("% has not heard from % for %, so it expires the session and proposes closeSession.", n.ID, c, n.Params.session())
			out.Chapter("%'s session expires", c)
			out.Remember(discovery.Noticed, c.String(), 0)
			n.propose(Txn{Type: txnCloseSession, Session: id, Client: c}, out)
		}
	}
}

// commit applies the first k transactions of the history to the tree.
func (n *server) commit(k int, out *engine.Out) {
	for ; n.committed < k; n.committed++ {
		t := n.history[n.committed]
		if n.state == leading {
			out.Observe(Committed{n.epoch, t.Zxid, t.Text()})
			if t.Type == txnCloseSession && n.established {
				out.Remember(discovery.Removed, t.Client.String(), 0)
			}
		}
		parents, result := n.tree.apply(t)
		n.fire(parents, out)
		n.answer(t, result, out)
	}
}

// answer responds to the client or command that is waiting for a transaction.
func (n *server) answer(t Txn, result any, out *engine.Out) {
	if n.established && t.Type == txnCreateSession {
		n.touch(t.Zxid)
	}
	if at := slices.Index(n.asked, t.Op); t.At == n.ID && t.Op != 0 && at >= 0 {
		n.asked = slices.Delete(n.asked, at, at+1)
		switch result {
		case Created{}:
			out.Note("% acknowledges the create of %: a quorum has logged it, so it is committed.", n.ID, t.Path)
		case NodeExists{}:
			out.Note("% returns NodeExists: % already exists.", n.ID, t.Path)
		case NoNode{}:
			out.Note("% returns NoNode: the parent of % does not exist, and ZooKeeper does not create parents.", n.ID, t.Path)
		}
		out.Return(t.Op, result)
	}
	c := n.client(t.Client)
	switch {
	case c == nil:
	case t.Type == txnCreateSession && t.At == n.ID && c.Session == Zxid{}:
		c.Session = t.Zxid
		out.Send(c.ID, ConnectResponse{t.Zxid})
	case t.Session != c.Session:
	case t.Type == txnCloseSession && t.Xid == 0: // expired: the client finds out when it reconnects
		n.hangUp(c.ID, out)
		out.Send(t.Client, engine.Closed{})
	default:
		out.Send(c.ID, reply{t.Xid, last(n.history[:n.committed]), c.Events, result == any(NodeExists{})})
	}
}
