package rpc

import "quorumlab/protocols/engine"

// gRPC's connection backoff. Each wait is 1.6 times the last one, with 20% jitter.
const (
	reconnectFirst = engine.Second
	reconnectMax   = 120 * engine.Second

	minConnectTimeout = 20 * engine.Second
)

// A channel is a caller's gRPC connection to a service, from when it closes until the service responds again.
type channel struct {
	Backoff engine.Duration // before jitter; 0 until a connection has been refused
	Waiting bool            // TRANSIENT_FAILURE: attempts fail without being sent
}

// disconnected handles Closed. After a lost connection the next attempt reconnects at once. If that fails, the channel backs off.
func (c *caller) disconnected(service engine.NodeID, reason engine.CloseReason, out *engine.Out) {
	if c.Params.Transport != grpc || service.Letter() != 'n' {
		return
	}
	ch := c.channels[service]
	switch {
	case ch.Waiting:
	case !reason.ConnectFailed():
		ch = channel{}
	default:
		ch = channel{Backoff: min(max(ch.Backoff*8/5, reconnectFirst), reconnectMax), Waiting: true}
		out.Note("%'s connection to % %. Calls fail fast until it tries to reconnect in about %.", c.ID, service, reason.Text(),
			ch.Backoff/engine.Millisecond*engine.Millisecond)
		out.SetTimerIn(reconnect{service}, engine.Between(ch.Backoff-ch.Backoff/5, ch.Backoff+ch.Backoff/5))
	}
	if c.channels == nil {
		c.channels = map[engine.NodeID]channel{}
	}
	c.channels[service] = ch
}

// TCPOptions implements engine.Dialer. gRPC shares one connection among all calls. HTTP uses one for each attempt, until it times out.
func (c *caller) TCPOptions(peer engine.NodeID) engine.TCPOptions {
	switch {
	case c.Params.Transport == grpc:
		return engine.TCPOptions{ConnectTimeout: max(minConnectTimeout, c.channels[peer].Backoff)}
	case peer.Letter() == 'n':
		return engine.TCPOptions{Pooled: true, GiveUpAfter: c.Params.Deadline}
	}
	return engine.TCPOptions{Pooled: true}
}

// reconnect lets the next attempt try to connect.
func (c *caller) reconnect(service engine.NodeID) {
	if ch, closed := c.channels[service]; closed {
		c.channels[service] = channel{Backoff: ch.Backoff}
	}
}

// transmit sends an attempt, or makes it fail with UNAVAILABLE while the channel backs off.
func (c *caller) transmit(to engine.NodeID, r Request, out *engine.Out) (sent bool) {
	if c.Params.Transport == grpc && c.channels[to].Waiting {
		out.SetTimer(failFast{r.Call, r.Attempt}, 0)
		return false
	}
	out.Send(to, r)
	return true
}
