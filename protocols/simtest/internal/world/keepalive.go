package world

import (
	"cmp"
	"slices"
	"syscall"

	"quorumlab/protocols/engine"
)

// The defaults of net.Dialer and net.Listen, which both enable keepalives.
const (
	keepaliveIdle     = engine.Time(15 * engine.Second)
	keepaliveInterval = engine.Time(15 * engine.Second)
	keepaliveCount    = 9
)

// keepaliveTick is how often connections are examined. One timer for all costs less than one for each.
const keepaliveTick = engine.Time(engine.Second)

// heard restarts the keepalive timer.
func (c *conn) heard() { c.probeAt, c.probes = c.w.now()+keepaliveIdle, 0 }

// keepAlive probes the connections that have been idle for long enough, and schedules its next call.
func (w *World) keepAlive() {
	next := w.now() + keepaliveIdle
	for _, c := range w.openConns() {
		if c.isIdle() && c.probeAt <= w.now() {
			c.probe()
		}
		next = min(next, c.probeAt)
	}
	w.flush()
	w.schedule(max(next, w.now()+keepaliveTick), w.keepAlive)
}

// probeHalfOpen sends a keepalive now on each connection whose peer has crashed silently.
func (w *World) probeHalfOpen() {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, c := range w.openConns() {
		if c.isIdle() && c.peer.err != nil && c.peer.process.crashed() {
			c.enqueue(&segment{kind: keepalive})
		}
	}
}

func (w *World) openConns() (all []*conn) {
	for _, h := range w.hosts {
		if h.process != nil {
			all = append(all, h.process.conns...)
		}
	}
	return slices.DeleteFunc(all, func(c *conn) bool { return !c.established || c.closed || c.eof })
}

// isIdle reports whether keepalives apply. While data is unacknowledged, retransmissions find a dead peer instead.
func (c *conn) isIdle() bool { return c.inFlight == 0 }

// probe records only a keepalive that ends the connection. The others would fill the recording, and change nothing.
func (c *conn) probe() {
	switch {
	case c.probes == keepaliveCount:
		c.fail(syscall.ETIMEDOUT)
	case c.peerHost.silent || !c.crosses(c.host, c.peerHost) || !c.crosses(c.peerHost, c.host):
		c.probes++
		c.probeAt += keepaliveInterval
	case c.peer.err != nil:
		c.enqueue(&segment{kind: keepalive})
	default:
		c.heard()
	}
}

// crosses draws whether a probe, or its response, gets across a link.
func (c *conn) crosses(from, to *host) bool {
	n := &c.w.network
	l := n.link(from, to)
	return !l.cut && !c.random.PerMillion(int(*cmp.Or(l.loss, &n.loss)))
}
