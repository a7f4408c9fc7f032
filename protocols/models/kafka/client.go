package kafka

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/backoff"
)

// A client is the state shared by producers and consumers, which can get metadata from any broker.
type client struct {
	engine.Config[Params]
	roster
	asks int // requests sent, used to rotate through the brokers
}

// sendToAnyBroker sends a request to the next broker in rotation.
func (c *client) sendToAnyBroker(what any, out *engine.Out) {
	brokers := c.Of('n')
	c.asks++
	out.Send(brokers[c.asks%len(brokers)], what)
}

// refreshMetadata arms the periodic refresh that discovers new partitions. If ask is set, it also requests metadata immediately.
func (c *client) refreshMetadata(ask bool, out *engine.Out) {
	if ask {
		out.Aside("% refreshes its metadata.", c.ID)
		c.sendToAnyBroker(Metadata{}, out)
	}
	if c.Params.MetadataMaxAge > 0 {
		out.SetTimer(freshen{}, c.Params.MetadataMaxAge)
	}
}

// bootstrap returns the partition leaders that a client starts with. Only at the start of the run does it already know them.
func (c *client) bootstrap(e engine.Start, out *engine.Out) []Leader {
	late := e.Restart || c.Joining
	c.refreshMetadata(late, out)
	leaders := make([]Leader, c.Params.Partitions)
	if !late {
		for i, p := range c.Params.topic(c.Of('n')) {
			leaders[i] = p.Leader
		}
	}
	return leaders
}

// retryBackoff has the defaults of retry.backoff.ms and retry.backoff.max.ms.
func retryBackoff() backoff.Rules {
	return backoff.Rules{Jitter: backoff.GRPC, First: 100 * engine.Millisecond, Cap: engine.Second}
}
