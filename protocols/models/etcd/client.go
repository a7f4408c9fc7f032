package etcd

import (
	"cmp"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/fleet"
)

// Timers of a connection.
type (
	ping struct{} // sends a keepalive ping
	lost struct{} // the dial or keepalive timeout
	// reconnect ends the backoff after a failed connection.
	reconnect struct{}
	// timeout is the timeout of a request.
	timeout struct {
		Request int `arg:"true" id:"true"`
	}
)

// retryWait is how long a client waits before it reconnects or resends a lease keepalive (retryConnWait).
const retryWait = 500 * engine.Millisecond

// A client is connected to one server at a time. It keeps the old server until a new connection is established.
type client struct {
	server   engine.NodeID
	since    engine.Time   // when the server's process started
	heard    int           // watch responses received on this connection
	dialing  engine.NodeID // the server that it is connecting to, or 0
	backoff  bool          // the reconnect timer is running
	request  int           // ID of the last write or watch request
	inFlight bool          // that request is pending
}

// connect dials the next server. Each client starts with a different one.
func (c *client) connect(b *engine.Birth, p *Params, out *engine.Out) {
	servers := b.Of(fleet.Server)
	last := cmp.Or(c.dialing, c.server)
	at := (b.ID.Index() - 1) % len(servers)
	for i, id := range servers {
		if id == last {
			at = (i + 1) % len(servers)
		}
	}
	c.dialing, c.backoff = servers[at], false
	c.server = cmp.Or(c.server, c.dialing)
	out.CancelTimer(reconnect{})
	out.CancelTimer(ping{})
	out.Send(c.dialing, Ping{})
	out.SetTimer(lost{}, p.DialTimeout)
}

// step handles connection events. reconnected reports a new connection, on which the client must restart its requests and streams.
func (c *client) step(b *engine.Birth, p *Params, in engine.Input, out *engine.Out) (done, reconnected bool) {
	switch e := in.Event.(type) {
	case Pong:
		return true, c.handlePong(in.From, e, p, out)
	case ping:
		out.Send(c.server, Ping{})
		if p.KeepaliveTime > 0 {
			out.SetTimer(ping{}, p.pingInterval())
		}
		out.Stays()
	case lost, reconnect:
		c.connect(b, p, out)
	case NoLeader:
		if in.From == c.server && c.dialing == 0 {
			c.backOff(out)
		}
	case engine.Closed:
		if in.From == cmp.Or(c.dialing, c.server) {
			c.backOff(out)
		}
	default:
		if in.From == c.server && c.dialing == 0 {
			c.extend(p, out)
		}
		return false, false
	}
	return true, false
}

// backOff schedules the next connection attempt. Further failures don't postpone it.
func (c *client) backOff(out *engine.Out) {
	if !c.backoff {
		c.backoff = true
		out.CancelTimer(lost{})
		out.SetTimer(reconnect{}, retryWait)
	}
}

// extend restarts the keepalive deadline. As in gRPC, any data from the server counts.
func (c *client) extend(p *Params, out *engine.Out) {
	if p.KeepaliveTime > 0 && !c.backoff {
		out.SetTimer(lost{}, p.pingInterval()+p.KeepaliveTimeout)
	}
}

// handlePong handles a ping response. If the server has restarted or a watch response is missing, the response is from another
// connection, so the client reconnects.
func (c *client) handlePong(server engine.NodeID, e Pong, p *Params, out *engine.Out) (reconnected bool) {
	switch {
	case server == c.dialing:
		c.server, c.since, c.heard, c.dialing = server, e.Since, 0, 0
		reconnected = true
	case server != c.server || c.dialing != 0:
		return false
	case e.Since != c.since || e.Sent > c.heard:
		c.backOff(out)
		return false
	default:
		out.Stays()
	}
	out.CancelTimer(lost{})
	if p.KeepaliveTime > 0 {
		out.SetTimer(ping{}, p.pingInterval())
	}
	c.extend(p, out)
	return reconnected
}

// startRequest abandons any pending request, and returns a new request ID with its timeout running.
func (c *client) startRequest(p *Params, out *engine.Out) int {
	c.giveUp(out)
	c.request++
	c.inFlight = true
	out.SetTimer(timeout{c.request}, p.CommandTimeout)
	return c.request
}

// answered reports whether a response belongs to the pending request, and if so completes it.
func (c *client) answered(request int, out *engine.Out) bool {
	if !c.inFlight || request != c.request {
		return false
	}
	c.giveUp(out)
	return true
}

func (c *client) giveUp(out *engine.Out) {
	if c.inFlight {
		out.CancelTimer(timeout{c.request})
		c.inFlight = false
	}
}
