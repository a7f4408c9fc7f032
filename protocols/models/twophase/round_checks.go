package twophase

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/bank"
)

// roundChecks extend atomicity to the coordinator, whose decision is what the client hears.
func roundChecks() []engine.RoundCheck {
	return []engine.RoundCheck{{Name: "atomicity", Title: "No transaction commits at one node and aborts at another",
		New: func() func(*engine.Global) error { return logsAgree }}}
}

// logsAgree checks that no transaction has both a commit record and an abort record. A round is too short for a checkpoint.
func logsAgree(g *engine.Global) error {
	for i, committer := range g.Nodes {
		for _, commit := range recordsOf(committer) {
			if commit.Kind != bank.Committing {
				continue
			}
			for j, other := range g.Nodes {
				for _, r := range recordsOf(other) {
					if r.Kind == bank.Aborting && r.ID == commit.ID {
						return engine.Violated("%v committed %s, but %v aborted it", g.IDs[i], r.Tx, g.IDs[j])
					}
				}
			}
		}
	}
	return nil
}

func recordsOf(n engine.Node) []bank.Record {
	switch n := n.(type) {
	case *participant:
		return n.Log
	case *coordinator:
		return n.log
	}
	return nil
}
