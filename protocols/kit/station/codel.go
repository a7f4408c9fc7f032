package station

import "quorumlab/protocols/engine"

// A codel holds the state variables of RFC 8289, section 5, with the RFC's names.
type codel struct {
	Above      bool        // FirstAbove is valid
	FirstAbove engine.Time // when the delay will have been above the target for a full interval
	DropNext   engine.Time
	Count      int // drops since entering the dropping state
	LastCount  int
	Dropping   bool
}

func (r Rules) target() engine.Duration {
	if r.Target > 0 {
		return r.Target
	}
	return 5 * engine.Millisecond
}

func (r Rules) interval() engine.Duration {
	if r.Interval > 0 {
		return min(r.Interval, engine.Hour)
	}
	return 100 * engine.Millisecond
}

// drop removes the jobs that CoDel drops from the head of the queue. It never removes the last job, just as the RFC does not drop from a
// queue that holds less than one packet.
func (s *Station[J]) drop(r Rules, now engine.Time) (dropped []J) {
	c := &s.codel
	okToDrop := s.okToDrop(r, now)
	if !c.Dropping {
		if !okToDrop {
			return nil
		}
		dropped = append(dropped, s.take(0))
		s.okToDrop(r, now)
		c.Dropping = true
		// If the previous dropping state was recent, resume at the drop rate that it reached.
		since := c.Count - c.LastCount
		c.Count = 1
		if since > 1 && now-c.DropNext < engine.Time(16*r.interval()) {
			c.Count = since
		}
		c.DropNext, c.LastCount = now+c.dropInterval(r), c.Count
		return dropped
	}
	for c.Dropping = okToDrop; c.Dropping && now >= c.DropNext; {
		dropped = append(dropped, s.take(0))
		if c.Dropping = s.okToDrop(r, now); c.Dropping {
			c.Count++
			c.DropNext += c.dropInterval(r)
		}
	}
	return dropped
}

// okToDrop reports whether queueing delay has stayed at or above the target for a full interval.
func (s *Station[J]) okToDrop(r Rules, now engine.Time) bool {
	c := &s.codel
	if len(s.queue) <= 1 || now-s.queue[0].Since < engine.Time(r.target()) {
		c.Above = false
		return false
	}
	if !c.Above {
		c.Above, c.FirstAbove = true, now+engine.Time(r.interval())
		return false
	}
	return now >= c.FirstAbove
}

// dropInterval returns the time until the next drop: interval ÷ √count.
func (c *codel) dropInterval(r Rules) engine.Time {
	d := uint64(r.interval())
	return engine.Time(isqrt(d * d / uint64(c.Count)))
}

// isqrt returns √x rounded down, using Newton's method from above.
func isqrt(x uint64) uint64 {
	at := x/2 + 1
	for {
		next := (at + x/at) / 2
		if next >= at {
			return at
		}
		at = next
	}
}
