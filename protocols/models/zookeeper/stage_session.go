package zookeeper

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/discovery"
)

// instance adds an instance's card: when a server last heard from it, and how much of its session is left.
func (s *ensembleScene) instance(n *instance) *engine.Card {
	c := s.Card(n.ID, "Instance", engine.ServerIcon, 1).NodeStatus()
	c.Facts().Chars = 10
	s.connection(c, n.ID, &n.handle)
	own := func(m engine.Moment) bool { return m.Peer == n.ID }
	heard := max(s.Past.Handled(ping{}).Last(own).At, s.Past.Handled(create{}).Last(own).At)
	if heard == 0 {
		c.Fact("last heard", "never")
	} else {
		c.Fact("last heard", "at %", engine.Duration(heard))
	}
	s.sessionMeter(c, n)
	return c
}

// connection names the server that a client is connected to.
func (s *ensembleScene) connection(c *engine.Card, id engine.NodeID, h *handle) {
	if h.connected && !s.Member(id).Down {
		c.Fact("server", "%", h.server)
	} else {
		c.Fact("server", "none").Mark = engine.Doubtful
	}
}

// sessionMeter shows the leader's countdown of an instance's session.
func (s *ensembleScene) sessionMeter(c *engine.Card, n *instance) {
	timeout := s.params.session()
	meter := c.Meter("session", 0, int(timeout/engine.Millisecond))
	left, counts := s.timeLeft(n.session)
	expiry := s.Past.Remembered(discovery.Noticed).Last(cause.About(n.ID))
	switch {
	case counts:
		meter.Value, meter.Text = min(meter.Max, int(left/engine.Millisecond)), engine.Sprint("% left", left)
		if left < timeout/2 {
			meter.Mark = engine.Doubtful
		}
	case s.newest.tree.session(n.session) && !s.hasLeader():
		meter.Value, meter.Text = meter.Max, "no leader"
	case expiry.Happened():
		meter.Text, meter.Mark = engine.Sprint("expired %", engine.Duration(expiry.At)), engine.Doubtful
	default:
		meter.Text = "none"
	}
}

func (s *ensembleScene) hasLeader() bool { return s.newest.established && !s.Member(s.newest.ID).Down }

// timeLeft returns the time until the leader expires a session. Nothing counts down without a leader.
func (s *ensembleScene) timeLeft(id Zxid) (left engine.Duration, counts bool) {
	for _, x := range s.newest.expiries {
		if x.Session == id && s.hasLeader() {
			return engine.Duration(x.At-s.newest.halfTicks) * s.params.Tick / 2, true
		}
	}
	return 0, false
}
