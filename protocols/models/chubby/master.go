package chubby

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lease"
)

// master is the in-memory state of a replica while it is the master. It is not carried over in a failover (§2.9).
type master struct {
	isMaster bool
	epoch    int // unique to this master
	leases   lease.Grantor
	unacked  []engine.NodeID // clients that have not acknowledged the failover
	held     []kept          // KeepAlives whose response is being held back
	caching  []cacher        // clients that may have the file cached
	writes   []entry         // file writes blocked until those caches are invalidated
	writing  int             // file writes proposed but not yet applied
}

// A cacher is a client that may have the file cached.
type cacher struct {
	Client        engine.NodeID
	InvalidatedAt int // the KeepAlive whose response carried the invalidation, or 0
}

// Master timers.
type (
	delayed struct{ Lock string } // the lock-delay has elapsed
	kept    struct {              // a held KeepAlive is due for its response
		Client  engine.NodeID
		Session int `id:"true"`
		N       int
	}
)

// becomeMaster starts an epoch. The previous master may have just extended any lease, so every session gets a full new one.
func (n *replica) becomeMaster(epoch int, out *engine.Out) {
	n.master = master{isMaster: true, epoch: epoch}
	remember(memoElected, n.ID, "", epoch, out)
	var ends []entry
	for _, s := range n.cell.Sessions {
		switch {
		case !s.Live:
		case n.Params.ForgetsLeases:
			ends = append(ends, entry{Do: endSession, By: s.Client, Session: s.No, N: s.Renewed})
		default:
			n.unacked = append(n.unacked, s.Client)
			n.leases.Grant(s.Client, n.Params.terms(), out)
		}
	}
	for _, k := range n.cell.Locks.Locks {
		if k.Closed {
			out.SetTimer(delayed{k.Name}, k.Delay)
		}
	}
	if n.raft != nil || epoch > 1 {
		out.Note("% becomes the master in epoch %.", n.ID, epoch)
		out.Chapter("% becomes master", n.ID)
	}
	if len(n.unacked) > 0 {
		out.Note("% can't tell when the existing leases expire, so it gives every session a full new lease.", n.ID)
	}
	for i := range ends {
		n.propose(&ends[i], out)
	}
}

// keepAlive handles a KeepAlive, or redirects the client if this replica is not the master.
func (n *replica) keepAlive(from engine.NodeID, k KeepAlive, out *engine.Out) {
	switch {
	case !n.isMaster:
		n.redirect(from, out)
	case k.Master != n.epoch && n.cell.isLive(from, k.Session):
		out.Send(from, FailOver{n.epoch})
	default:
		if i := n.cacher(from); i >= 0 && n.caching[i].InvalidatedAt > 0 && k.Heard >= n.caching[i].InvalidatedAt {
			n.dropCacher(from, out)
		}
		n.propose(&entry{Do: keepAlive, By: from, Session: k.Session, N: k.N, Now: k.Heard != k.N-1}, out)
	}
}

func (n *replica) redirect(from engine.NodeID, out *engine.Out) {
	m := NotMaster{n.leaderHint}
	if m.Master == n.ID {
		m.Master = 0
	}
	out.Aside("% is not the master, so it rejects the request.", n.ID)
	out.Send(from, m)
}

// extend renews a session's lease. The response is held for part of the lease, unless the client needs it now.
func (n *replica) extend(e *entry, opened bool, out *engine.Out) {
	if !n.cell.isLive(e.By, e.Session) {
		out.Send(e.By, Expired{e.Session})
		return
	}
	n.leases.Grant(e.By, n.Params.terms(), out)
	now := e.Now || opened || !n.Params.Renew || len(n.writes) > 0 && n.cacher(e.By) >= 0
	if opened {
		out.Note("% opens a session for %.", n.ID, e.By)
		n.dropCacher(e.By, out)
	}
	now = n.ackFailover(e.By) || now
	k := kept{e.By, e.Session, e.N}
	if now {
		n.answerKeepAlive(k, out)
		return
	}
	n.held = append(slices.Clip(n.held), k)
	out.SetTimer(k, n.Params.holdTime())
}

// ackFailover stops waiting for a client that has acknowledged the failover or lost its session. It reports whether the master was waiting for
// it.
func (n *replica) ackFailover(client engine.NodeID) bool {
	i := slices.Index(n.unacked, client)
	if i >= 0 {
		n.unacked = slices.Delete(slices.Clone(n.unacked), i, i+1)
	}
	return i >= 0
}

// answerKeepAlive responds to a KeepAlive, with an invalidation if a write is blocked on the client's cache.
func (n *replica) answerKeepAlive(k kept, out *engine.Out) {
	n.held = slices.DeleteFunc(slices.Clone(n.held), func(h kept) bool { return h == k })
	if !n.isMaster || !n.cell.isLive(k.Client, k.Session) {
		return
	}
	m := KeptAlive{Session: k.Session, N: k.N, Master: n.epoch}
	if i := n.cacher(k.Client); i >= 0 && len(n.writes) > 0 {
		n.caching = slices.Clone(n.caching)
		n.caching[i].InvalidatedAt, m.Invalidate = k.N, true
	}
	out.Send(k.Client, m)
}

// onLeaseExpiry ends the session of a client that sent no KeepAlive for a full lease.
func (n *replica) onLeaseExpiry(o lease.Over, out *engine.Out) {
	n.leases.End(o)
	s := n.cell.session(o.Holder)
	if !n.isMaster || s == nil || !s.Live {
		return
	}
	out.Note("% receives no KeepAlive from % before its lease expires, so it ends the session.", n.ID, o.Holder)
	out.Chapter("%'s session expires", o.Holder)
	n.propose(&entry{Do: endSession, By: o.Holder, Session: s.No, N: s.Renewed, Waited: true}, out)
}

// onCall proposes a call to the log. Client calls are served only after every session has acknowledged the failover.
func (n *replica) onCall(from engine.NodeID, c Call, out *engine.Out) {
	e := entry{Do: c.Do, By: from, Session: c.Session, N: c.N, Lock: c.Lock, Generation: c.Generation, Value: c.Value}
	switch {
	case !n.isMaster:
		n.redirect(from, out)
	case c.Do == checkSequencer:
		n.propose(&e, out)
	case c.Master != n.epoch:
		out.Send(from, FailOver{n.epoch})
	case len(n.unacked) > 0:
		out.Aside("% ignores the call until every session has acknowledged the failover or expired.", n.ID)
	case c.Do == setContents:
		n.write(&e, out)
	default:
		if c.Do == acquire || c.Do == tryAcquire {
			e.Delay = n.Params.LockDelay
		}
		n.propose(&e, out)
	}
}

// write updates the file once no client has it cached. Invalidations are piggybacked on KeepAlive responses (§2.7).
func (n *replica) write(e *entry, out *engine.Out) {
	n.dropCacher(e.By, out)
	if len(n.caching) == 0 {
		n.proposeWrite(e, out)
		return
	}
	if slices.ContainsFunc(n.writes, func(w entry) bool { return w.By == e.By && w.Session == e.Session && w.N == e.N }) {
		return
	}
	n.writes = append(slices.Clip(n.writes), *e)
	out.Note("% blocks the write until every cached copy of the file is invalidated. It is waiting for %.", n.ID, string(engine.AppendIDs(nil, n.cachers(), ' ')))
	for _, k := range n.held {
		if n.cacher(k.Client) >= 0 {
			out.CancelTimer(k)
			n.answerKeepAlive(k, out)
		}
	}
}

// allowCaching reports whether a reader may cache the file, and if so records it as a cacher.
func (n *replica) allowCaching(client engine.NodeID) bool {
	if len(n.writes) > 0 || n.writing > 0 {
		return false
	}
	if n.cacher(client) < 0 {
		n.caching = append(slices.Clip(n.caching), cacher{Client: client})
	}
	return true
}

// dropCacher records that a client has no cached copy. Dropping the last cacher unblocks the writes.
func (n *replica) dropCacher(client engine.NodeID, out *engine.Out) {
	n.caching = slices.DeleteFunc(slices.Clone(n.caching), func(c cacher) bool { return c.Client == client })
	if len(n.caching) > 0 {
		return
	}
	writes := n.writes
	n.writes = nil
	for i := range writes {
		n.proposeWrite(&writes[i], out)
	}
}

// proposeWrite proposes a file write. The file is uncacheable until the write is applied.
func (n *replica) proposeWrite(e *entry, out *engine.Out) {
	n.writing++
	n.propose(e, out)
}

func (n *replica) cacher(client engine.NodeID) int {
	return slices.IndexFunc(n.caching, func(c cacher) bool { return c.Client == client })
}

func (n *replica) cachers() (all []engine.NodeID) {
	for _, c := range n.caching {
		all = append(all, c.Client)
	}
	return all
}
