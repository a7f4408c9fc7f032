package bigtable

import (
	"slices"

	"quorumlab/protocols/engine"
)

// advance sends the next message for each server being fenced and each tablet being assigned, at most once per poll.
func (m *master) advance(out *engine.Out) {
	if m.awaitingDirectory {
		return
	}
	for i := range m.servers {
		s := &m.servers[i]
		if s.sent || s.state == alive {
			continue
		}
		s.sent = true
		switch s.state {
		case acquiring:
			out.Send(m.Of('k')[0], Acquire{s.Life})
		case sealing:
			out.Send(m.Of('g')[0], Seal{s.Life})
		case deleting:
			out.Send(m.Of('k')[0], DeleteFile{s.Life})
		}
	}
	if !m.ready() {
		return
	}
	if m.scanned {
		m.addMissingTablets()
	}
	for i := range m.tablets {
		if a := &m.tablets[i]; !a.sent && a.stage != assigned {
			m.advanceTablet(a, out)
		}
	}
	m.scan(out)
}

// ready reports whether every server has reported its tablets. Until then, a server may hold a tablet that the master doesn't know about.
func (m *master) ready() bool {
	return !m.awaitingDirectory && !slices.ContainsFunc(m.servers, func(s member) bool { return !s.reported })
}

// advanceTablet takes the next step in assigning a tablet, if it can.
func (m *master) advanceTablet(a *assignment, out *engine.Out) {
	if a.stage == unassigned {
		s := m.leastLoaded()
		if s == nil {
			return
		}
		a.at, a.stage = s.Life, assigning
	}
	a.sent = true
	switch a.stage {
	case unloading:
		out.Send(a.at.Server, UnloadTablet{a.at.N, a.Name})
	case assigning:
		out.Send(a.at.Server, LoadTablet{a.at.N, a.Name})
	case recording:
		if a.Name == rootTablet {
			out.Send(m.Of('k')[0], WriteFile{a.at})
			return
		}
		up := m.tablet(parent(a.Name))
		if a.sent = up != nil && up.stage >= recording; a.sent {
			if a.write == 0 {
				m.lastWriteID++
				a.write = m.lastWriteID
			}
			out.Send(up.at.Server, Request{For: For{Part: a.write}, Do: write, Tablet: up.Name, Cell: Location{a.Tablet, a.at}.cell()})
		}
	}
}

// leastLoaded returns the responsive server with the fewest tablets, or nil.
func (m *master) leastLoaded() (best *member) {
	fewest := 0
	for i := range m.servers {
		s := &m.servers[i]
		if s.state != alive || s.missed > 1 {
			continue
		}
		has := 0
		for _, a := range m.tablets {
			if a.stage != unassigned && a.at == s.Life {
				has++
			}
		}
		if best == nil || has < fewest {
			best, fewest = s, has
		}
	}
	return best
}

// onUnloaded assigns an unloaded tablet to its next server.
func (m *master) onUnloaded(by Life, name string, out *engine.Out) {
	a := m.tablet(name)
	if a == nil || a.at != by || a.stage == assigning {
		return
	}
	a.stage, a.sent = unassigned, false
	if s := m.server(a.to); s != nil && s.state == alive {
		a.at, a.stage = a.to, assigning
	}
	m.advance(out)
}

// onLoaded handles a server's report that it serves a tablet, which may be new from a split. Reports from fenced processes are ignored.
func (m *master) onLoaded(by Life, t Tablet, out *engine.Out) {
	if !m.ready() || m.server(by) == nil {
		return
	}
	a := m.tablet(t.Name)
	if a == nil {
		m.tablets = append(m.tablets, assignment{Tablet: t, at: by, stage: recording})
		if upper := slices.IndexFunc(m.tablets, func(a assignment) bool { return a.From == t.From && a.Name != t.Name && sameTable(a.Name, t.Name) }); upper >= 0 {
			m.tablets[upper].From = t.To
		}
		m.advance(out)
		return
	}
	if a.at != by || a.stage != assigning {
		return
	}
	a.Tablet, a.stage, a.sent, a.write = t, recording, false, 0
	m.advance(out)
}

// onRecorded completes an assignment once clients can look up the tablet's location.
func (m *master) onRecorded(a *assignment, out *engine.Out) {
	if a.stage != recording {
		return
	}
	a.stage = assigned
	for i := range m.tablets { // this tablet may be the one that stores their locations
		if b := &m.tablets[i]; b.stage == recording {
			b.sent = false
		}
	}
	if m.op != 0 && m.opTablet == a.Name {
		out.Return(m.op, Done{})
		m.op = 0
	}
	m.advance(out)
}

// move unloads a tablet so that another server can load it.
func (m *master) move(op engine.OpID, e Move, out *engine.Out) {
	a := m.tablet(e.Tablet)
	to := slices.IndexFunc(m.servers, func(s member) bool { return s.Server == e.To && s.state == alive })
	switch {
	case a == nil:
		refuse(m.ID, op, "there is no such tablet", out)
	case to < 0:
		refuse(m.ID, op, "there is no such tablet server", out)
	case a.stage != assigned:
		refuse(m.ID, op, whyMoving, out)
	case a.at == m.servers[to].Life:
		out.Return(op, Done{})
	default:
		m.op, m.opTablet = op, a.Name
		a.to, a.stage, a.sent = m.servers[to].Life, unloading, false
		m.advance(out)
	}
}

// split starts splitting the tablet that contains a row.
func (m *master) split(op engine.OpID, e Split, out *engine.Out) {
	switch {
	case !validSplitRow(e.Row):
		refuse(m.ID, op, whyReserved, out)
	case m.tablet(e.Row) != nil:
		refuse(m.ID, op, whyBoundary, out)
	default:
		m.op, m.opTablet = op, e.Row
		m.requestSplit(e.Row, out)
	}
}

// requestSplit tells the server of the tablet that contains row to split it there, unless the tablet is being reassigned.
func (m *master) requestSplit(row string, out *engine.Out) {
	for _, a := range m.tablets {
		if sameTable(a.Name, lastTablet) && a.has(row) && a.stage == assigned {
			out.Send(a.at.Server, SplitTablet{a.at.N, a.Name, row})
		}
	}
}
