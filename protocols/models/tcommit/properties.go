package tcommit

import (
	"slices"

	"quorumlab/protocols/engine"
)

// consistent is TCConsistent.
func consistent(g *engine.Global) error {
	for _, n := range engine.Each[*node](g) {
		a, c := slices.Index(n.rmState, aborted), slices.Index(n.rmState, committed)
		if a >= 0 && c >= 0 {
			return engine.Violated("RM %d aborted, but RM %d committed", a+1, c+1)
		}
	}
	return nil
}

// outcome says how the transaction stands.
func outcome(g *engine.Global) string {
	for _, n := range engine.Each[*node](g) {
		switch {
		case n.count(committed) > 0:
			return "an RM has committed and none has aborted"
		case n.count(aborted) > 0:
			return "an RM has aborted and none has committed"
		}
	}
	return "no RM has decided"
}

// Which limits a goal to one resource manager.
type Which struct {
	RM int `arg:"true" optional:"true" min:"0" max:"12" help:"number of the RM, from 1 (default: all)"`
}

func goals() []engine.Goal {
	return []engine.Goal{
		engine.When("decided", "whether every RM, or the given one, has committed or aborted", func(g *engine.Global, w Which) bool {
			return counts(working)(g, w) == 0 && counts(prepared)(g, w) == 0
		}).Said("every RM has decided / an RM is still undecided").Labeled("every RM has decided"),
		engine.Measure("prepared", "number of prepared RMs; 1 or 0 for a given RM", counts(prepared)).
			Said("prepared RMs").Labeled("prepared RMs"),
		engine.Measure("committed", "number of committed RMs; 1 or 0 for a given RM", counts(committed)).
			Said("committed RMs").Labeled("committed RMs"),
		engine.Measure("aborted", "number of aborted RMs; 1 or 0 for a given RM", counts(aborted)).
			Said("aborted RMs").Labeled("aborted RMs"),
	}
}

func counts(s status) func(*engine.Global, Which) int64 {
	return func(g *engine.Global, w Which) (rms int64) {
		for _, n := range engine.Each[*node](g) {
			for i, r := range n.rmState {
				if r == s && (w.RM == 0 || w.RM == i+1) {
					rms++
				}
			}
		}
		return rms
	}
}
