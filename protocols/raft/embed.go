package raft

import (
	"slices"

	lib "go.etcd.io/etcd/raft/v3"

	"quorumlab/protocols/engine"
)

// A Server is a Raft server that another engine embeds to drive its own state machine. The engine creates it with NewServer, steps it
// with Out.In and declares its Parts. After each step, it applies the new entries up to Applied. A Server copies and encodes itself,
// so the rest of the node can be plain data.
//
// Entries are strings (see Enter). After a restart the server replays its whole log, and so must the engine. It takes no snapshots,
// because those can only hold this package's key-value store.
type Server struct {
	own    *server
	stayed bool // whether the last step called Out.Stays
}

// A Host is a node that embeds a Server. Invariants and goals use it to find the server.
type Host interface{ Raft() *Server }

// Events that an engine passes to its server with Out.In. They are not protocol commands.
type (
	// Enter proposes Text as a log entry; a follower forwards it to the leader. The proposal is silently dropped if it is lost or there is
	// no leader. Tag is metadata that is never displayed, such as which request is waiting for the entry.
	Enter struct{ Text, Tag string }
	// Confirm starts a ReadIndex request (thesis §6.4). Confirmed returns Name once the read index is applied locally. It replaces any
	// earlier request. A lost request is not reported, and may be retried with the same name.
	Confirm struct{ Name string }
)

// NewServer returns a node's server, with log compaction disabled.
func NewServer(b engine.Birth, p Params) Server {
	p.Compact = 0
	return Server{own: &server{Config: engine.Config[Params]{Birth: b, Params: p}, hosted: true}}
}

// Defaults returns the protocol's default parameters.
func Defaults() Params { return defaults() }

// Step handles one input.
func (s *Server) Step(in engine.Input, out *engine.Out) {
	s.own.Step(in, out)
	s.stayed = out.Stayed()
}

// Stayed reports whether the last step left the observable state unchanged, in which case the host may call Out.Stays.
func (s *Server) Stayed() bool { return s.stayed }

// View draws the server, without the key-value store.
func (s *Server) View(v *engine.View) { s.own.View(v) }

// Applied returns the index of the last applied entry, or 0 if there is none.
func (s *Server) Applied() uint64 { return s.own.store.applied }

// Entry returns the entry at an index and its term. Text is empty for entries that the library created, such as a new leader's no-op.
func (s *Server) Entry(index uint64) (e Enter, term uint64) {
	entry := s.own.log.at(index)
	if q, ok := requestOf(entry); ok {
		e = Enter{q.Op.Value, q.Op.Old}
	}
	return e, entry.Term
}

// Confirmed returns and clears the names of completed Confirm requests.
func (s *Server) Confirmed() []string {
	names := s.own.confirmed
	s.own.confirmed = nil
	return names
}

// Leader returns the leader known to this server, or zero if there is none.
func (s *Server) Leader() engine.NodeID {
	if s.own.rn == nil || s.own.halted != "" {
		return 0
	}
	return serverID(s.own.raft.lead())
}

// Term returns the server's current term.
func (s *Server) Term() uint64 { return s.own.raft.term() }

// Leads reports whether the server considers itself the leader.
func (s *Server) Leads() bool { return s.Leader() == s.own.ID }

// Ended reports whether the server has halted.
func (s *Server) Ended() bool { return s.own.Ended() }

// AppendCanon appends the canonical encoding of all state that affects the server's behavior.
func (s *Server) AppendCanon(b []byte) []byte {
	b = append(b, flag(s.own.rn != nil))
	b = s.own.AppendState(b)
	return appendStrings(b, s.own.confirmed)
}

func appendStrings(b []byte, list []string) []byte {
	b = appendUints(b, []uint64{uint64(len(list))})
	for _, s := range list {
		b = appendString(b, s)
	}
	return b
}

// CopyCanon gives dst, a copy of s, its own clone of the server.
func (s *Server) CopyCanon(dst any) { dst.(*Server).own = s.own.Clone().(*server) }

// Parts returns the declarations and goals that a host protocol must include.
func Parts() engine.Protocol {
	own, logs := goals(), panels()[:1]
	logs[0].Widget = "" // the host draws its own stage
	return engine.Protocol{Messages: messages(), Timers: slices.Concat(timers(), leases()), Facts: facts(), Kinds: kindsOfServers(), Epoch: epoch, Statuses: statusesOfServers(), Panels: logs,
		Invariants: invariants(), Monitors: monitors(), Spans: spans(),
		Goals: slices.DeleteFunc(own, func(g engine.Goal) bool { return !slices.Contains(hosted, g.Name) })}
}

// hosted lists the goals that do not depend on the key-value store.
var hosted = []string{"leader", "follower", "candidate", "leaders", "term", "commit", "last"}

// enter proposes the host's entry. It has no request ID, so it is never deduplicated.
func (s *server) enter(e Enter, out *engine.Out) {
	o := op{Verb: verbText, Value: e.Text, Old: e.Tag}
	if err := s.rn.Propose(appendRequest(nil, &request{Op: o})); err != nil {
		out.Note("% cannot propose %: no leader is known.", s.ID, o.label())
	}
}

// confirm requests a read index for the host.
func (s *server) confirm(e Confirm) (asked bool) {
	if s.raft.lead() == lib.None {
		return false
	}
	s.reads = []reading{{Context: e.Name}} // replaces any earlier request
	s.rn.ReadIndex([]byte(e.Name))
	return true
}
