package zookeeper

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/fleet"
)

// A handle is the client side of a session, modeled on ClientCnxn. It pings after a third of the session timeout, and switches servers after
// two thirds without a response.
type handle struct {
	server    engine.NodeID // the server that it is connected or connecting to
	connected bool
	session   Zxid // zero if it has no session
	seen      Zxid // the latest zxid that it has seen
	events    int  // watch events received on this connection
}

// A sessionEvent is a change in the state of a session.
type sessionEvent int

const (
	nothing      sessionEvent = iota
	connected                 // with a new or resumed session
	disconnected              // also returned for a message from an old connection
	expired
)

// reconnectMax is the maximum random delay before the next server is tried.
const reconnectMax = engine.Second

// step handles the session's inputs and returns the resulting event.
func (h *handle) step(b *engine.Birth, p *Params, in engine.Input, out *engine.Out) sessionEvent {
	switch e := in.Event.(type) {
	case engine.Start:
		all := b.Of(fleet.Server)
		h.server = all[out.Choose(len(all))]
		h.try(p, len(all), out)
		return nothing
	case connect:
		h.next(b)
		h.try(p, len(b.Of(fleet.Server)), out)
		return nothing
	case idle:
		if h.connected {
			out.Send(h.server, ping{})
			out.SetTimer(idle{}, p.session()/3)
		}
		out.Stays()
		return nothing
	case silence:
		if h.connected {
			out.Note("% gets no response from %, so it disconnects and tries another server.", b.ID, h.server)
		}
		out.Send(h.server, engine.Closed{})
		return h.lose(out)
	case engine.Closed:
		if in.From == h.server {
			return h.lose(out)
		}
		return nothing
	case ConnectResponse:
		if in.From != h.server || h.connected {
			return nothing
		}
		return h.respond(b, p, e, out)
	case reply:
		return h.receive(p, in.From, e.Seen, e.Events, out)
	case children:
		return h.receive(p, in.From, e.Seen, e.Events, out)
	case WatchedEvent:
		h.events++
		return h.receive(p, in.From, h.seen, h.events, out)
	}
	return nothing
}

// receive handles a response. If its event count shows that a watch event was lost, the client reconnects.
func (h *handle) receive(p *Params, from engine.NodeID, seen Zxid, events int, out *engine.Out) sessionEvent {
	if from != h.server || !h.connected {
		return disconnected
	}
	if events != h.events {
		out.Send(h.server, engine.Closed{})
		return h.lose(out)
	}
	h.seen = later(h.seen, seen)
	out.SetTimer(silence{}, p.session()*2/3)
	return nothing
}

func later(a, b Zxid) Zxid {
	if a.before(b) {
		return b
	}
	return a
}

func (h *handle) next(b *engine.Birth) {
	all := b.Of(fleet.Server)
	for i, id := range all {
		if id == h.server {
			h.server = all[(i+1)%len(all)]
			return
		}
	}
}

func (h *handle) try(p *Params, servers int, out *engine.Out) {
	out.Send(h.server, ConnectRequest{h.session, h.seen})
	out.SetTimer(silence{}, p.session()/engine.Duration(servers))
}

func (h *handle) lose(out *engine.Out) sessionEvent {
	h.connected, h.events = false, 0
	out.CancelTimer(idle{})
	out.CancelTimer(silence{})
	out.SetTimerIn(connect{}, engine.Between(0, reconnectMax))
	return disconnected
}

func (h *handle) respond(b *engine.Birth, p *Params, e ConnectResponse, out *engine.Out) sessionEvent {
	if e.Session == (Zxid{}) {
		if h.session == (Zxid{}) { // an earlier attempt's response: a new session has been requested already
			return nothing
		}
		out.Note("% learns that its session has expired and requests a new one.", b.ID)
		h.session = Zxid{}
		h.try(p, len(b.Of(fleet.Server)), out)
		return expired
	}
	if h.session == e.Session {
		out.Note("% reconnects to % with its existing session.", b.ID, h.server)
	}
	h.connected, h.session, h.seen = true, e.Session, later(h.seen, e.Session)
	out.CancelTimer(connect{}) // the response may be late, and another connection would lose the watches
	out.SetTimer(idle{}, p.session()/3)
	out.SetTimer(silence{}, p.session()*2/3)
	return connected
}
