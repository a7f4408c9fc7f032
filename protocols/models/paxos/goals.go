package paxos

import "quorumlab/protocols/engine"

// Goal arguments. An omitted field matches anything.
type (
	valueForm struct {
		Node  engine.NodeID `arg:"true" optional:"true" help:"the server; default: any"`
		Value string        `help:"the value; default: any"`
	}
	serverForm struct {
		Node engine.NodeID `arg:"true" optional:"true" help:"the server; default: the highest value on any server"`
	}
	choicesForm struct{}
)

func goals() []engine.Goal {
	return []engine.Goal{
		valueGoal("learned", "whether a server has learned the chosen value", func(s *server) string { return s.chosen }).
			Said("{node|a server} has learned {value|a value} / {value|a value} has not been learned by {node|any server}").Labeled("a value is learned"),
		valueGoal("voted", "whether a server has accepted a value; with value=, whether that is the last one it accepted", func(s *server) string { return s.Value }).
			Said("{node|a server} has accepted {value|a value} / {value|a value} is not accepted by {node|any server}").Labeled("a value is accepted").Aliased("accepted"),
		valueGoal("proposes", "whether a proposer is in phase 2, asking acceptors to accept a value", func(s *server) string {
			if s.phase != proposing {
				return ""
			}
			return s.proposal
		}).Said("{node|a server} is proposing {value|a value} / {value|a value} is not being proposed by {node|any server}").Labeled("a proposer starts phase 2"),
		engine.Measure("ballot", "the highest ballot promised by a server, or by any server", func(g *engine.Global, f serverForm) (b int64) {
			for id, s := range engine.Each[*server](g) {
				if f.Node == 0 || f.Node == id {
					b = max(b, int64(s.Promised))
				}
			}
			return b
		}).Said("ballot[ of {node}]").Labeled("highest promised ballot"),
		engine.Measure("choices", "how many different values a new ballot could get chosen, depending on which quorum responds; 2 or more means that the state is bivalent",
			func(g *engine.Global, _ choicesForm) int64 { return int64(len(choices(g))) }).
			Said("values that a new ballot could get chosen").Labeled("values a new ballot could choose"),
	}
}

// valueGoal returns a goal that matches a per-server value.
func valueGoal(name, help string, value func(s *server) string) engine.Goal {
	return engine.When(name, help, func(g *engine.Global, f valueForm) bool {
		for id, s := range engine.Each[*server](g) {
			if v := value(s); v != "" && (f.Node == 0 || f.Node == id) && (f.Value == "" || f.Value == v) {
				return true
			}
		}
		return false
	})
}
