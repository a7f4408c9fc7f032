package etcd

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/clientv3"
	"quorumlab/protocols/kit/fleet"
	"quorumlab/protocols/kit/lives"
)

// applicationLetter starts the IDs of the role application.
const applicationLetter = 'a'

// An application is a process that uses clientv3 and its concurrency package. It can have many requests in flight.
type application struct {
	engine.Config[Params]
	client
	sessions []session
	rpcs     []rpc
}

// An rpc is a request that has no response yet. It belongs to a session or to a command, or to neither if nothing waits for it.
type rpc struct {
	ID      int
	Session int
	Op      engine.OpID
	Message any
	To      engine.NodeID // the server that it was last sent to, or 0
}

func (a *application) Step(in engine.Input, out *engine.Out) {
	if _, closed := in.Event.(engine.Closed); closed {
		a.failTransactions(in.From, out)
	}
	if done, reconnected := a.client.step(&a.Birth, &a.Params, in, out); done {
		if reconnected {
			a.resume(out)
		}
		return
	}
	switch e := in.Event.(type) {
	case engine.Start:
		a.request = lives.Begin(e, out)
		a.connect(&a.Birth, &a.Params, out)
	case LeaseGrantResponse:
		a.responded(e.Request, in, out)
	case LeaseRevokeResponse:
		a.responded(e.Request, in, out)
	case TxnResponse:
		a.responded(e.Request, in, out)
	case RangeKeyResponse:
		a.responded(e.Request, in, out)
	case KeyDeleted:
		a.responded(e.Request, in, out)
	case timeout:
		if r, pending := a.take(e.Request, out); pending {
			if r.To == a.server {
				a.switchServer(out)
			}
			a.abandon(r, "context deadline exceeded", out)
		}
	case renewSession:
		a.sendKeepAlive(a.session(e.Session), out)
	case LeaseKeepAliveResponse:
		a.keptAlive(e, in.Now, out)
	case sessionDeadline:
		a.switchServer(out)
		a.expire(a.session(e.Session), out)
	case clientv3.Cancel:
		a.cancel(e.Op, out)
	case clientv3.Exit:
		for i := len(a.sessions) - 1; i >= 0; i-- {
			if s := &a.sessions[i]; s.Handler == e.Handler && !s.Election {
				a.close(s, 0, errCanceled, out)
			}
		}
	case clientv3.From:
		a.command(e.Handler, e.Command, in.Op, out)
	default:
		a.command(0, e, in.Op, out)
	}
}

func (a *application) command(handler int, command any, op engine.OpID, out *engine.Out) {
	switch c := command.(type) {
	case clientv3.Lock:
		a.acquire(claim{Name: c.Name, Handler: handler}, false, op, out)
	case clientv3.TryLock:
		a.acquire(claim{Name: c.Name, Handler: handler}, true, op, out)
	case clientv3.Campaign:
		a.acquire(claim{Name: c.Name, Election: true}, false, op, out)
	case clientv3.Unlock:
		a.release(claim{Name: c.Name, Handler: handler}, op, out)
	case clientv3.Resign:
		a.release(claim{Name: c.Name, Election: true}, op, out)
	case clientv3.Put:
		a.put(c, op, out)
	case clientv3.Get:
		if isUsable(c.Key, op, out) {
			a.call(rpc{Op: op, Message: RangeKey{Key: c.Key, Serializable: a.Params.Consistency == serializable, Request: a.nextID()}}, out)
		}
	}
}

// isUsable refuses a command whose key or name is empty, or belongs to the service registry.
func isUsable(key string, op engine.OpID, out *engine.Out) bool {
	switch {
	case key == "":
		out.Return(op, Refused{"key is not provided"})
	case isInstanceKey(key):
		out.Return(op, Refused{"keys under " + fleet.Path + " are reserved for instances"})
	default:
		return true
	}
	return false
}

// put compares the create revision of the holder's key with the token, as Mutex.IsOwner does.
func (a *application) put(c clientv3.Put, op engine.OpID, out *engine.Out) {
	if !isUsable(c.Key, op, out) {
		return
	}
	t := Txn{Created: c.Token, Key: c.Key, Value: c.Value, Request: a.nextID()}
	if c.Token != 0 {
		i := slices.IndexFunc(a.sessions, func(s session) bool { return s.Revision == c.Token && s.Acquired != 0 })
		if i < 0 {
			out.Return(op, Refused{errNotOwner})
			return
		}
		t.If = a.sessions[i].key()
	}
	a.call(rpc{Op: op, Message: t}, out)
}

func (a *application) nextID() int {
	a.request++
	return a.request
}

func (a *application) connected() bool { return a.dialing == 0 && !a.backoff }

// switchServer leaves a server that does not respond.
func (a *application) switchServer(out *engine.Out) {
	if a.connected() {
		a.connect(&a.Birth, &a.Params, out)
	}
}

// call sends a request that has the last ID, or keeps it until there is a connection. A watch has no timeout.
func (a *application) call(r rpc, out *engine.Out) {
	if r.ID = a.request; a.connected() {
		r.To = a.server
		out.Send(a.server, r.Message)
	}
	if _, watches := r.Message.(WatchDelete); !watches {
		out.SetTimer(timeout{r.ID}, a.Params.CommandTimeout)
	}
	a.rpcs = append(a.rpcs, r)
}

// take removes a pending request.
func (a *application) take(id int, out *engine.Out) (r rpc, pending bool) {
	i := slices.IndexFunc(a.rpcs, func(r rpc) bool { return r.ID == id })
	if i < 0 {
		return r, false
	}
	r = a.rpcs[i]
	a.rpcs = slices.Delete(a.rpcs, i, i+1)
	out.CancelTimer(timeout{id})
	return r, true
}

// repeatable reports whether it is safe to send a request on another connection.
func (r *rpc) repeatable() bool {
	_, writes := r.Message.(Txn)
	return !writes || r.To == 0
}

// failTransactions gives up the transactions on a connection that has closed.
func (a *application) failTransactions(server engine.NodeID, out *engine.Out) {
	for _, r := range slices.Clone(a.rpcs) {
		if r.To == server && !r.repeatable() {
			a.take(r.ID, out)
			a.abandon(r, "the connection was lost", out)
		}
	}
}

// resume sends the pending requests and keepalives on a new connection.
func (a *application) resume(out *engine.Out) {
	for i := range a.rpcs {
		if r := &a.rpcs[i]; r.repeatable() {
			r.To = a.server
			out.Send(a.server, r.Message)
		}
	}
	for i := range a.sessions {
		if s := &a.sessions[i]; s.Lease != 0 && !s.Expired {
			a.sendKeepAlive(s, out)
		}
	}
}

// abandon ends what waits for a request that will get no response.
func (a *application) abandon(r rpc, why string, out *engine.Out) {
	if r.Session != 0 {
		a.close(a.session(r.Session), 0, why, out)
	} else if r.Op != 0 {
		out.Return(r.Op, clientv3.Unknown{Why: why})
	}
}

func (a *application) responded(id int, in engine.Input, out *engine.Out) {
	r, pending := a.take(id, out)
	if pending && r.Session != 0 {
		a.advance(a.session(r.Session), r.Message, in, out)
	}
	if r.Op == 0 {
		return
	}
	var result any = Done{}
	switch e := in.Event.(type) {
	case RangeKeyResponse:
		result = clientv3.Value{Value: e.Value}
	case TxnResponse:
		if !e.Succeeded {
			result = Refused{errNotOwner}
		}
	}
	out.Return(r.Op, result)
}

// TCPOptions implements engine.Dialer.
func (a *application) TCPOptions(peer engine.NodeID) engine.TCPOptions {
	return a.tcpOptions(&a.Params, peer)
}
