package security

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
	"quorumlab/protocols/kit/sealed"
)

// An endpoint is the connection state that every node has. Each call uses its own connection, on which each side sends only record 0, so a
// replayed record is rejected (RFC 8446, section 5.3).
type endpoint struct {
	engine.Config[Params]
	lastID   int          // for connections, secrets, jobs and nonces; unique across restarts
	restarts int          // persisted
	calls    []call       // awaiting a response
	conns    []serverConn // incoming TLS connections
	early    []sealed.Box
	refused  int
}

// A call is the client side of a connection.
type call struct {
	To     engine.NodeID
	N      int
	Own    sealed.Secret // zero without TLS
	Theirs sealed.Share  // set when the handshake completes
	Early  bool          // the request was sent as early data
	Says   any
	For    int // the gateway job that made the call
}

// A serverConn is the server side of a connection.
type serverConn struct {
	Caller      engine.NodeID // as claimed in the packets
	N           int
	Own         sealed.Secret // zero without TLS
	Theirs      sealed.Share
	Said        bool          // the client's record has arrived
	Certificate engine.NodeID // subject of the client certificate, if any
}

const (
	idsPerIncarnation = 1_000_000 // size of each incarnation's ID range
	openMax           = 12        // limit on tracked connections and similar state; the oldest are evicted
)

func (c *endpoint) start(e engine.Start, out *engine.Out) {
	if e.Restart {
		c.restarts = lives.Restarts(e, out)
		c.lastID = c.restarts * idsPerIncarnation
		out.Note("% restarts and has lost its connections.", c.ID)
	}
}

func (c *endpoint) nextID() int {
	c.lastID++
	return c.lastID
}

// certSubject returns the name in a node's certificate. All gateways share one certificate and key.
func certSubject(id engine.NodeID) engine.NodeID {
	if id.Letter() == 'g' {
		return engine.ID('g', 1)
	}
	return id
}

func (c *endpoint) identity() sealed.Secret { return sealed.Of(certSubject(c.ID), 0) }

func (c *endpoint) send(to engine.NodeID, n int, answers bool, body any, out *engine.Out) {
	via := c.Of('x')[0]
	if via == c.ID {
		via = to
	}
	out.Send(via, Packet{From: c.ID, To: to, N: n, Answers: answers, Body: body})
}

// call opens a connection and sends a request on it.
func (c *endpoint) call(to engine.NodeID, says any, job int, out *engine.Out) {
	a := call{To: to, N: c.nextID(), Says: says, For: job}
	body := says
	if c.Params.Channel != plain {
		a.Own = sealed.Of(c.ID, a.N)
		hello := ClientHello{Share: a.Own.Share()}
		if c.Params.Early && c.ID.Letter() == 'c' && to.Letter() == 'g' {
			a.Early = true
			hello.Early = sealed.Seal(c.identity(), sealed.Certificate(certSubject(to)), a.N, says)
		}
		body = hello
	}
	c.calls = append(c.calls[max(0, len(c.calls)-openMax+1):], a)
	c.send(to, a.N, false, body, out)
}

// receiveResponse handles a packet from a server. ok reports whether it carried the response.
func (c *endpoint) receiveResponse(p Packet, out *engine.Out) (response any, job int, ok bool) {
	i := slices.IndexFunc(c.calls, func(a call) bool { return a.To == p.From && a.N == p.N })
	if i < 0 || !p.Answers {
		return nil, 0, false
	}
	a := &c.calls[i]
	response = p.Body
	switch b := p.Body.(type) {
	case Finished:
		if a.Theirs == (sealed.Share{}) && b.Proof.By(sealed.Certificate(certSubject(a.To)), Shares{a.Own.Share(), b.Share}) {
			a.Theirs = b.Share
			c.sendRequest(a, out)
		}
		return nil, 0, false
	case sealed.Box:
		if response, ok = b.Open(a.Own, a.Theirs, 0); !ok {
			return nil, 0, false
		}
	default:
		if a.Own != (sealed.Secret{}) { // plaintext on a TLS connection could be forged
			return nil, 0, false
		}
	}
	job = a.For
	c.calls = slices.Delete(c.calls, i, i+1)
	return response, job, true
}

func (c *endpoint) sendRequest(a *call, out *engine.Out) {
	if a.Early {
		return
	}
	s := Said{What: a.Says}
	if c.Params.Channel == mtls {
		s.Who, s.Proof = certSubject(c.ID), sealed.Sign(c.identity(), a.Theirs)
	}
	c.send(a.To, a.N, false, sealed.Seal(a.Own, a.Theirs, 0, s), out)
}

// receiveRequest handles a packet from a client. ok reports whether it carried a request.
func (c *endpoint) receiveRequest(p Packet, out *engine.Out) (what any, l serverConn, ok bool) {
	if p.Answers {
		return nil, l, false
	}
	switch b := p.Body.(type) {
	case ClientHello:
		return c.handleHello(p, b, out)
	case sealed.Box:
		return c.handleRecord(p, b, out)
	}
	return p.Body, serverConn{Caller: p.From, N: p.N}, c.Params.Channel == plain
}

func (c *endpoint) handleHello(p Packet, hello ClientHello, out *engine.Out) (what any, l serverConn, ok bool) {
	l = serverConn{Caller: p.From, N: p.N, Own: sealed.Of(c.ID, c.nextID()), Theirs: hello.Share}
	shares := Shares{hello.Share, l.Own.Share()}
	if hello.Early != (sealed.Box{}) {
		if slices.Contains(c.early, hello.Early) {
			c.refused++
			out.Note("% rejects replayed early data: it has already seen this ClientHello.", c.ID)
			out.Chapter("Early data is rejected")
			out.Remember(stopped, "it has already seen this early data", 0)
			return nil, l, false
		}
		if what, ok = hello.Early.Open(c.identity(), sealed.Certificate(p.From), p.N); ok {
			c.early = append(c.early[max(0, len(c.early)-openMax+1):], hello.Early)
			l.Said = true
			if c.Params.Channel == mtls {
				l.Certificate = p.From
			}
		}
	}
	c.conns = append(c.conns[max(0, len(c.conns)-openMax+1):], l)
	c.send(p.From, p.N, true, Finished{l.Own.Share(), sealed.Sign(c.identity(), shares)}, out)
	return what, l, ok
}

func (c *endpoint) handleRecord(p Packet, b sealed.Box, out *engine.Out) (what any, l serverConn, ok bool) {
	for i := range c.conns {
		l := &c.conns[i]
		if l.Caller != p.From || l.N != p.N {
			continue
		}
		content, ok := b.Open(l.Own, l.Theirs, 0)
		said, is := content.(Said)
		if !ok || !is || l.Said {
			continue
		}
		l.Said = true
		if said.Proof.By(sealed.Certificate(said.Who), l.Own.Share()) {
			l.Certificate = said.Who
		}
		return said.What, *l, true
	}
	c.refused++
	out.Note("% rejects the TLS record: it does not decrypt as the next record of any connection.", c.ID)
	out.Chapter("TLS rejects a record")
	out.Remember(stopped, "it is not the next TLS record of any connection", 0)
	return nil, l, false
}

// respond sends a response on a connection.
func (c *endpoint) respond(l serverConn, says any, out *engine.Out) {
	if l.Own != (sealed.Secret{}) {
		says = sealed.Seal(l.Own, l.Theirs, 0, says)
	}
	c.send(l.Caller, l.N, true, says, out)
}
