package voldemort

import "quorumlab/protocols/engine"

// A detector is the client's failure detector (ThresholdFailureDetector). It marks a server unavailable immediately if a connection fails,
// or after too many timeouts. Only a successful probe marks it available again.
type detector struct {
	servers  []engine.NodeID // all servers known to the client
	statuses []status
	checks   bool        // the recheck timer is set
	now      engine.Time // by the client's clock
}

type status struct {
	Of              engine.NodeID
	Connected, Down bool // connected; unavailable
	Since           engine.Time
	Good, Failed    int // requests since Since
}

// recheck is the timer for probing unavailable servers.
type recheck struct{}

func (d *detector) of(id engine.NodeID) *status {
	for i := range d.statuses {
		if d.statuses[i].Of == id {
			return &d.statuses[i]
		}
	}
	d.statuses = append(d.statuses, status{Of: id})
	return &d.statuses[len(d.statuses)-1]
}

func (d *detector) isDown(id engine.NodeID) bool {
	for i := range d.statuses {
		if d.statuses[i].Of == id {
			return d.statuses[i].Down
		}
	}
	return false
}

// counted returns a server's status, resetting its counters if the window has passed.
func (c *client) counted(id engine.NodeID) *status {
	s := c.of(id)
	if c.now >= s.Since+engine.Time(c.Params.ThresholdInterval) {
		s.Since, s.Good, s.Failed = c.now, 0, 0
	}
	return s
}

func (c *client) recordSuccess(id engine.NodeID) {
	s := c.counted(id)
	s.Connected = true
	s.Good++
}

func (d *detector) markUp(id engine.NodeID) bool {
	was := d.isDown(id)
	*d.of(id) = status{Of: id, Connected: true, Since: d.now}
	return was
}

// markDown marks a server unavailable and schedules a probe.
func (c *client) markDown(id engine.NodeID, out *engine.Out) {
	s := c.of(id)
	if !s.Down {
		out.Chapter("% marks % unavailable", c.ID, id)
	}
	s.Connected, s.Down = false, true
	if !c.checks {
		c.checks = true
		out.SetTimer(recheck{}, c.Params.RecoveryInterval)
	}
}

// recordTimeout counts a timed-out request, and marks the server unavailable at the threshold.
func (c *client) recordTimeout(id engine.NodeID, out *engine.Out) {
	s := c.counted(id)
	s.Failed++
	if s.Failed >= c.Params.Failures && 20*s.Failed > s.Good+s.Failed {
		out.Note("%'s failure detector marks % unavailable: too many requests have timed out.", c.ID, id)
		c.markDown(id, out)
	}
}

func (c *client) recheck(out *engine.Out) {
	c.checks = false
	for i := range c.statuses {
		if c.statuses[i].Down {
			out.Send(c.statuses[i].Of, Verify{})
			c.checks = true
		}
	}
	if c.checks {
		out.SetTimer(recheck{}, c.Params.RecoveryInterval)
	}
}
