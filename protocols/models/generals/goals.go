package generals

import "quorumlab/protocols/engine"

// Goal arguments.
type (
	attacksForm struct {
		Node engine.NodeID `arg:"true" optional:"true" help:"the general; default: the one who has attacked most often"`
	}
	loneForm attacksForm
)

// loneAttacker returns the general who has attacked alone, and how often. It can only be the sender of the last message.
func loneAttacker(g *engine.Global) (engine.NodeID, int) {
	for id, a := range engine.Each[*general](g) {
		if b, ok := engine.Find[*general](g, a.other()); ok && a.loneAttacks(b) > 0 {
			return id, a.loneAttacks(b)
		}
	}
	return 0, 0
}

func invariants() []engine.Invariant {
	return []engine.Invariant{{Name: "agreement", Title: "Both generals attack, or neither does",
		Check: func(g *engine.Global) error {
			if id, n := loneAttacker(g); n > 0 {
				return engine.Violated("%v attacked alone: its last message did not arrive before dawn", id)
			}
			return nil
		},
		Guaranteed: engine.Unless(func(p Params) string {
			if p.RequireAgreement {
				return ""
			}
			return "any number of messages"
		})}}
}

func goals() []engine.Goal {
	return []engine.Goal{
		engine.Measure("attacks", "how many times a general has attacked", func(g *engine.Global, f attacksForm) (n int64) {
			for id, a := range engine.Each[*general](g) {
				if f.Node == 0 || f.Node == id {
					n = max(n, int64(a.attacks))
				}
			}
			return n
		}).Said("attacks[ by {node}]").Labeled("attacks"),
		engine.Measure("lone-attacks", "how many times a general has attacked without the other", func(g *engine.Global, f loneForm) int64 {
			if id, n := loneAttacker(g); f.Node == 0 || f.Node == id {
				return int64(n)
			}
			return 0
		}).Said("lone attacks[ by {node}]").Labeled("lone attacks"),
	}
}
