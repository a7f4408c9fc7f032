package twophasespec

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// first is an RM with that status; zero when there is none.
func first(g *engine.Global, s status) engine.NodeID {
	for id, r := range engine.Each[*rm](g) {
		if r.status == s {
			return id
		}
	}
	return 0
}

// consistent is TCConsistent.
func consistent(g *engine.Global) error {
	a, c := first(g, aborted), first(g, committed)
	if a != 0 && c != 0 {
		return engine.Violated("%v aborted, but %v committed", a, c)
	}
	return nil
}

// outcome says how the transaction stands.
func outcome(g *engine.Global) string {
	if c := first(g, committed); c != 0 {
		return say.Sprintf("%v has committed and no RM has aborted", c)
	}
	if a := first(g, aborted); a != 0 {
		return say.Sprintf("%v has aborted and no RM has committed", a)
	}
	return "no RM has decided"
}

// Which limits a goal to one process.
type Which struct {
	Node engine.NodeID `arg:"true" optional:"true" help:"process to check (default: all)"`
}

func goals() []engine.Goal {
	return []engine.Goal{
		engine.When("decided", "whether every process, or the given one, has committed or aborted", decided).
			Said("{node|every process} has decided / {node|a process} is still undecided").Labeled("every process has decided"),
		engine.Measure("prepared", "number of prepared RMs; 1 or 0 for a given RM", counts(prepared)).
			Said("prepared RMs").Labeled("prepared RMs"),
		engine.Measure("committed", "number of committed RMs; 1 or 0 for a given RM", counts(committed)).
			Said("committed RMs").Labeled("committed RMs"),
		engine.Measure("aborted", "number of aborted RMs; 1 or 0 for a given RM", counts(aborted)).
			Said("aborted RMs").Labeled("aborted RMs"),
	}
}

func decided(g *engine.Global, w Which) bool {
	left := 0
	for id, r := range engine.Each[*rm](g) {
		if (w.Node == 0 || w.Node == id) && r.status != committed && r.status != aborted {
			left++
		}
	}
	for id, t := range engine.Each[*tm](g) {
		if (w.Node == 0 || w.Node == id) && t.status == working {
			left++
		}
	}
	return left == 0
}

func counts(s status) func(*engine.Global, Which) int64 {
	return func(g *engine.Global, w Which) (n int64) {
		for id, r := range engine.Each[*rm](g) {
			if (w.Node == 0 || w.Node == id) && r.status == s {
				n++
			}
		}
		return n
	}
}
