package zookeeper

import (
	"slices"

	"quorumlab/protocols/engine"
)

// A client is a client connection on this server.
type client struct {
	ID      engine.NodeID
	Session Zxid // zero until the leader has created or revalidated the session
	Watches []string
	Events  int // watch events sent on this connection
}

func (n *server) client(id engine.NodeID) *client {
	for i := range n.clients {
		if n.clients[i].ID == id {
			return &n.clients[i]
		}
	}
	return nil
}

// serve handles client requests.
func (n *server) serve(in engine.Input, out *engine.Out) {
	if e, is := in.Event.(ConnectRequest); is {
		n.connect(in.From, e, out)
		return
	}
	c := n.client(in.From)
	if c == nil || c.Session == (Zxid{}) {
		out.Send(in.From, engine.Closed{})
		return
	}
	n.touch(c.Session)
	switch e := in.Event.(type) {
	case ping:
		n.reply(c, 0, out)
		out.Stays()
	case create:
		n.change(Txn{Type: txnCreate, Path: e.Path, Session: c.Session, At: n.ID, Client: c.ID, Xid: e.Xid}, out)
	case closeSession:
		n.change(Txn{Type: txnCloseSession, Session: c.Session, At: n.ID, Client: c.ID, Xid: closeXid}, out)
	case getChildren:
		if e.Watch {
			n.watch(c, e.Path, n.tree.changed, out)
		}
		out.Send(c.ID, children{e.Xid, n.tree.children(e.Path), n.tree.changed, last(n.history[:n.committed]), c.Events})
	case exists:
		n.watch(c, e.Path, e.Read, out)
	case sync:
		if n.established {
			n.reply(c, e.Xid, out)
		} else {
			out.Send(n.leader, SYNC{c.ID, e.Xid})
		}
	}
}

func (n *server) reply(c *client, xid int, out *engine.Out) {
	out.Send(c.ID, reply{Xid: xid, Seen: last(n.history[:n.committed]), Events: c.Events})
}

// connect accepts a new or resumed session, unless the client has seen a later zxid than this server.
func (n *server) connect(from engine.NodeID, e ConnectRequest, out *engine.Out) {
	n.hangUp(from, out)
	mine := last(n.history[:n.committed])
	if !n.serves || mine.before(e.Seen) {
		if n.serves {
			out.Note("% refuses %'s connection: the client has seen zxid %, but the server is only at %.", n.ID, from, e.Seen.String(), mine.String())
		}
		out.Send(from, engine.Closed{})
		return
	}
	n.clients = append(n.clients, client{ID: from})
	switch {
	case e.Session == Zxid{}:
		n.change(Txn{Type: txnCreateSession, At: n.ID, Client: from}, out)
	case n.established:
		n.validated(REVALIDATE{e.Session, from, n.tree.sessionOf(e.Session, from)}, out)
	default:
		out.Send(n.leader, REVALIDATE{Session: e.Session, Client: from})
	}
}

// validated tells a reconnecting client whether its session is still valid.
func (n *server) validated(e REVALIDATE, out *engine.Out) {
	c := n.client(e.Client)
	switch {
	case c == nil:
	case e.Valid:
		c.Session = e.Session
		n.touch(e.Session)
		out.Send(c.ID, ConnectResponse{e.Session})
	default:
		out.Send(c.ID, ConnectResponse{})
		n.hangUp(c.ID, out)
	}
}

// relayToLeader handles REVALIDATE and SYNC: the request on the leader, and the response on a follower.
func (n *server) relayToLeader(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case REVALIDATE:
		if in.From == n.leader {
			n.validated(e, out)
		} else if n.established {
			if e.Valid = n.tree.sessionOf(e.Session, e.Client); e.Valid {
				n.touch(e.Session)
			}
			out.Send(in.From, e)
		}
	case SYNC:
		if c := n.client(e.Client); in.From == n.leader && c != nil {
			n.reply(c, e.Xid, out)
		} else if n.established {
			out.Send(in.From, e)
		}
	}
}

// change proposes a transaction, or forwards it to the leader.
func (n *server) change(t Txn, out *engine.Out) {
	if n.established {
		n.propose(t, out)
	} else {
		out.Send(n.leader, REQUEST{t})
	}
}

// command handles the Create command.
func (n *server) command(op engine.OpID, e Create, out *engine.Out) {
	switch problem := pathProblem(e.Path); {
	case problem != "":
		out.Note("% rejects the create of %: %.", n.ID, e.Path, problem)
		out.Return(op, BadArguments{})
		return
	case !n.serves:
		out.Note("% cannot create %: it is not part of a quorum.", n.ID, e.Path)
		out.Return(op, ConnectionLoss{})
		return
	}
	n.asked = append(n.asked, op)
	n.change(Txn{Type: txnCreate, Path: e.Path, At: n.ID, Op: op}, out)
}

// watch sets a one-time watch on a path's children. read is the zxid at which the client read them.
func (n *server) watch(c *client, path string, read Zxid, out *engine.Out) {
	if !slices.Contains(c.Watches, path) {
		c.Watches = append(c.Watches, path)
	}
	out.Observe(Watching{c.ID, read, n.tree.changed})
}

// fire triggers and removes the watches on the given paths.
func (n *server) fire(paths []string, out *engine.Out) {
	for i := range n.clients {
		c := &n.clients[i]
		for _, p := range paths {
			if at := slices.Index(c.Watches, p); at >= 0 {
				c.Watches = slices.Delete(c.Watches, at, at+1)
				c.Events++
				out.Send(c.ID, WatchedEvent{p})
			}
		}
	}
}

// hangUp drops a client's connection. Its session remains valid, and the client can resume it on any server.
func (n *server) hangUp(id engine.NodeID, out *engine.Out) {
	c := n.client(id)
	if c == nil {
		return
	}
	ended := c.Session
	n.clients = slices.DeleteFunc(n.clients, func(c client) bool { return c.ID == id })
	if n.Params.ExpiresAlone && n.tree.session(ended) {
		out.Note("% loses its connection to % and expires the session locally, without a transaction.", n.ID, id)
		n.fire(n.tree.end(ended), out)
	}
}
