package chubby

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lease"
	"quorumlab/protocols/kit/lives"
)

// A session is the client library's view of its session (§2.8).
type session struct {
	no          int // session number; persisted
	state       state
	lease       lease.Holder
	keepAliveID int           // ID of the last KeepAlive sent
	lastAcked   int           // ID of the last KeepAlive that got a response
	master      engine.NodeID // the presumed master
	epoch       int           // that master's epoch
}

// A state is a session's state as its client sees it.
type state int

const (
	closed state = iota // no session; one is opened on first use
	opening
	live
	jeopardy // the local lease has expired, and the cell may have ended the session
	expired
)

const sessionKey = "session"

// Session timers.
type (
	grace  struct{} // the grace period has ended
	silent struct{} // a KeepAlive has timed out
)

func (c *client) start(e engine.Start, out *engine.Out) {
	c.no = lives.Resume(e, sessionKey, out) // the cell may remember sessions from a lost disk
	c.master = c.Of('n')[0]
}

// ended reports whether the client has no session and is not opening one.
func (c *client) ended() bool { return c.state == closed || c.state == expired }

// open starts a new session, which inherits nothing from the previous one.
func (c *client) open(out *engine.Out) {
	c.no++
	out.Persist(sessionKey, c.no)
	c.state, c.keepAliveID, c.lastAcked, c.call = opening, 0, 0, 0
	c.keepAlive(out)
}

// keepAlive sends a new KeepAlive. The local lease is timed from this moment.
func (c *client) keepAlive(out *engine.Out) {
	if c.state != live {
		c.lease.Drop(c.keepAliveID, out) // forget all requests but the last
	}
	c.keepAliveID++
	c.lease.Ask(c.keepAliveID, c.Params.terms(), out)
	c.sendKeepAlive(out)
}

func (c *client) sendKeepAlive(out *engine.Out) {
	out.Send(c.master, KeepAlive{c.no, c.keepAliveID, c.lastAcked, c.epoch})
	if !c.Params.Renew {
		return
	}
	wait := c.Params.Timeout
	if c.state == live {
		wait += c.Params.holdTime()
	}
	out.SetTimer(silent{}, wait)
}

// stepSession handles the messages and timers of the session.
func (c *client) stepSession(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case KeptAlive:
		c.onKeptAlive(in.From, e, out)
	case FailOver:
		c.failOver(in.From, e, out)
	case NotMaster:
		if e.Master != 0 && e.Master != c.master && !c.ended() {
			c.master = e.Master
			c.sendKeepAlive(out)
		}
	case Expired:
		if e.Session == c.no && !c.ended() {
			out.Note("% learns from the master that its session has expired.", c.ID)
			c.expire(out)
		}
	case silent:
		all := c.Of('n')
		c.master = all[(slices.Index(all, c.master)+1)%len(all)]
		c.keepAlive(out)
	case lease.Mine:
		if c.lease.RunOut(e) && c.state == live {
			c.enterJeopardy(out)
		}
	case grace:
		out.Note("% reaches no master during the % grace period, so it treats its session as expired.", c.ID, c.Params.Grace)
		c.expire(out)
	}
}

// onKeptAlive extends the lease and immediately sends the next KeepAlive, so the master always has one to respond to.
func (c *client) onKeptAlive(from engine.NodeID, k KeptAlive, out *engine.Out) {
	if k.Session != c.no || c.ended() {
		return
	}
	if k.Invalidate {
		c.invalidate()
	}
	c.lastAcked = max(c.lastAcked, k.N)
	granted := c.lease.Granted(k.N, out)
	if granted {
		c.master, c.epoch = from, max(c.epoch, k.Master)
	}
	if granted && c.state != live {
		if c.state == jeopardy {
			out.Note("% renews its lease within the grace period, so its session is safe again.", c.ID)
			out.CancelTimer(grace{})
		}
		c.state = live
		c.proceed(out)
	}
	if k.N == c.keepAliveID && c.Params.Renew {
		c.keepAlive(out)
	}
}

// failOver switches to a new master. The cache is flushed because invalidations may have been missed (§2.9).
func (c *client) failOver(from engine.NodeID, f FailOver, out *engine.Out) {
	if f.Master <= c.epoch || c.ended() {
		return
	}
	out.Note("% learns of the failover to % in epoch % and flushes its cache.", c.ID, from, f.Master)
	c.master, c.epoch = from, f.Master
	c.invalidate()
	c.keepAlive(out)
}

// enterJeopardy starts the grace period. The client can't tell whether its session has ended or the cell has no master.
func (c *client) enterJeopardy(out *engine.Out) {
	c.state = jeopardy
	remember(memoJeopardy, c.ID, "", c.no, out)
	if !c.task.Sent { // otherwise the turning point is what becomes of that write
		out.Chapter("% is in jeopardy", c.ID)
	}
	if c.Params.IgnoresJeopardy {
		out.Note("%'s local lease expires. Its session is in jeopardy, but it keeps using its cache.", c.ID)
	} else {
		out.Note("%'s local lease expires. Its session is in jeopardy, so it flushes its cache and blocks further calls.", c.ID)
		c.invalidate()
	}
	out.SetTimer(grace{}, c.Params.Grace)
	if c.Params.Renew {
		c.keepAlive(out)
	}
}

// expire abandons the session and its locks.
func (c *client) expire(out *engine.Out) {
	remember(memoExpired, c.ID, "", c.no, out)
	c.state, c.locks = expired, nil
	c.lease.GiveUp(out)
	c.invalidate()
	out.CancelTimer(grace{})
	out.CancelTimer(silent{})
	if c.task.Op != 0 {
		c.finish(SessionExpired{}, out)
	}
}
