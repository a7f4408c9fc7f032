package bigtable

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/kit/lives"
)

// writeIDRange is the number of METADATA write IDs reserved for each incarnation of the master.
const writeIDRange = 1 << 20

// start sets up the initial assignments. After a restart the master rebuilds them: it lists the servers in Chubby, polls each for its tablets,
// and scans the location hierarchy from the root.
func (m *master) start(e engine.Start, out *engine.Out) {
	out.SetTimer(poll{}, m.Params.Poll)
	e.Disk.Get(lifeKey, &m.incarnation)
	m.incarnation = lives.Next(e, m.incarnation)
	out.Persist(lifeKey, m.incarnation)
	m.lastWriteID = m.incarnation * writeIDRange
	if e.Restart {
		m.awaitingDirectory = true
		m.readDirectory(out)
		return
	}
	m.scanned = true
	for _, l := range initialLocations(&m.Birth, &m.Params) {
		m.tablets = append(m.tablets, assignment{Tablet: l.Tablet, at: l.At, stage: assigned})
	}
	for _, s := range m.Of('s') {
		m.servers = append(m.servers, member{Life: Life{s, 1}, reported: true})
	}
}

func (m *master) readDirectory(out *engine.Out) { out.Send(m.Of('k')[0], OpenFile{Servers: true}) }

// onDirectory handles Chubby's list of servers. A process that is not listed can never serve again.
func (m *master) onDirectory(e File, out *engine.Out) {
	if !m.awaitingDirectory {
		return
	}
	m.awaitingDirectory = false
	for _, l := range e.Servers {
		m.servers = append(m.servers, member{Life: l})
	}
	for _, l := range e.Taken { // a previous master started fencing it; until its log is sealed, it may write to any tablet
		m.servers = append(m.servers, member{Life: l, state: sealing})
	}
	out.Note("% finds % in Chubby and polls for the current tablet assignments.", m.ID, say.Count(len(e.Servers), "tablet server", "tablet servers"))
	out.Broadcast(m.serverIDs(), Poll{m.incarnation})
}

// reconcile updates the assignments from a server's report. The server may have split or unloaded a tablet without the master hearing of it.
func (m *master) reconcile(l Life, e Status) {
	for _, t := range e.Tablets {
		a := m.tablet(t.Name)
		if a == nil {
			m.tablets = append(m.tablets, assignment{Tablet: t, at: l, stage: recording})
		} else if a.at == l {
			a.Tablet = t
		}
	}
	for _, name := range e.Loading {
		if m.tablet(name) == nil {
			m.tablets = append(m.tablets, assignment{Tablet: Tablet{Name: name}, at: l, stage: assigning})
		}
	}
	for i := range m.tablets {
		a := &m.tablets[i]
		if a.at == l && a.stage >= recording && !slices.ContainsFunc(e.Tablets, func(t Tablet) bool { return t.Name == a.Name }) {
			a.stage, a.sent = unassigned, false
		}
	}
}

// addMissingTablets fills gaps: each tablet's start row must be another tablet's end row. A gap appears when a server splits a tablet and dies
// before reporting it.
func (m *master) addMissingTablets() {
	for i := 0; i < len(m.tablets); i++ {
		if end := m.tablets[i].From; end != "" && m.tablet(end) == nil {
			m.tablets = append(m.tablets, assignment{Tablet: userTablet("", end)})
		}
	}
}

// scan reads the next level of the location hierarchy that the master has not seen.
func (m *master) scan(out *engine.Out) {
	if m.scanned {
		return
	}
	root, metadata := m.tablet(rootTablet), m.tablet(metadataTablet)
	switch {
	case root == nil: // no server has it
		m.tablets = append(m.tablets, assignment{Tablet: Tablet{Name: rootTablet}})
		m.advanceTablet(&m.tablets[len(m.tablets)-1], out)
	case metadata != nil && metadata.stage >= recording:
		out.Send(metadata.at.Server, ReadMetadata{metadataTablet, m.incarnation})
	case metadata == nil && root.stage >= recording:
		out.Send(root.at.Server, ReadMetadata{rootTablet, m.incarnation})
	}
}

// onLocations adds the tablets that no server has reported.
func (m *master) onLocations(e Locations, out *engine.Out) {
	if m.scanned || e.Master != m.incarnation || len(e.All) == 0 {
		return
	}
	m.scanned = e.Of == metadataTablet
	for _, l := range e.All {
		if !slices.ContainsFunc(m.tablets, func(a assignment) bool { return a.Name == l.Tablet.Name }) {
			m.tablets = append(m.tablets, assignment{Tablet: l.Tablet})
		}
	}
	m.advance(out)
}
