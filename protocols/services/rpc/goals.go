package rpc

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/lives"
)

// The forms of goals.
type (
	whose struct {
		Node engine.NodeID `arg:"true" optional:"true" help:"whose; left out: of all"`
	}
	ofCard struct {
		Card string `arg:"true" optional:"true" help:"which card; left out: any"`
	}
	where struct {
		Node   engine.NodeID `arg:"true" optional:"true" help:"at which service; left out: at all"`
		Method string        `oneof:"get read put charge subscribe" help:"which kind of call; left out: any"`
	}
)

func goals() []engine.Goal {
	return []engine.Goal{
		engine.Measure("charged", "how often cards, or that one, were charged", func(g *engine.Global, f ofCard) (n int64) {
			for i, node := range g.Nodes {
				var charges []entry
				if s, ok := node.(*service); ok {
					charges = s.books.charges
				} else if d := g.Disk(i); d != nil {
					charges = engine.Records[entry](d, diskCharges)
				}
				for j := range charges {
					if f.Card == "" || f.Card == charges[j].Card {
						n++
					}
				}
			}
			return n
		}).Said("charges[ of {card}]"),
		engine.Measure("arrived", "how many calls have come to a service", func(g *engine.Global, f where) (n int64) {
			for id, s := range engine.Each[*service](g) {
				for i, arrived := range s.arrived {
					if (f.Node == 0 || f.Node == id) && (f.Method == "" || f.Method == string(methods[i])) {
						n += int64(arrived)
					}
				}
			}
			return n
		}).Said("calls that came[ to {node}]").Now(),
		callers("attempts", "how often calls were sent", "attempts[ of {node}]", func(c *caller) int { return c.attempts }),
		callers("wasted", "how many services have worked for an answer that came too late", "works for nobody[, called by {node}]", func(c *caller) int { return c.wasted }),
		callers("received", "how many messages of streams have come", "messages that {node|callers} got", func(c *caller) int { return c.stream.received }),
		callers("twice", "how many of them have come again", "messages that came to {node|callers} twice", func(c *caller) int { return c.stream.twice }),
		engine.Measure("extra", "attempts beyond the first, for each 100 calls", func(g *engine.Global, f whose) int64 {
			made, attempts := int64(0), int64(0)
			each(g, f.Node, func(c *caller) { made, attempts = made+int64(lives.Count(c.made)), attempts+int64(c.attempts) })
			if made == 0 {
				return 0
			}
			return (100*(attempts-made) + made - 1) / made
		}).Said("attempts beyond the first[ of {node}], for each 100 calls").Now(),
	}
}

// each ranges over the callers, or has that of one node only.
func each(g *engine.Global, of engine.NodeID, do func(c *caller)) {
	for i, n := range g.Nodes {
		if of != 0 && of != g.IDs[i] {
			continue
		}
		switch n := n.(type) {
		case *crowd:
			do(&n.caller)
		case *service:
			do(&n.caller)
		}
	}
}

// callers sums up a number of the callers.
func callers(name, help, says string, number func(c *caller) int) engine.Goal {
	return engine.Measure(name, help, func(g *engine.Global, f whose) (n int64) {
		each(g, f.Node, func(c *caller) { n += int64(number(c)) })
		return n
	}).Said(says).Now()
}
