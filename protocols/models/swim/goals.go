package swim

import (
	"slices"

	"quorumlab/protocols/engine"
)

type aboutForm struct {
	Member engine.NodeID `arg:"true"`
	To     engine.NodeID `help:"count only this member's view"`
}

func goals() []engine.Goal {
	thinks := func(name, help, label, says string, s State) engine.Goal {
		return engine.Measure(name, help, func(g *engine.Global, f aboutForm) (n int64) {
			if !slices.Contains(g.IDs, f.Member) {
				return 0 // a node that never existed is not dead
			}
			for id, m := range engine.Each[*Member](g) {
				if id != f.Member && (f.To == 0 || f.To == id) && m.StateOf(f.Member) == s {
					n++
				}
			}
			return n
		}).Labeled(label).Said(says).Now()
	}
	return []engine.Goal{
		thinks("alive", "how many other members see a member as alive", "members that see a member as alive",
			"members[ (only {to})] that see {member} as alive", Alive),
		thinks("suspected", "how many other members suspect a member", "members that suspect a member",
			"members[ (only {to})] that suspect {member}", Suspect),
		thinks("dead", "how many other members see a member as dead", "members that see a member as dead",
			"members[ (only {to})] that see {member} as dead", Dead),
		engine.Measure("false-deaths", "how many running members another member sees as dead", falseDeaths).
			Aliased("false-positives").Labeled("false positives").Said("running members that another member sees as dead").Now(),
	}
}

func falseDeaths(g *engine.Global, _ struct{}) (n int64) {
	for id := range engine.Each[*Member](g) {
		for _, m := range engine.Each[*Member](g) {
			if m.StateOf(id) == Dead {
				n++
				break
			}
		}
	}
	return n
}
