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
	client := s.Member(op.Client)
	return client.Outside && (client.Down || client.Paused) || s.Past.Actions().From(s.Past.Called(op.ID)).First(func(m engine.Moment) bool {
		return m.Name == "restart" && m.Node == op.Client
	}).Happened()
}

// Clients is an [engine.Service] without the abandoned operations, and in which one client's outage counts although others are served.
type Clients struct {
	engine.Service
	Stuck  engine.Op       // while Failing, the oldest operation that is overdue, or else the last that failed; otherwise an open one
	Waited engine.Duration // how long Stuck has been open
	Fault  engine.Moment   // the cause of that outage
}

// Service sums up the operations that match, as [engine.Snapshot.Service] does.
func Service(s *engine.Snapshot, window engine.Duration, match func(engine.Op) bool) Clients {
	var served []engine.NodeID // the clients of which a later operation was acknowledged
	var overdue, open, failed engine.Op
	c := Clients{Service: s.Service(window, func(op engine.Op) bool { // newest first
		if match != nil && !match(op) || Abandoned(s, op) {
			return false
		}
		switch {
		case op.Failed():
			if failed.ID == 0 {
				failed = op
			}
		case slices.Contains(served, op.Client):
		case op.Acknowledged():
			served = append(served, op.Client)
		case s.Since(s.Past.Called(op.ID)) >= window || s.Impaired && isolated(s, op.Client):
			overdue = op
		default:
			open = op
		}
		return true
	})}
	switch {
	case overdue.ID != 0:
		c.stuckAt(s, overdue)
	case c.Failing && failed.ID != 0:
		c.stuckAt(s, failed)
	default:
		c.Stuck = open
	}
	return c
}

func isolated(s *engine.Snapshot, id engine.NodeID) bool {
	m := linkFault(s.Past.Actions(), id)
	return m.Name == "isolate" && m.Node == id && s.Member(id).Outside
}

func (c *Clients) stuckAt(s *engine.Snapshot, op engine.Op) {
	c.Failing, c.Stuck, c.Fault = true, op, OfFailure(s, op)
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

// ExplainWait adds three steps for a Stuck operation that is still open: the fault, the call, and the present.
func (c *Clients) ExplainWait(a *engine.Answer) {
	client := c.Stuck.Client
	a.BecauseOf(c.Fault)
	a.Because(a.Past.Called(c.Stuck.ID), "", "% starts a request", client)
	a.Because(a.Past.Present(), engine.At(client), "% still has no response", client)
}

// Quiet reports whether no message can arrive until a fault is repaired.
func Quiet(s *engine.Snapshot) bool {
	return !slices.ContainsFunc(s.Running.InFlight(), func(e engine.Envelope) bool {
		return Runs(s, e.To) && !Cut(s.Past.Actions(), e.From, e.To).Happened()
	})
}

// Runs reports whether a node exists, and is neither down nor paused.
func Runs(s *engine.Snapshot, id engine.NodeID) bool {
	m := s.Member(id)
	return m.ID != 0 && !m.Down && !m.Paused
}
