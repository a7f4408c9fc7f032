package hystrix

import "quorumlab/protocols/engine"

// Downstream returns the client's request for a command. It makes the caller an [engine.Relay].
func (c *caller) Downstream(request int) (from engine.NodeID, id int) {
	x := c.commands[request]
	return x.From, x.Call
}
