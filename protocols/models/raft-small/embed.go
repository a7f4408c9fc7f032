package raftsmall

import "quorumlab/protocols/engine"

// A Server is a Raft server that another engine embeds. The engine steps it with Out.In, declares its Parts, and applies newly
// committed entries after each step.
type Server = server

// NewServer returns a node's server.
func NewServer(b engine.Birth, p Params) *Server {
	return &server{Config: engine.Config[Params]{Birth: b, Params: p}}
}

// Defaults returns the protocol's default parameters.
func Defaults() Params { return defaults() }

// Committed returns the log up to the commit index. The caller must not modify it.
func (s *server) Committed() []Entry { return s.log[:s.commit:s.commit] }

// Leads reports whether the server considers itself the leader.
func (s *server) Leads() bool { return s.status == leader }

// Parts returns the types, message kinds and monitors that a host protocol must declare.
func Parts() engine.Protocol {
	return engine.Protocol{Messages: messages(), Timers: timers(), Results: results(), Facts: facts(), Monitors: monitors(), Kinds: kinds(), Epoch: epoch}
}

const epoch = "term"

func messages() []any {
	return []any{RequestVote{}, RequestVoteReply{}, AppendEntries{}, AppendEntriesReply{}}
}
func timers() []any  { return []any{election{}, heartbeat{}} }
func results() []any { return []any{Done{}, Refused{}} }
func facts() []any   { return []any{Applied{}, Elected{}} }

func kinds() []engine.Kind {
	return []engine.Kind{
		{Name: "RequestVote", Intent: engine.Ask, Means: "a candidate requests a vote"},
		{Name: "RequestVoteReply", Intent: engine.Yes, Means: "grants or rejects the vote"},
		{Name: "AppendEntries", Intent: engine.Data, Means: "log entries and the leader's commit index; a heartbeat if it has no entries"},
		{Name: "AppendEntriesReply", Intent: engine.Ack, Means: "acknowledges entries up to an index, or reports a log mismatch"},
	}
}

// ElectionTimeout is the event of the election timer. An engine with a pre-vote holds it back until the pre-vote succeeds.
type ElectionTimeout = election

// LastLog returns the index and term of the last log entry.
func (s *server) LastLog() (index, term int) { return s.last(), s.term(s.last()) }
