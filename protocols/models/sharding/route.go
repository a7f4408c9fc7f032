package sharding

import "quorumlab/protocols/engine"

// Hopped records that a request is sent to a shard. Hops counts the shards visited under the same map version.
type Hopped struct {
	Key  string
	Hops int
}

// send sends a request to a shard.
func send(to engine.NodeID, r Request, out *engine.Out) {
	r.Hops++
	out.Observe(Hopped{r.Key, r.Hops - r.Before})
	out.Send(to, r)
}

// follow resends the request to the redirect's target.
func (m *Redirect) follow(out *engine.Out) {
	r := m.Request
	r.Asking = m.Once
	if m.Version > r.Version {
		r.Version, r.Before = m.Version, r.Hops
	}
	send(m.To, r, out)
}

// maxHops bounds the shards that a request visits under one map version: one with a stale map, the source, the destination, and the last two
// again if the migration ends meanwhile.
const maxHops = 5

// redirectCheck checks that no request is caught in a redirect loop.
type redirectCheck struct{ Most int }

func (a *redirectCheck) Observe(at engine.NodeID, fact any) error {
	if h, is := fact.(Hopped); is && h.Hops > maxHops {
		return engine.Violated("a request for %s is in a redirect loop: %v has sent it to a shard %d times", engine.Plain(h.Key), at, h.Hops)
	}
	return nil
}
