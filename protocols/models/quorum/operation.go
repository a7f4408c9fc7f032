package quorum

import (
	"cmp"
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
)

// An operation is a put or get in flight.
type operation struct {
	Op        engine.OpID
	Put       bool
	Copy      Copy // the value to write; for a get, the newest value in the read quorum
	N, R, W   int  // the sizes when the operation started
	Writing   bool // in the write phase
	Extended  bool // fallback replicas have been contacted
	Asked     []engine.NodeID
	Responses []response // responses in this phase, sorted by replica
}

// A response is one replica's response. Copy is zero for a write acknowledgment.
type response struct {
	From engine.NodeID
	Copy Copy
}

// addResponse records a response, ignoring duplicates.
func (o *operation) addResponse(h response) {
	i, had := slices.BinarySearchFunc(o.Responses, h, func(a, b response) int { return cmp.Compare(a.From, b.From) })
	if !had {
		o.Responses = order.Insert(o.Responses, i, h)
	}
}

// newest returns the highest-versioned copy among the responses.
func (o *operation) newest() (newest Copy) {
	for _, h := range o.Responses {
		if h.Copy.Number.compare(newest.Number) > 0 {
			newest = h.Copy
		}
	}
	return newest
}

// quorumSize returns how many responses the current phase needs.
func (o *operation) quorumSize() int {
	if o.Writing {
		return o.W
	}
	return o.R
}

// startPhase contacts all home replicas, or only as many as are needed, skipping those that have already responded. It sets the timeout.
func (c *client) startPhase(out *engine.Out) {
	o := c.open
	left := slices.DeleteFunc(c.homes(), func(id engine.NodeID) bool {
		return slices.ContainsFunc(o.Responses, func(h response) bool { return h.From == id })
	})
	o.Asked = left
	if c.Params.Asks == enough {
		o.Asked = nil
		for need := o.quorumSize() - len(o.Responses); need > 0 && len(left) > 0; need-- {
			i := out.Choose(len(left))
			o.Asked = append(o.Asked, left[i])
			left = slices.Delete(left, i, i+1)
		}
	}
	c.send(o.Asked, out)
}

func (c *client) send(to []engine.NodeID, out *engine.Out) {
	if o := c.open; o.Writing {
		out.Broadcast(to, Write{c.request(), o.Copy})
	} else {
		out.Broadcast(to, Read{c.request()})
	}
	if c.Params.Patience > 0 {
		out.SetTimer(patience{}, c.Params.Patience)
	}
}

// homes returns the N home replicas.
func (c *client) homes() []engine.NodeID {
	replicas := c.Of('n')
	return replicas[:min(c.open.N, len(replicas))]
}

// fallbacks returns one fallback replica for each replica that has not responded, as far as there are any.
func (c *client) fallbacks() []engine.NodeID {
	replicas := c.Of('n')
	beyond := replicas[len(c.homes()):]
	return beyond[:min(len(beyond), max(0, len(c.open.Asked)-len(c.open.Responses)))]
}

// from lists the replicas that have responded.
func (o *operation) from() string {
	ids := make([]engine.NodeID, len(o.Responses))
	for i, h := range o.Responses {
		ids[i] = h.From
	}
	return names(ids)
}

// responseCount formats a number of responses for narration.
func responseCount(n int) string {
	if n == 1 {
		return "1 response"
	}
	return strconv.Itoa(n) + " responses"
}

// names formats node IDs as "n1, n2 and n3".
func names(ids []engine.NodeID) string {
	s := ""
	for i, id := range ids {
		switch {
		case i > 0 && i == len(ids)-1:
			s += " and "
		case i > 0:
			s += ", "
		}
		s += id.String()
	}
	return s
}
