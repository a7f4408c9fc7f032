package swim

import "quorumlab/protocols/engine"

// probing is the current period's probe. Target is zero once the probe has been acknowledged.
type probing struct {
	Target      engine.NodeID
	Seq         int
	Incarnation int // the target's incarnation when it was pinged
}

// A relay is an indirect probe on behalf of another member.
type relay struct {
	Seq    int
	For    engine.NodeID
	Theirs int // the requester's sequence number
	Target engine.NodeID
}

// probe starts a protocol period.
func (m *Member) probe(out *engine.Out) {
	out.SetTimer(probeInterval{}, m.Params.ProbeInterval)
	target := m.nextTarget(out)
	if target == nil {
		return
	}
	m.seq++
	m.probing = probing{target.ID, m.seq, target.Incarnation}
	out.SetTimer(probeTimeout{}, m.Params.ProbeTimeout)
	if target.State == Suspect { // give it a chance to refute immediately
		out.Send(target.ID, ping{m.seq, []news{{target.ID, Suspect, target.Incarnation, m.ID}}})
		return
	}
	out.Send(target.ID, ping{m.seq, m.take()})
}

// nextTarget picks a random member that has not been probed in this round, or nil if all others are dead.
func (m *Member) nextTarget(out *engine.Out) *entry {
	left := m.round[:0]
	for _, id := range m.round {
		if e := m.find(id); e != nil && e.State != Dead {
			left = append(left, id)
		}
	}
	if len(left) == 0 || m.Params.Targets == random {
		left = m.others(func(e *entry) bool { return e.State != Dead })
	}
	if len(left) == 0 {
		m.round = nil
		return nil
	}
	i := out.Choose(len(left))
	target := m.find(left[i])
	if m.round = append(left[:i], left[i+1:]...); m.Params.Targets == random {
		m.round = nil
	}
	return target
}

// handleAck handles an ack for this member's own probe or for one that it is relaying.
func (m *Member) handleAck(seq int, from engine.NodeID, out *engine.Out) {
	if m.probing.Target != 0 && m.probing.Seq == seq {
		if from != m.probing.Target {
			out.Note("%'s indirect probe of % succeeds through %.", m.ID, m.probing.Target, from)
			m.remember(memoRelayed, m.probing.Target, 0, out)
		}
		m.probing = probing{}
		out.CancelTimer(probeTimeout{})
		return
	}
	if r := m.takeRelay(seq); r.For != 0 {
		out.CancelTimer(relayTimeout{seq})
		out.Aside("% forwards %'s ack to %.", m.ID, r.Target, r.For)
		out.Send(r.For, ackResp{r.Theirs, m.take()})
		return
	}
	out.Aside("% ignores a late or duplicate ack.", m.ID)
}

// probeIndirectly asks other members to probe a target that has not acknowledged the direct ping.
func (m *Member) probeIndirectly(out *engine.Out) {
	target := m.probing.Target
	if target == 0 {
		return
	}
	helpers := sample(m.others(func(e *entry) bool { return e.State == Alive && e.ID != target }), m.Params.IndirectChecks, out)
	if len(helpers) == 0 {
		return
	}
	out.NoteOne(m.few() && m.suspicion(target) == nil, "%'s ping to % times out. It requests indirect probes.", m.ID, target)
	for _, id := range helpers {
		out.Send(id, indirectPing{m.probing.Seq, target, m.take()})
	}
}

// endPeriod suspects the target if neither the direct nor an indirect probe was acknowledged.
func (m *Member) endPeriod(out *engine.Out) {
	p := m.probing
	if p.Target == 0 {
		return
	}
	m.probing = probing{}
	found := news{p.Target, Suspect, p.Incarnation, m.ID}
	if !m.Params.Suspicion {
		found.State = Dead
	}
	if m.Params.AccuserRaises {
		found.Incarnation++
	}
	if e := m.find(p.Target); e != nil && e.State == Alive && found.State == Suspect && found.Incarnation >= e.Incarnation {
		m.remember(memoSuspected, p.Target, found.Incarnation, out)
	}
	m.merge([]news{found}, out)
}

// relay pings the target of an indirect probe.
func (m *Member) relay(from engine.NodeID, e *indirectPing, out *engine.Out) {
	m.seq++
	m.relays = append(m.relays, relay{m.seq, from, e.Seq, e.Target})
	out.SetTimer(relayTimeout{m.seq}, m.Params.ProbeTimeout)
	out.Send(e.Target, ping{m.seq, m.take()})
}

// sendNack tells the requester that an indirect probe timed out.
func (m *Member) sendNack(seq int, out *engine.Out) {
	if r := m.takeRelay(seq); r.For != 0 {
		out.Aside("%'s ping to % times out too, so it sends a nack.", m.ID, r.Target)
		out.Send(r.For, nackResp{r.Theirs, m.take()})
	}
}

// takeRelay removes and returns the relay with the given sequence number, or a zero relay if there is none.
func (m *Member) takeRelay(seq int) relay {
	for i, r := range m.relays {
		if r.Seq == seq {
			m.relays = append(m.relays[:i], m.relays[i+1:]...)
			return r
		}
	}
	return relay{}
}
