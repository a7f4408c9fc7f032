package raftsmall

import (
	"iter"
	"slices"

	"quorumlab/protocols/engine"
)

// The forms of goals. A field that is left out means any.
type (
	statusForm struct {
		Node engine.NodeID `arg:"true" optional:"true" help:"the server; default: any"`
		Term int           `help:"the term; default: any"`
	}
	serverForm struct {
		Node engine.NodeID `arg:"true" optional:"true" help:"the server; default: the highest value on any server"`
	}
	indexForm struct {
		Node  engine.NodeID `arg:"true" optional:"true" help:"the server; default: any"`
		Index int           `help:"the log index; default: the last entry"`
	}
	entryForm struct {
		Value string        `arg:"true" help:"the entry's value"`
		Node  engine.NodeID `arg:"true" optional:"true" help:"the server; default: any"`
	}
	lostForm struct {
		Value string `arg:"true" help:"the entry's value"`
	}
	memberForm struct {
		Node engine.NodeID `arg:"true" help:"the server"`
		Of   engine.NodeID `help:"the server whose latest configuration to use; default: the one with the most up-to-date log"`
	}
	termForm struct {
		Term int `help:"the term; default: any"`
	}
	jointForm struct {
		Node engine.NodeID `arg:"true" optional:"true" help:"the server whose latest configuration to use; default: any"`
	}
	noForm struct{}
)

func goals() []engine.Goal {
	is := func(name, help string, want status) engine.Goal {
		return engine.When(name, help, func(g *engine.Global, f statusForm) bool {
			for _, s := range chosen(g, f.Node) {
				if s.status == want && (f.Term == 0 || f.Term == s.Term) {
					return true
				}
			}
			return false
		})
	}
	return []engine.Goal{
		is("leader", "whether a server is the leader", leader).
			Said("{node|a server} is the leader[ of term {term}] / leadership[ of term {term}] is not held by {node|any server}").
			Labeled("a leader is elected").Now(),
		is("follower", "whether a server is a follower", follower).
			Said("{node|a server} is a follower[ in term {term}] / the followers[ in term {term}] do not include {node|any server}").
			Labeled("a server is a follower").Now(),
		is("candidate", "whether a server is a candidate", candidate).
			Said("{node|a server} is a candidate[ in term {term}] / the candidates[ in term {term}] do not include {node|any server}").
			Labeled("an election starts"),
		engine.Measure("leaders", "the number of servers that consider themselves leader", countLeaders).
			Said("leaders[ of term {term}]").
			Labeled("leaders").Now(),
		engine.When("leaderless", "whether no server considers itself leader", func(g *engine.Global, _ noForm) bool {
			return countLeaders(g, termForm{}) == 0
		}).Said("there is no leader / there is a leader").
			Labeled("there is no leader").Now(),
		engine.Measure("term", "a server's current term, or the highest term in the cluster", highestTerm).
			Said("term[ of {node}]").
			Labeled("term"),
		engine.Measure("commit", "a server's commit index; with index=, 0 until it reaches that index", highestCommit).
			Said("committed entries[ on {node}]").
			Labeled("commit index"),
		engine.Measure("last", "a server's last log index, or the highest in the cluster", highestLast).
			Said("log entries[ on {node}]").
			Labeled("last log index"),
		engine.Measure("stored", "the number of logs that contain an entry with this value", countStored).
			Said("logs that contain {value}").
			Labeled("logs that contain a value"),
		engine.When("committed", "whether an entry with this value is committed", isCommitted).
			Said("{value} is committed / {value} is not committed").
			Labeled("a value is committed"),
		engine.When("lost", "whether no future leader can have an entry with this value, because a leader that has committed an entry in its own term lacks it", isLost).
			Said("{value} is lost / {value} is not lost").
			Labeled("a value is lost"),
		engine.Measure("voters", "the number of voters in a server's latest configuration (default: the latest leader's); under C_old,new, the old configuration counts", countVoters).
			Said("voters").
			Labeled("voters"),
		engine.When("member", "whether a server is a member; during a change, of either configuration", isMember).
			Said("{node} is a member / {node} is not a member").
			Labeled("a server is a member"),
		engine.When("joint", "whether the joint configuration C_old,new is in effect", isJoint).
			Said("joint consensus is in effect / joint consensus is not in effect").
			Labeled("joint consensus begins"),
		engine.When("agree", "whether all running members have the same log and have applied all of it", allAgree).
			Said("all logs are identical and applied / the logs have not converged").
			Labeled("all logs converge"),
	}
}

// chosen ranges over one server, or all of those that are up.
func chosen(g *engine.Global, node engine.NodeID) iter.Seq2[engine.NodeID, *server] {
	return func(yield func(engine.NodeID, *server) bool) {
		for id, s := range engine.Each[*server](g) {
			if (node == 0 || node == id) && !yield(id, s) {
				return
			}
		}
	}
}

func countLeaders(g *engine.Global, f termForm) (n int64) {
	for _, s := range chosen(g, 0) {
		if s.status == leader && (f.Term == 0 || f.Term == s.Term) {
			n++
		}
	}
	return n
}

func highestTerm(g *engine.Global, f serverForm) (n int64) {
	for _, s := range chosen(g, f.Node) {
		n = max(n, int64(s.Term))
	}
	return n
}

func highestCommit(g *engine.Global, f indexForm) (n int64) {
	for _, s := range chosen(g, f.Node) {
		if s.commit >= f.Index {
			n = max(n, int64(s.commit))
		}
	}
	return n
}

func highestLast(g *engine.Global, f serverForm) (n int64) {
	for _, s := range chosen(g, f.Node) {
		n = max(n, int64(s.last()))
	}
	return n
}

// says tells whether one of the first entries has a value.
func (s *server) says(value string, upTo int) bool {
	return slices.ContainsFunc(s.log[:upTo], func(e Entry) bool { return !e.isConfig() && e.Value == value })
}

func countStored(g *engine.Global, f entryForm) (n int64) {
	for _, s := range chosen(g, f.Node) {
		if s.says(f.Value, s.last()) {
			n++
		}
	}
	return n
}

func isCommitted(g *engine.Global, f entryForm) bool {
	for _, s := range chosen(g, f.Node) {
		if s.says(f.Value, s.commit) {
			return true
		}
	}
	return false
}

// ruling is the leader of the highest term; nil for none.
func ruling(g *engine.Global) (first *server) {
	for _, s := range chosen(g, 0) {
		if s.status == leader && (first == nil || s.Term > first.Term) {
			first = s
		}
	}
	return first
}

// isLost rests on the safety of the protocol: whatever a later leader has, it has what this one has committed.
func isLost(g *engine.Global, f lostForm) bool {
	s := ruling(g)
	return s != nil && s.commit > 0 && s.term(s.commit) == s.Term && !s.says(f.Value, s.last())
}

func countVoters(g *engine.Global, f serverForm) int64 {
	s := ruling(g)
	if f.Node != 0 {
		s, _ = engine.Find[*server](g, f.Node)
	} else if s == nil {
		s = foremost(g)
	}
	if s == nil {
		return 0
	}
	now := s.newest()
	if now.joint() {
		return int64(now.Old.size())
	}
	return int64(now.New.size())
}

// foremost is the server with the most up-to-date log; nil when none is up.
func foremost(g *engine.Global) (most *server) {
	for _, s := range chosen(g, 0) {
		if most == nil || !s.upToDate(most.term(most.last()), most.last()) {
			most = s
		}
	}
	return most
}

func isMember(g *engine.Global, f memberForm) bool {
	s := foremost(g)
	if f.Of != 0 {
		s, _ = engine.Find[*server](g, f.Of)
	}
	return s != nil && s.newest().all().has(f.Node)
}

func isJoint(g *engine.Global, f jointForm) bool {
	for _, s := range chosen(g, f.Node) {
		if s.newest().joint() {
			return true
		}
	}
	return false
}

func allAgree(g *engine.Global, _ noForm) bool {
	first := foremost(g)
	if first == nil || first.last() == 0 {
		return false
	}
	for id, s := range chosen(g, 0) {
		if first.newest().all().has(id) && (s.commit != s.last() || !slices.Equal(s.log, first.log)) {
			return false
		}
	}
	return true
}
