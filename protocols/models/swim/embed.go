package swim

import "quorumlab/protocols/engine"

// NewMember returns a member for an engine that needs failure detection. group lists all members, including this node, sorted by ID.
//
// The engine declares the member's Parts along with its own, steps it with Out.In, beginning with Start, and polls for changes after each step:
//
//	case engine.Start:
//		n.gossip = swim.NewMember(n.Birth, swim.Defaults(), n.Of('n'))
//		out.In("serf/", n.gossip, in)
//	default:
//		out.In("serf/", n.gossip, in) // where in.For("serf/")
//	…
//	for _, c := range n.gossip.Changes() {
//		// c.Member is suspected, dead, or alive (again), as this node sees it
//	}
//
// At the start of a run, all members see each other as alive and no Change is reported. A restarted or added node knows only itself until it
// has synced with another member; it then reports a Change for each member that it learns about.
func NewMember(b engine.Birth, p Params, group []engine.NodeID) *Member {
	return &Member{Config: engine.Config[Params]{Birth: b, Params: p}, setup: setup{group: group, reportsChanges: true}}
}

// Defaults returns the settings of memberlist's DefaultLANConfig.
func Defaults() Params { return defaults() }

// A Change is a new state of another member, as seen by this one.
type Change struct {
	Member engine.NodeID
	State  State
}

// Changes returns the changes since the last call, oldest first.
func (m *Member) Changes() []Change {
	cs := m.changes
	m.changes = nil
	return cs
}

// StateOf returns this member's view of another. A member that is not in the list is Dead.
func (m *Member) StateOf(id engine.NodeID) State {
	if e := m.find(id); e != nil {
		return e.State
	}
	return Dead
}

// Parts returns the types, kinds and monitors that an embedding engine must declare.
func Parts() engine.Protocol {
	return engine.Protocol{Messages: messages(), Timers: timers(), Results: results(), Facts: facts(), Monitors: monitors(), Kinds: kinds()}
}
