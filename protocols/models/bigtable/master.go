package bigtable

import (
	"slices"

	"quorumlab/protocols/engine"
)

// master assigns tablets to servers. It does not persist assignments: after a restart it rebuilds them from Chubby, the servers and METADATA
// (§5.2).
type master struct {
	engine.Config[Params]
	incarnation       int // persisted, so that responses to a previous incarnation are ignored
	servers           []member
	tablets           []assignment
	fenced            []Life // the latest fenced process of each server
	awaitingDirectory bool   // the list of servers has not been read from Chubby yet
	scanned           bool   // all of METADATA has been read
	lastWriteID       int    // the last METADATA write ID
	op                engine.OpID
	opTablet          string // the tablet that op moves or creates
}

// A member is a tablet server process known to the master.
type member struct {
	Life
	state    fenceState
	sent     bool // the message for this state has been sent since the last poll
	missed   int  // consecutive unanswered polls
	reported bool // it has reported its tablets
}

// A fenceState is the master's progress in fencing a process.
type fenceState int

// The fencing states, in order.
const (
	alive     fenceState = iota
	acquiring            // its lock
	sealing              // its log
	deleting             // its file
)

// An assignment is the master's record of a tablet.
type assignment struct {
	Tablet
	at    Life
	to    Life // the destination of a move
	stage assignStage
	sent  bool // the message for this stage has been sent since the last poll
	write int  // ID of the pending METADATA write
}

// An assignStage is the master's progress in assigning a tablet.
type assignStage int

// The assignment stages. From recording on, the tablet is being served, although METADATA may not show it yet.
const (
	unassigned assignStage = iota
	unloading
	assigning
	recording
	assigned
)

// poll is the timer for polling the servers' lock status.
type poll struct{}

func (m *master) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		m.start(e, out)
	case poll:
		m.poll(out)
	case File:
		m.onDirectory(e, out)
	case Status:
		m.onStatus(Life{in.From, e.Life}, e, out)
	case Acquired:
		m.fence(e.File, acquiring, e.OK, out)
	case Sealed:
		m.fence(e.Log, sealing, true, out)
	case Deleted:
		m.fence(e.File, deleting, true, out)
	case Unloaded:
		m.onUnloaded(Life{in.From, e.Life}, e.Tablet, out)
	case Loaded:
		m.onLoaded(Life{in.From, e.Life}, e.Tablet, out)
	case FileWritten:
		if a := m.tablet(rootTablet); a != nil && a.at == e.Root {
			m.onRecorded(a, out)
		}
	case Reply:
		if at := slices.IndexFunc(m.tablets, func(a assignment) bool { return a.write == e.For.Part }); at >= 0 {
			m.onRecorded(&m.tablets[at], out)
		}
	case Locations:
		m.onLocations(e, out)
	case Move:
		m.move(in.Op, e, out)
	case Split:
		m.split(in.Op, e, out)
	}
}

func (m *master) tablet(name string) *assignment {
	if at := slices.IndexFunc(m.tablets, func(a assignment) bool { return a.Name == name }); at >= 0 {
		return &m.tablets[at]
	}
	return nil
}

func (m *master) server(l Life) *member {
	if at := slices.IndexFunc(m.servers, func(s member) bool { return s.Life == l }); at >= 0 {
		return &m.servers[at]
	}
	return nil
}

// serverIDs lists the tablet servers that the master started with, then those that were added since.
func (m *master) serverIDs() []engine.NodeID {
	all := m.Of('s')
	for i := range m.servers {
		if id := m.servers[i].Server; !slices.Contains(all, id) {
			all = append(all, id)
		}
	}
	return all
}

// poll polls every server and resends unanswered requests.
func (m *master) poll(out *engine.Out) {
	for i := range m.servers {
		s := &m.servers[i]
		if s.missed++; s.state == alive && s.missed > m.Params.Attempts {
			out.NoteOne(s.missed == m.Params.Attempts+1, "% gets no response to its polls from %, so it tries to acquire that server's Chubby lock.", m.ID, s.String())
			s.state = acquiring
		}
		s.sent = false
	}
	for i := range m.tablets {
		m.tablets[i].sent = false
	}
	if m.awaitingDirectory {
		m.readDirectory(out)
	}
	if m.op != 0 && m.tablet(m.opTablet) == nil {
		m.requestSplit(m.opTablet, out)
	}
	out.Broadcast(m.serverIDs(), Poll{m.incarnation})
	out.SetTimer(poll{}, m.Params.Poll)
	m.advance(out)
}

// onStatus handles a server's status report. A newer process implies that the server's older ones are dead.
func (m *master) onStatus(l Life, e Status, out *engine.Out) {
	if m.awaitingDirectory {
		return
	}
	s := m.server(l)
	if s == nil {
		if len(e.Tablets)+len(e.Loading) > 0 || slices.ContainsFunc(m.fenced, func(b Life) bool { return b.Server == l.Server && b.N >= l.N }) {
			return // its file is deleted, but it hasn't found out
		}
		m.servers = append(m.servers, member{Life: l, reported: true}) // a new process, started after the directory was read
		s = &m.servers[len(m.servers)-1]
	}
	s.missed = 0
	if e.Lost && s.state == alive {
		s.state, s.sent = acquiring, false
	}
	if e.Master == m.incarnation && s.state <= acquiring {
		s.reported = true
		m.reconcile(l, e)
	}
	for i := range m.servers {
		if old := &m.servers[i]; old.Server == l.Server && old.N < l.N && old.state == alive {
			old.state, old.sent = acquiring, false
		}
	}
	m.advance(out)
}

// fence advances the fencing of a process after the step at has completed. The master acquires the process's lock so it can't be reacquired,
// seals its log to block further writes, and deletes its file. Then it reassigns the tablets.
func (m *master) fence(l Life, at fenceState, ok bool, out *engine.Out) {
	s := m.server(l)
	if s == nil || s.state != at {
		return
	}
	s.sent = false
	switch {
	case !ok: // the server still holds its lock
		s.state, s.missed = alive, max(s.missed, m.Params.Attempts+1)
	case at == acquiring && m.Params.LogStaysOpen:
		s.state = deleting
	case at < deleting:
		s.state++
	default:
		if slices.ContainsFunc(m.tablets, func(a assignment) bool { return a.at == l }) {
			out.Note("% deletes %'s server file, so that process can never serve again, and reassigns its tablets.", m.ID, l.String())
		}
		m.fenced = append(slices.DeleteFunc(m.fenced, func(b Life) bool { return b.Server == l.Server && b.N < l.N }), l)
		m.servers = slices.DeleteFunc(m.servers, func(s member) bool { return s.Life == l })
		for i := range m.tablets {
			if a := &m.tablets[i]; a.at == l {
				a.stage, a.sent = unassigned, false
			}
		}
	}
	m.advance(out)
}
