package cassandra

import (
	"quorumlab/protocols/engine"
)

// This is Cassandra's variant of the φ accrual failure detector. It assumes exponentially distributed heartbeat intervals, so φ = silence /
// mean / ln 10. Instead of a window of 1,000 intervals it keeps their sum; once that is full, it subtracts the mean where Cassandra drops
// the oldest sample.

const (
	samples = 1000
	ln10    = 2_302_585 // in millionths
)

// primeWindow fills the arrival window as if the endpoint had been up for a long time.
func (e *endpoint) primeWindow(now engine.Time, interval engine.Duration) {
	e.Heard, e.Sum, e.Count = now, samples*interval, samples
}

// resetWindow restarts the arrival window with a conservatively long mean.
func (e *endpoint) resetWindow(now engine.Time, interval engine.Duration) {
	e.Heard, e.Sum, e.Count = now, 2*interval, 1
}

// recordHeartbeat adds the time since the last heartbeat to the window, unless it is an outlier.
func (e *endpoint) recordHeartbeat(now engine.Time, interval engine.Duration) {
	gap := engine.Duration(now - e.Heard)
	e.Heard = now
	if gap > 2*interval {
		return
	}
	if e.Count == samples {
		e.Sum, e.Count = e.Sum-e.Sum/samples, samples-1
	}
	e.Sum, e.Count = e.Sum+gap, e.Count+1
}

// convictAfter returns the silence after which the endpoint's φ reaches phi.
func (e *endpoint) convictAfter(phi int) engine.Duration {
	return e.Sum / engine.Duration(e.Count) * engine.Duration(phi) * ln10 / 1_000_000
}

// convict marks down the endpoints that have been silent for too long, and reports whether there were any. After a local pause it convicts
// none for 5 gossip rounds, because the silence may be its own fault.
func (n *node) convict(now engine.Time, out *engine.Out) (any bool) {
	still := engine.Time(5 * n.Params.Gossip)
	if now-n.checked > still {
		n.pausedAt = now
	}
	n.checked = now
	if n.pausedAt > 0 && now-n.pausedAt < still {
		return false
	}
	for i := range n.endpoints {
		e := &n.endpoints[i]
		if silent := engine.Duration(now - e.Heard); e.Up && e.Node != n.ID && silent > e.convictAfter(n.Params.Phi) {
			e.Up, e.Down, any = false, now, true
			out.Note("% marks % down: it has seen no new heartbeat for %.", n.ID, e.Node, silent)
			out.Chapter("% marks % down", n.ID, e.Node)
		}
	}
	return any
}
