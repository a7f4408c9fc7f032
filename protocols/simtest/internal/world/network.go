package world

import (
	"cmp"
	"slices"
	"strconv"
	"syscall"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/simtest/internal/label"
)

// Linux's defaults, as in package sim.
const (
	rtoMin         = engine.Time(200 * engine.Millisecond)
	rtoMax         = engine.Time(120 * engine.Second)
	rtoInitial     = engine.Time(engine.Second) // while connecting
	connectTimeout = engine.Time(127 * engine.Second)
	userTimeout    = engine.Time(924_600 * engine.Millisecond)
)

type network struct {
	latency   engine.Dist
	loss      engine.PerMillion
	links     map[[2]*host]*link
	writers   []*conn             // with segments from the current step
	resets    []*segment          // waiting for a link to heal
	acceptors map[string]*Process // by the address of the dialer
	dials     int
	messages  int
}

// A link is one direction between two hosts.
type link struct {
	cut     bool
	latency *engine.Dist       // nil for the network's
	loss    *engine.PerMillion // likewise
	sends   uint64
}

func newNetwork() network {
	return network{
		latency: engine.Between(engine.Millisecond, 5*engine.Millisecond),
		links:   map[[2]*host]*link{}, acceptors: map[string]*Process{},
	}
}

func (n *network) link(from, to *host) *link {
	l := n.links[[2]*host{from, to}]
	if l == nil {
		if l = new(link); from == to {
			l.latency, l.loss = new(engine.Exactly(50*engine.Microsecond)), new(engine.PerMillion)
		}
		n.links[[2]*host{from, to}] = l
	}
	return l
}

// change calls f for each link between two sets of hosts. Faults never affect a host's link to itself.
func (n *network) change(from, to []*host, both bool, f func(*link)) {
	for _, a := range from {
		for _, b := range to {
			if a != b {
				f(n.link(a, b))
			}
		}
	}
	if both {
		n.change(to, from, false, f)
	}
}

// A segmentKind is also the name of a message without data.
type segmentKind string

const (
	data    segmentKind = "data"
	syn     segmentKind = "connect"
	synAck  segmentKind = "accept"
	fin     segmentKind = "close"
	reset   segmentKind = "reset"
	refusal segmentKind = "connection refused"

	keepalive segmentKind = "keepalive" // only one that will be answered with a reset is sent
)

// A segment is everything that one step wrote to one connection, or a control packet.
type segment struct {
	kind  segmentKind
	from  *conn
	seq   int
	data  []byte
	stack []uintptr // of the first write
	label label.Label

	id          int // of its latest transmission
	first, sent engine.Time
	rto         engine.Time
	doomed      recording.Reason // why that transmission will be lost, if this is known when it is sent
}

func (s *segment) resets() bool { return s.kind == reset || s.kind == refusal }

// flush ends a step by sending what it wrote, in an order that doesn't depend on which goroutine ran first.
func (w *World) flush() {
	open := w.Recorder.openHost()
	rank := func(c *conn) int {
		if c.host.Name == open {
			return -1
		}
		return c.host.index
	}
	slices.SortStableFunc(w.network.writers, func(a, b *conn) int {
		return cmp.Or(rank(a)-rank(b), a.peerHost.index-b.peerHost.index, a.remote.Port-b.remote.Port, a.local.Port-b.local.Port)
	})
	for _, c := range w.network.writers {
		for _, s := range c.unsent {
			if s.label, s.first, s.rto = w.describe(s), w.now(), rtoMin; s.kind == syn || s.kind == synAck {
				s.rto = rtoInitial
			}
			w.transmit(s)
			w.countSend(s)
		}
		c.unsent = nil
	}
	w.network.writers = w.network.writers[:0]
	w.receiver = nil
	w.Recorder.closeStep(w.now())
}

func (w *World) describe(s *segment) label.Label {
	c := s.from
	if s.kind != data {
		return w.describeControl(s)
	}
	l, port := c.labels.Describe(c.dialed, s.data, s.stack), c.local.Port
	if c.dialed {
		port = c.remote.Port
	}
	if w.Label != nil {
		if name, detail := w.Label(port, slices.Clone(s.data)); name != "" {
			l.Name, l.Detail = recording.Clip(name, 80), recording.Clip(detail, 1000)
		}
	}
	return l
}

func (w *World) describeControl(s *segment) label.Label {
	c, l := s.from, label.Label{Role: recording.TCP, Name: string(s.kind)}
	switch {
	case s.kind == syn:
		w.network.dials++
		c.number, l.Detail = w.network.dials, ", port "+strconv.Itoa(c.remote.Port)
	case s.resets():
		l.Role = recording.Reset
	}
	l.Detail = "connection " + strconv.Itoa(c.number) + l.Detail
	return l
}

func (w *World) transmit(s *segment) {
	n, c, now := &w.network, s.from, w.now()
	if n.messages++; n.messages > recording.MessagesMax {
		w.Recorder.event(now, "", Abort("the run reached the limit of %d messages; shorten it, or send less often", recording.MessagesMax))
	}
	l := n.link(c.host, c.peerHost)
	r := engine.Stream(w.Seed, streamLink, uint64(c.host.index), uint64(c.peerHost.index)).At(l.sends)
	l.sends++
	c.lastArrival = max(c.lastArrival, now+max(engine.Time(cmp.Or(l.latency, &n.latency).Draw(&r)), 1))
	lost := s.id
	switch s.id, s.sent, s.doomed = n.messages, now, ""; {
	case l.cut:
		s.doomed = recording.Partitioned
	case r.PerMillion(int(*cmp.Or(l.loss, &n.loss))):
		s.doomed = recording.RandomLoss
	}
	send := recording.Event{Kind: recording.Send, ID: s.id, To: c.peerHost.Name, Role: s.label.Role, Name: s.label.Name, Text: s.label.Detail}
	if lost == 0 {
		w.Recorder.event(now, c.host.Name, send)
	} else {
		w.Recorder.retransmission(now, c.host.Name, lost, send)
	}
	w.schedule(c.lastArrival, func() { w.cross(s) })
}

// cross decides whether a segment gets across its link.
func (w *World) cross(s *segment) {
	switch cut := w.network.link(s.from.host, s.from.peerHost).cut; {
	case s.resets() && cut: // nothing retransmits a reset, so it waits
		w.network.resets = append(w.network.resets, s)
	case cut:
		w.lose(s, recording.Partitioned)
	case s.doomed != "" && !s.resets():
		w.lose(s, s.doomed)
	default:
		w.arrive(s)
	}
}

func (w *World) retryResets() {
	for _, s := range w.network.resets {
		w.schedule(w.now(), func() { w.cross(s) })
	}
	w.network.resets = nil
}

// lose records a loss. As in TCP, the sender retransmits with backoff, even after Close, until the connection times out.
func (w *World) lose(s *segment, why recording.Reason) {
	w.Recorder.step(w.now(), recording.Step{Kind: recording.Lose, Message: s.id, Reason: why})
	c, deadline := s.from, s.first+userTimeout
	if s.kind == syn {
		deadline = s.first + connectTimeout
	}
	w.schedule(max(w.now(), min(s.sent+s.rto, deadline)), func() {
		switch {
		case s.resets() || c.err != nil:
		case w.now() >= deadline:
			c.fail(syscall.ETIMEDOUT)
		default:
			s.rto = min(2*s.rto, rtoMax)
			w.transmit(s)
			w.flush()
		}
	})
}

// arrive hands a segment to its destination's operating system.
func (w *World) arrive(s *segment) {
	h, c := s.from.peerHost, s.from.peer
	alive := c != nil && c.err == nil // which an orphan can be
	switch {
	case h.silent:
		w.lose(s, recording.MachineDown)
		return
	case alive && !s.resets() && !c.closed && s.seq > c.received:
		c.early[s.seq] = s // it stays in flight, because the program can't see it until the gap is filled
		return
	case h.process == nil || s.kind == data && (!alive || c.closed): // the program will never see it
		w.Recorder.step(w.now(), recording.Step{Kind: recording.Refuse, Host: h.Name, Message: s.id})
		defer w.flush()
	default:
		w.Recorder.step(w.now(), recording.Step{Kind: recording.Receive, Host: h.Name, Message: s.id})
	}
	if alive && s.kind == data && !c.closed {
		w.receiver = h
	}
	s.from.delivered()
	switch {
	case alive:
		c.receive(s)
	case s.kind == syn && h.process != nil && h.process.listeners[s.from.remote.Port] != nil:
		h.process.listeners[s.from.remote.Port].connect(s.from)
	case s.kind == syn:
		s.from.reverse().enqueue(&segment{kind: refusal})
	case !s.resets():
		s.from.reverse().enqueue(&segment{kind: reset})
	}
}
