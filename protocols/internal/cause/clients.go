package cause

import (
	"slices"

	"quorumlab/protocols/engine"
)

// Abandoned reports whether an operation is open only because its own client is not running, or has restarted since the call.
func Abandoned(s *engine.Snapshot, op engine.Op) bool {
	if op.Acknowledged() || op.Failed() {
		return false
	}
	return stopped(s.Member(op.Client)) || s.Past.Actions().From(s.Past.Called(op.ID)).First(func(m engine.Moment) bool {
		return m.Name == "restart" && m.Node == op.Client
	}).Happened()
}

// Unsent reports whether an operation is [Abandoned], and its client was already stopped at the call.
func Unsent(s *engine.Snapshot, op engine.Op) bool {
	return Abandoned(s, op) && Outage(s.Past.Actions().Before(s.Past.Called(op.ID)), op.Client).Happened()
}

func stopped(m engine.Member) bool { return m.Outside && (m.Down || m.Paused) }

// interrupted reports whether an operation has ended, and its own client was stopped for part of the time that it took.
func interrupted(s *engine.Snapshot, op engine.Op) bool {
	return s.Past.Actions().From(s.Past.Called(op.ID)).Before(s.Past.Returned(op.ID)).First(func(m engine.Moment) bool {
		return m.Node == op.Client && engine.Is("restart", "resume")(m) && s.Member(m.Node).Outside
	}).Happened()
}

// Clients is an [engine.Service] in which one client's outage counts although others are served, and a stopped client is no outage.
// The totals leave out the abandoned operations. The waits also leave out those that ended only after their client was back.
type Clients struct {
	engine.Service
	Stuck  engine.Op       // while Failing, the oldest operation that is overdue, or else the last that failed; otherwise an open one
	Waited engine.Duration // while Failing, how long Stuck has been open
}

// Service sums up the operations that match, as [engine.Snapshot.Service] does.
func Service(s *engine.Snapshot, window engine.Duration, match func(engine.Op) bool) Clients {
	var served []engine.NodeID    // the clients of which a later operation was acknowledged
	var recovered []engine.NodeID // those for which it began after the last change
	var overdue, skipped, open, failed engine.Op
	var anyInterrupted bool
	change := LastChange(s.Past)
	counts := func(op engine.Op) bool { return (match == nil || match(op)) && !Abandoned(s, op) }
	c := Clients{Service: s.Service(window, func(op engine.Op) bool { // newest first
		if !counts(op) {
			return false
		}
		anyInterrupted = anyInterrupted || interrupted(s, op)
		switch age := s.Since(s.Past.Called(op.ID)); {
		case op.Failed():
			recent := s.Since(s.Past.Returned(op.ID)) < window
			// A request can time out long after a repair, when its client is being served again.
			leftover := age >= window && s.Past.Called(op.ID).Event < change.Event && slices.Contains(recovered, op.Client)
			if failed.ID == 0 && recent && !leftover && !stopped(s.Member(op.Client)) {
				failed = op
			}
		case slices.Contains(served, op.Client):
			if !op.Acknowledged() && age >= window && age < 2*window {
				skipped = op
			}
		case op.Acknowledged():
			served = append(served, op.Client)
			if s.Past.Called(op.ID).Event > change.Event {
				recovered = append(recovered, op.Client)
			}
		case age >= window || s.Member(op.Client).Outside && isolated(s, op.Client):
			overdue = op
		default:
			open = op
		}
		return true
	})}
	if anyInterrupted {
		running := s.Service(window, func(op engine.Op) bool { return counts(op) && !interrupted(s, op) })
		c.Slowest, c.LongestWait = running.Slowest, running.LongestWait
	}
	c.Failing, c.Stuck = false, open
	for _, op := range [...]engine.Op{overdue, failed, skipped} {
		if op.ID != 0 {
			c.stuckAt(s, op)
			break
		}
	}
	return c
}

func (c *Clients) stuckAt(s *engine.Snapshot, op engine.Op) {
	c.Failing, c.Stuck = true, op
	if !op.Failed() {
		c.Waited = s.Since(s.Past.Called(op.ID))
	}
}

// Stall makes an open operation count as an outage if a fault has left the network [Quiet]. In a protocol without timeouts no further
// event may follow, so the operation would never become overdue.
func (c *Clients) Stall(s *engine.Snapshot) {
	if !c.Failing && c.Stuck.ID != 0 && LastFault(s.Past).Happened() && Quiet(s) {
		c.stuckAt(s, c.Stuck)
	}
}

// ExplainWait adds two steps for a Stuck operation that is still open: the call, and the present.
func (c *Clients) ExplainWait(a *engine.Answer) {
	client, called := c.Stuck.Client, a.Past.Called(c.Stuck.ID)
	a.Because(called, "", "% starts a request", client)
	a.Because(a.Past.Present(), engine.At(client), "% still has no response after %", client, a.Since(called))
}
