package envoy

import "quorumlab/protocols/engine"

// Downstream returns the client's request for an upstream one, which may be a retry. It makes the proxy an [engine.Relay].
func (p *proxy) Downstream(request int) (from engine.NodeID, id int) {
	c := p.calls[request]
	return c.From, c.Call
}
