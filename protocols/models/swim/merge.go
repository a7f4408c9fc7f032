package swim

import "quorumlab/protocols/engine"

// merge applies membership updates, whether they came from gossip or from this member's own probes.
func (m *Member) merge(all []news, out *engine.Out) {
	was := len(m.list)
	for _, n := range all {
		switch e := m.find(n.About); {
		case n.State == Alive:
			m.mergeAlive(e, n, out)
		case e == nil:
			out.Aside("% ignores an update about %, which is not in its member list.", m.ID, n.About)
		case n.Incarnation < e.Incarnation:
			out.Aside("% ignores an update about an older incarnation of %.", m.ID, n.About)
		case n.State == Suspect:
			m.mergeSuspect(e, n, out)
		default:
			m.mergeDead(e, n, out)
		}
	}
	if now := len(m.list); now > was {
		out.NoteOne(m.few(), "%'s member list grows from % to % members.", m.ID, was, now)
	}
}

// mergeAlive accepts an alive update for an unknown member or with a higher incarnation number.
func (m *Member) mergeAlive(e *entry, n news, out *engine.Out) {
	switch {
	case e == nil:
		m.add(n.About, n.Incarnation)
		m.round = append(m.round, n.About)
		m.setState(m.find(n.About), n, out)
	case n.About == m.ID:
		if n.Incarnation > e.Incarnation { // from before its own restart
			m.refute(e, n, out)
		}
	case n.Incarnation > e.Incarnation:
		m.setState(e, n, out)
	}
	if e := m.find(n.About); n.About != m.ID {
		out.Observe(Told{n.About, n.Incarnation, e.State != Alive, e.Incarnation})
	}
}

// mergeSuspect starts or confirms a suspicion.
func (m *Member) mergeSuspect(e *entry, n news, out *engine.Out) {
	s := m.suspicion(n.About)
	switch {
	case s != nil:
		if s.confirm(n.From) {
			m.enqueue(n, out)
			m.checkSuspicion(s, out)
		}
	case e.State != Alive:
	case n.About == m.ID:
		m.refute(e, n, out)
	default:
		m.setState(e, n, out)
		m.suspect(n, out)
	}
}

func (m *Member) mergeDead(e *entry, n news, out *engine.Out) {
	switch {
	case e.State == Dead:
	case n.About == m.ID:
		m.refute(e, n, out)
	default:
		m.setState(e, n, out)
		out.SetTimer(gossipToDead{n.About}, m.Params.GossipToDead)
	}
}

// setState records a member's new state and queues it for gossip.
func (m *Member) setState(e *entry, n news, out *engine.Out) {
	was := e.State
	e.State, e.Incarnation = n.State, n.Incarnation
	m.changed = true
	m.clearSuspicion(n.About, out)
	m.enqueue(n, out)
	if was == Dead {
		out.CancelTimer(gossipToDead{n.About})
	}
	if m.reportsChanges {
		m.changes = append(m.changes, Change{n.About, n.State})
	}
	out.Observe(Believes{n.About, n.Incarnation})
	m.narrateState(was, n, out)
	m.rememberState(n, out)
}

// narrateState explains a state change.
func (m *Member) narrateState(was State, n news, out *engine.Out) {
	switch {
	case n.State == Suspect && n.From == m.ID:
		out.Note("% marks % as suspect: no ack in this protocol period.", m.ID, n.About)
		if m.hasChapters() {
			out.Chapter("% suspects %", m.ID, n.About)
		}
	case n.State == Suspect:
		out.NoteOne(m.few(), "% learns through gossip that % is suspect.", m.ID, n.About)
	case n.State == Dead && n.From == m.ID && was == Suspect: // narrated by checkSuspicion
	case n.State == Dead && n.From == m.ID:
		out.Note("% declares % dead: no ack in this protocol period.", m.ID, n.About)
		if m.hasChapters() {
			out.Chapter("% declares % dead", m.ID, n.About)
		}
	case n.State == Dead:
		out.NoteOne(m.few(), "% learns through gossip that % is dead.", m.ID, n.About)
	case was != Alive:
		out.NoteOne(m.few(), "% marks % as alive again, with incarnation %.", m.ID, n.About, n.Incarnation)
	}
}

// hasChapters reports whether the member marks turning points. One that is embedded in another engine leaves that to it.
func (m *Member) hasChapters() bool { return !m.reportsChanges }

// refute overrides an update about this member by announcing a higher incarnation number.
func (m *Member) refute(e *entry, n news, out *engine.Out) {
	if !m.Params.SameIncarnation {
		e.Incarnation = max(e.Incarnation, n.Incarnation) + 1
	}
	m.changed = true
	switch n.State {
	case Suspect:
		out.Note("% learns that it is suspected. It refutes this with incarnation %.", m.ID, e.Incarnation)
	case Dead:
		out.Note("% learns that it was declared dead. It refutes this with incarnation %.", m.ID, e.Incarnation)
	default:
		out.Note("% receives an update from before its restart. It overrides it with incarnation %.", m.ID, e.Incarnation)
	}
	if n.State != Alive {
		m.remember(memoRefuted, m.ID, e.Incarnation, out)
		if m.hasChapters() {
			out.Chapter("% refutes", m.ID)
		}
	}
	out.Observe(Incarnated{e.Incarnation, n.Incarnation})
	m.enqueue(news{About: m.ID, Incarnation: e.Incarnation}, out)
}
