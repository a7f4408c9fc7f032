package eureka

import (
	"slices"

	"quorumlab/protocols/engine"
)

// A client tries servers in turn until one responds, and then sticks with it. It models RetryableEurekaHttpClient.
type client struct {
	server     engine.NodeID // the last server that responded, or 0
	quarantine []engine.NodeID

	request  int // ID of the last attempt
	action   Action
	inFlight bool // a request is pending
	tried    int
	target   engine.NodeID   // the server of the current attempt
	rest     []engine.NodeID // the remaining candidates
	listed   bool            // rest has been computed for this request
}

// order returns the order in which a client tries servers. Each client starts with a different one.
func order(id engine.NodeID, servers []engine.NodeID) []engine.NodeID {
	first := (id.Index() - 1) % len(servers)
	return slices.Concat(servers[first:], servers[:first])
}

// ask starts a request, abandoning any that is in flight.
func (c *client) ask(b *engine.Birth, action Action, out *engine.Out) {
	c.action, c.inFlight, c.tried, c.rest, c.listed = action, true, 0, nil, false
	c.try(b, out)
}

// try makes the next attempt, and reports false if attempts or servers have run out.
func (c *client) try(b *engine.Birth, out *engine.Out) bool {
	if c.tried == tries {
		c.inFlight = false
		return false
	}
	c.tried++
	if c.target = c.server; c.target == 0 {
		if !c.listed {
			c.rest, c.listed = c.candidates(order(b.ID, b.Of('n'))), true
		}
		if len(c.rest) == 0 {
			c.inFlight = false
			return false
		}
		c.target, c.rest = c.rest[0], c.rest[1:]
	}
	c.request++
	out.SetTimer(timeout{c.request}, connectTimeout)
	switch c.action {
	case register:
		out.Send(c.target, Register{c.request})
	case renew:
		out.Send(c.target, Renew{c.request})
	case cancel:
		out.Send(c.target, Cancel{c.request})
	default:
		out.Send(c.target, Fetch{c.request, c.action == fetchNew})
	}
	return true
}

// candidates leaves out quarantined servers. The quarantine is cleared once it holds 66% of the servers, rounded down.
func (c *client) candidates(servers []engine.NodeID) []engine.NodeID {
	if len(c.quarantine) >= len(servers)*quarantinePercent/100 {
		c.quarantine = nil
	}
	return slices.DeleteFunc(servers, func(id engine.NodeID) bool { return slices.Contains(c.quarantine, id) })
}

// failed handles a timeout or error by trying the next server, and reports false if there is none.
func (c *client) failed(b *engine.Birth, out *engine.Out) bool {
	out.CancelTimer(timeout{c.request})
	if c.server != 0 {
		c.server = 0 // not quarantined, so it may be tried again
	} else {
		c.quarantine = append(c.quarantine, c.target)
	}
	return c.try(b, out)
}

// answered reports whether a response belongs to the pending request, and if so completes it.
func (c *client) answered(request int, out *engine.Out) bool {
	if !c.inFlight || request != c.request {
		return false
	}
	c.server, c.inFlight = c.target, false
	out.CancelTimer(timeout{request})
	return true
}
