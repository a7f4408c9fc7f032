package check

import (
	"fmt"
	"slices"

	"quorumlab/protocols/internal/trace"
)

// checkFinalReads reports a node whose final state is unknown, because its final reads did not succeed.
func checkFinalReads(run *trace.Run) []trace.Finding {
	ops := unansweredFinals(run)
	if len(ops) == 0 {
		return nil
	}
	text := fmt.Sprintf("%s's final %s got %s, although all faults had ended",
		ops[0].Node, ops[0].Type(), showOutcome(ops[0]))
	if len(ops) > 1 {
		text += fmt.Sprintf("; %d final requests did not succeed", len(ops))
	}
	f := trace.Finding{Severity: trace.NotChecked, Kind: "unanswered final read", Text: text}
	return []trace.Finding{whyUnsuccessful(run, ops[0]).explain(run, f)}
}

// unansweredFinals returns the final reads and polls that did not succeed, except reads of a node that answered another client's, and polls
// whose client later polled all their keys.
func unansweredFinals(run *trace.Run) (ops []*trace.Op) {
	read := nodesOf(keepOps(succeeded(run, "read"), isFinal))
	polledLater := map[logCursor]bool{}
	for _, op := range slices.Backward(keepOps(opsWhere(run, isFinal), readsState)) {
		offsets, _ := op.In["offsets"].(trace.Object)
		repeated := len(offsets) > 0
		for key := range offsets {
			cursor := logCursor{op.Client, key}
			repeated = repeated && polledLater[cursor]
			polledLater[cursor] = polledLater[cursor] || op.Outcome == trace.OK
		}
		if op.Outcome != trace.OK && !repeated && !slices.Contains(read, op.Node) {
			ops = append(ops, op)
		}
	}
	slices.Reverse(ops)
	return ops
}

func isFinal(op *trace.Op) bool { return op.Final }

func readsState(op *trace.Op) bool { return op.Type() == "read" || op.Type() == "poll" }
