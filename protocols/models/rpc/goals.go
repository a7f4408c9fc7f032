package rpc

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

// The arguments of goals.
type (
	whose struct {
		Node engine.NodeID `arg:"true" optional:"true" help:"only this node; default: all"`
	}
	ofCard struct {
		Card string `arg:"true" optional:"true" help:"only this card; default: all"`
	}
	where struct {
		Node   engine.NodeID `arg:"true" optional:"true" help:"only this service; default: all"`
		Method string        `oneof:"get read put charge subscribe" help:"only this method; default: all"`
	}
)

func goals() []engine.Goal {
	return []engine.Goal{
		engine.Measure("charged", "how many charges were made, in total or to the given card", func(g *engine.Global, f ofCard) (n int64) {
			for i, node := range g.Nodes {
				var charges []entry
				if s, ok := node.(*service); ok {
					charges = s.ledger.charges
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
		}).Said("charges[ to {card}]").
			Labeled("charges"),
		engine.Measure("arrived", "how many requests have reached a service, including retries", func(g *engine.Global, f where) (n int64) {
			for id, s := range engine.Each[*service](g) {
				for i, arrived := range s.arrived {
					if (f.Node == 0 || f.Node == id) && (f.Method == "" || f.Method == string(methods[i])) {
						n += int64(arrived)
					}
				}
			}
			return n
		}).Said("requests received[ by {node}]").
			Labeled("requests received").Now(),
		callerSum("attempts", "how many attempts were sent, including retries and hedges", "attempts[ by {node}]", func(c *caller) int { return c.attempts }).
			Labeled("attempts"),
		callerSum("wasted", "wasted work: how many times a service processed a call whose response arrived too late", "calls processed after {node|the caller} gave up", func(c *caller) int { return c.wasted }).
			Labeled("wasted work"),
		callerSum("received", "how many distinct stream messages were received", "stream messages received[ by {node}]", func(c *caller) int { return c.stream.received }).
			Labeled("stream messages received"),
		callerSum("twice", "how many duplicate stream messages were received", "duplicate stream messages[ at {node}]", func(c *caller) int { return c.stream.twice }).
			Labeled("duplicate stream messages").Aliased("duplicate-messages"),
		engine.Measure("extra", "extra attempts (retries and hedges) per 100 calls", func(g *engine.Global, f whose) int64 {
			calls, attempts := int64(0), int64(0)
			eachCaller(g, f.Node, func(c *caller) { calls, attempts = calls+int64(lives.Count(c.lastID)), attempts+int64(c.attempts) })
			if calls == 0 {
				return 0
			}
			return (100*(attempts-calls) + calls - 1) / calls
		}).Said("extra attempts per 100 calls[ by {node}]").
			Labeled("extra attempts per 100 calls").Aliased("extra-attempts").Now(),
	}
}

// eachCaller visits the caller of the given node, or of every node if it is 0.
func eachCaller(g *engine.Global, of engine.NodeID, do func(c *caller)) {
	for i, n := range g.Nodes {
		if of != 0 && of != g.IDs[i] {
			continue
		}
		switch n := n.(type) {
		case *clientPool:
			do(&n.caller)
		case *service:
			do(&n.caller)
		}
	}
}

// callerSum returns a measure that sums a counter over the callers.
func callerSum(name, help, says string, number func(c *caller) int) engine.Goal {
	return engine.Measure(name, help, func(g *engine.Global, f whose) (n int64) {
		eachCaller(g, f.Node, func(c *caller) { n += int64(number(c)) })
		return n
	}).Said(says).Now()
}
