package multipaxos

import (
	"iter"

	"quorumlab/protocols/engine"
)

// Goal arguments. An omitted field matches anything.
type (
	statusForm struct {
		Node   engine.NodeID `arg:"true" optional:"true" help:"the server; default: any"`
		Ballot int           `help:"the ballot; default: any"`
	}
	serverForm struct {
		Node engine.NodeID `arg:"true" optional:"true" help:"the server; default: the highest value on any server"`
	}
	valueForm struct {
		Value string        `arg:"true" help:"the value"`
		Node  engine.NodeID `arg:"true" optional:"true" help:"the server; default: any"`
	}
	noForm struct{}
)

// goals uses the same names as raft-small, so that one scenario can run on both.
func goals() []engine.Goal {
	is := func(name, help string, want status) engine.Goal {
		return engine.When(name, help, func(g *engine.Global, f statusForm) bool {
			for _, s := range among(g, f.Node) {
				if s.status == want && (f.Ballot == 0 || f.Ballot == s.ballot) {
					return true
				}
			}
			return false
		})
	}
	highest := func(name, help string, of func(s *server) int) engine.Goal {
		return engine.Measure(name, help, func(g *engine.Global, f serverForm) (n int64) {
			for _, s := range among(g, f.Node) {
				n = max(n, int64(of(s)))
			}
			return n
		})
	}
	return []engine.Goal{
		is("leader", "whether a server is the leader", leader).
			Said("{node|a server} is the leader[ with ballot {ballot}] / leadership[ in ballot {ballot}] is not held by {node|any server}").
			Labeled("a leader is elected").Now(),
		is("follower", "whether a server is a follower: neither the leader nor in phase 1", acceptor).
			Said("{node|a server} is a follower[ in ballot {ballot}] / the followers[ in ballot {ballot}] do not include {node|any server}").
			Labeled("a server is a follower").Now(),
		is("candidate", "whether a server is in phase 1, collecting promises", preparing).
			Said("{node|a server} is collecting promises[ for ballot {ballot}] / promises[ for ballot {ballot}] are not being collected by {node|any server}").
			Labeled("a server starts phase 1"),
		engine.Measure("leaders", "the number of servers that consider themselves leader", countLeaders).
			Said("leaders").
			Labeled("leaders").Now(),
		engine.When("leaderless", "whether no server considers itself leader", func(g *engine.Global, f noForm) bool {
			return countLeaders(g, f) == 0
		}).Said("there is no leader / there is a leader").
			Labeled("there is no leader").Now(),
		highest("ballot", "a server's ballot, or the highest ballot in the cluster", func(s *server) int { return s.ballot }).Said("ballot[ of {node}]").
			Labeled("ballot"),
		highest("commit", "the slot up to which a server has learned every chosen value", func(s *server) int { return s.known }).Said("chosen slots[ known to {node}]").
			Labeled("chosen slots"),
		highest("last", "a server's last filled slot, or the highest in the cluster", (*server).last).
			Said("filled slots[ on {node}]").
			Labeled("last filled slot"),
		engine.Measure("stored", "the number of servers that store this value in a slot", countStored).
			Said("servers that store {value}").
			Labeled("servers that store a value"),
		engine.When("committed", "whether this value is known to be chosen", isCommitted).
			Said("{value} is chosen / {value} is not known to be chosen").
			Labeled("a value is chosen"),
		engine.When("agree", "whether all running members are in the leader's ballot and have learned all of its slots", allAgree).
			Said("all logs are identical / the logs have not converged").
			Labeled("all logs converge"),
	}
}

// among iterates over the running servers, or only over node if it is not zero.
func among(g *engine.Global, node engine.NodeID) iter.Seq2[engine.NodeID, *server] {
	return func(yield func(engine.NodeID, *server) bool) {
		for id, s := range engine.Each[*server](g) {
			if (node == 0 || node == id) && !yield(id, s) {
				return
			}
		}
	}
}

func countLeaders(g *engine.Global, _ noForm) (n int64) {
	for _, s := range among(g, 0) {
		if s.status == leader {
			n++
		}
	}
	return n
}

// has reports whether any slot holds value. If chosen is true, only slots known to be chosen count.
func (s *server) has(value string, chosen bool) bool {
	for _, x := range s.log {
		if x.value == value && (x.chosen || !chosen && x.ballot > 0) {
			return true
		}
	}
	return false
}

func countStored(g *engine.Global, f valueForm) (n int64) {
	for _, s := range among(g, f.Node) {
		if s.has(f.Value, false) {
			n++
		}
	}
	return n
}

func isCommitted(g *engine.Global, f valueForm) bool {
	for _, s := range among(g, f.Node) {
		if s.has(f.Value, true) {
			return true
		}
	}
	return false
}

// allAgree reports whether every running member is in the latest leader's ballot and has learned all of its slots.
func allAgree(g *engine.Global, _ noForm) bool {
	var first *server
	for _, s := range among(g, 0) {
		if s.status == leader && (first == nil || s.ballot > first.ballot) {
			first = s
		}
	}
	if first == nil {
		return false
	}
	for _, s := range among(g, 0) {
		if !s.outside() && (s.ballot != first.ballot || s.known != first.last()) {
			return false
		}
	}
	return true
}
