package engine

import "iter"

// A Snapshot is a read-only view of a whole run at one moment. A protocol draws its [Scene] from one, and its incidents choose their
// targets from one.
type Snapshot struct {
	// Global has every node that has started and has not been removed. A crashed node is there too, as it was at the crash, without the
	// writes that had not reached its disk.
	Global

	// Running is the state as an [Audit] sees it: crashed nodes are nil, and have their disks.
	Running *Global

	Now      Time
	Params   any      // of the protocol's parameter type
	Members  []Member // in the order of Global.IDs, without removed nodes
	Impaired bool     // a link is cut, lossy or slow
	Loaded   bool     // a load without an end is sending commands
	History  History
	Past     Past
	Links    Links

	// These are the results of the protocol's Audit.
	Lost, Duplicated, Stale, FailedButApplied, Waiting []Harm
	// Violations has the first violation of each invariant, guaranteed or not. Name is the invariant's, and Text says what was wrong.
	Violations Moments
}

// A Member is what the simulator knows about a node.
type Member struct {
	ID     NodeID
	Role   string
	Status Status // the zero value if it has none
	Epoch  int64
	Clock  Time // the reading of the node's own clock

	Down, Paused, Slow bool
	Outside            bool // its role is a client's
	Wiped              bool // it is down and has lost its disk, so nothing is left of the state that it had
}

// Links are the simulator's present state of the nodes and links, whichever actions have led to it.
type Links interface {
	// Passes reports whether messages from one node get to be handled by another. They don't if either is down, paused or waits for a
	// person, or if the link is cut, loses everything or holds everything. A slow link passes, and so does one that stops only some
	// messages: [Past.Heard] shows what has really arrived. For one node, it reports whether that runs.
	Passes(from, to NodeID) bool
}

// Connected reports whether messages pass between two nodes in both directions.
func (s *Snapshot) Connected(a, b NodeID) bool {
	return s.Links.Passes(a, b) && s.Links.Passes(b, a)
}

// A History gives access to the client operations so far.
type History interface {
	// Count returns the number of operations. Their IDs are 1 to Count.
	Count() int
	// Op returns an operation.
	Op(id OpID) Op
	// Totals counts one client's operations, or all clients' if client is 0.
	Totals(client NodeID) Totals
}

// Totals are counts of client operations. Failed includes those whose outcome is unknown.
type Totals struct{ Sent, Acknowledged, Failed, Open int }

// Member returns the member with an ID, or the zero value if there is none.
func (s *Snapshot) Member(id NodeID) Member {
	for i := range s.Members {
		if s.Members[i].ID == id {
			return s.Members[i]
		}
	}
	return Member{}
}

// Select returns the IDs of the members that match, in order.
func (s *Snapshot) Select(match func(Member) bool) (ids []NodeID) {
	for i := range s.Members {
		if match(s.Members[i]) {
			ids = append(ids, s.Members[i].ID)
		}
	}
	return ids
}

// OfRole returns the IDs of a role's members, running or not.
func (s *Snapshot) OfRole(role string) []NodeID {
	return s.Select(func(m Member) bool { return m.Role == role })
}

// Recent ranges over the last n client operations, newest first.
func (s *Snapshot) Recent(n int) iter.Seq[Op] {
	return func(yield func(Op) bool) {
		count := s.History.Count()
		for id := count; id > max(0, count-n) && yield(s.History.Op(OpID(id))); id-- {
		}
	}
}
