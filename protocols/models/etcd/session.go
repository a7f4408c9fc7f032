package etcd

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/clientv3"
)

// Why a command fails. All but the last are clientv3's words.
const (
	errLocked   = "locked by another session"
	errExpired  = "session is expired"
	errReleased = "lock has already been released"
	errCanceled = "context canceled"
	errNotOwner = "the token's lock is no longer held"
)

// Timers of a session.
type (
	renewSession struct {
		Session int `arg:"true" id:"true"`
	}
	// sessionDeadline fires when no keepalive has been acknowledged for a full TTL.
	sessionDeadline struct {
		Session int `arg:"true" id:"true"`
	}
)

// A claim says who wants which lock. A lock belongs to a handler, and a leadership to the whole process.
type claim struct {
	Name     string
	Election bool
	Handler  int
}

// A session is a lease with one key, which holds or awaits a lock. The key with the lowest create revision holds it.
type session struct {
	claim
	ID      int
	Try     bool
	Waiting []engine.OpID

	Lease    int
	Until    engine.Time // when the lease expires, on the client's clock
	Revision int         // the create revision of its key
	Acquired int         // the store's revision when no older key was left; 0 until then
	Expired  bool        // it has ended while it held the lock
}

func (s *session) prefix() string { return s.Name + "/" }
func (s *session) key() string    { return s.prefix() + strconv.FormatInt(int64(s.Lease), 16) }

// holds reports whether the program acts as the holder. Nothing interrupts a handler whose session has expired.
func (s *session) holds() bool { return s.Acquired != 0 && !(s.Expired && s.Election) }

func (a *application) find(match func(s *session) bool) *session {
	for i := range a.sessions {
		if match(&a.sessions[i]) {
			return &a.sessions[i]
		}
	}
	return nil
}

func (a *application) session(id int) *session {
	return a.find(func(s *session) bool { return s.ID == id })
}

// acquire starts a session for a claim, unless it has one.
func (a *application) acquire(c claim, try bool, op engine.OpID, out *engine.Out) {
	if !isUsable(c.Name, op, out) {
		return
	}
	switch s := a.find(func(s *session) bool { return s.claim == c }); {
	case s == nil:
	case s.Expired:
		a.close(s, 0, "", out)
	case s.Acquired != 0:
		out.Return(op, clientv3.Acquired{Token: s.Revision})
		return
	case try:
		out.Return(op, Refused{errLocked})
		return
	default:
		s.Waiting = append(s.Waiting, op)
		return
	}
	id := a.nextID()
	a.sessions = append(a.sessions, session{claim: c, ID: id, Try: try, Waiting: []engine.OpID{op}})
	a.call(rpc{Session: id, Message: LeaseGrant{a.Params.TTL, id}}, out)
}

// advance takes the next step toward the lock, after the response to a request.
func (a *application) advance(s *session, request any, in engine.Input, out *engine.Out) {
	send := func(m any) { a.call(rpc{Session: s.ID, Message: m}, out) }
	readPredecessor := func() { send(RangeKey{Key: s.prefix(), Before: s.Revision, Request: a.nextID()}) }
	switch e := in.Event.(type) {
	case LeaseGrantResponse:
		s.Lease = e.Lease
		s.restartTTL(in.Now, e.TTL, out)
		send(Txn{If: s.key(), Key: s.key(), Lease: s.Lease, Prefix: s.prefix(), Request: a.nextID()})
	case TxnResponse:
		switch s.Revision = e.Revision; {
		case !e.Succeeded:
			a.close(s, 0, errExpired, out)
		case e.Oldest == s.Revision:
			a.acquired(s, e.Revision, out)
		case s.Try:
			a.close(s, 0, errLocked, out)
		default:
			readPredecessor()
		}
	case KeyDeleted:
		readPredecessor()
	case RangeKeyResponse:
		switch own := request.(RangeKey).Before == 0; {
		case own && e.Key == "":
			a.close(s, 0, errExpired, out)
		case !own && e.Key != "":
			send(WatchDelete{e.Key, e.Revision, a.nextID()})
		case own || s.Election: // unlike Lock, Campaign does not check that its key still exists
			a.acquired(s, e.Revision, out)
		default:
			send(RangeKey{Key: s.key(), Request: a.nextID()})
		}
	}
}

func (a *application) acquired(s *session, revision int, out *engine.Out) {
	if s.Election {
		out.Note("% wins the election %, with token %.", a.ID, engine.Plain(s.Name), s.Revision)
	} else {
		out.Note("% acquires the lock %, with token %.", a.ID, engine.Plain(s.Name), s.Revision)
	}
	s.Acquired = revision
	s.answer(clientv3.Acquired{Token: s.Revision}, out)
}

func (s *session) answer(result any, out *engine.Out) {
	for _, op := range s.Waiting {
		out.Return(op, result)
	}
	s.Waiting = nil
}

func (a *application) release(c claim, op engine.OpID, out *engine.Out) {
	switch s := a.find(func(s *session) bool { return s.claim == c }); {
	case s != nil:
		a.close(s, op, errCanceled, out)
	case c.Election:
		out.Return(op, Done{})
	default:
		out.Return(op, Refused{errReleased})
	}
}

// cancel ends a command's wait. The session leaves the queue if no other command waits for it.
func (a *application) cancel(op engine.OpID, out *engine.Out) {
	switch s := a.find(func(s *session) bool { return slices.Contains(s.Waiting, op) }); {
	case s == nil:
	case len(s.Waiting) == 1:
		a.close(s, 0, errCanceled, out)
	default:
		s.Waiting = slices.DeleteFunc(s.Waiting, func(other engine.OpID) bool { return other == op })
		out.Return(op, Refused{errCanceled})
	}
}

// close fails a session's waiting commands and revokes its lease, which deletes its key. op, if any, waits for that. If the revocation
// is lost, the lease expires.
func (a *application) close(s *session, op engine.OpID, why string, out *engine.Out) {
	id, lease := s.ID, s.Lease
	s.answer(Refused{why}, out)
	s.stopKeepAlives(out)
	a.sessions = slices.DeleteFunc(a.sessions, func(other session) bool { return other.ID == id })
	if i := slices.IndexFunc(a.rpcs, func(r rpc) bool { return r.Session == id }); i >= 0 {
		a.take(a.rpcs[i].ID, out)
	}
	if lease != 0 {
		a.call(rpc{Op: op, Message: LeaseRevoke{lease, a.nextID()}}, out)
	} else if op != 0 {
		out.Return(op, Done{})
	}
}

// expire ends a session whose lease is gone, or may be. A holder's is kept until it is released.
func (a *application) expire(s *session, out *engine.Out) {
	if s.Acquired == 0 {
		a.close(s, 0, errExpired, out)
		return
	}
	out.Note("%'s session for % has expired.", a.ID, engine.Plain(s.Name))
	s.Expired = true
	s.stopKeepAlives(out)
}

func (s *session) restartTTL(now engine.Time, ttl engine.Duration, out *engine.Out) {
	s.Until = now + engine.Time(ttl)
	out.SetTimer(renewSession{s.ID}, ttl/3)
	out.SetTimer(sessionDeadline{s.ID}, ttl)
}

func (s *session) stopKeepAlives(out *engine.Out) {
	out.CancelTimer(renewSession{s.ID})
	out.CancelTimer(sessionDeadline{s.ID})
}

func (a *application) sendKeepAlive(s *session, out *engine.Out) {
	if a.connected() {
		out.Send(a.server, LeaseKeepAlive{s.Lease})
	}
	out.SetTimer(renewSession{s.ID}, retryWait)
}

func (a *application) keptAlive(e LeaseKeepAliveResponse, now engine.Time, out *engine.Out) {
	switch s := a.find(func(s *session) bool { return s.Lease == e.Lease && !s.Expired }); {
	case s == nil:
	case e.TTL == 0:
		a.expire(s, out)
	default:
		s.restartTTL(now, e.TTL, out)
		for _, r := range a.rpcs { // TCP would report a stream that has broken silently
			if _, watches := r.Message.(WatchDelete); watches && r.Session == s.ID && a.connected() {
				out.Send(a.server, r.Message)
			}
		}
	}
}
