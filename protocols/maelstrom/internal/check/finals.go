package check

import (
	"fmt"
	"slices"

	"quorumlab/protocols/maelstrom/internal/trace"
)

// checkFinalReads warns of final reads that did not succeed, because their nodes' final states go unchecked.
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
	f := trace.Finding{Severity: trace.Warning, Kind: "unanswered final read", Text: text}
	return []trace.Finding{whyUnsuccessful(run, ops[0]).explain(run, f)}
}

// unansweredFinals returns the final requests that did not succeed, except polls whose client later polled all their keys.
func unansweredFinals(run *trace.Run) (ops []*trace.Op) {
	polledLater := map[logCursor]bool{}
	for _, op := range slices.Backward(opsWhere(run, func(op *trace.Op) bool { return op.Final })) {
		offsets, _ := op.In["offsets"].(trace.Object)
		repeated := len(offsets) > 0
		for key := range offsets {
			cursor := logCursor{op.Client, key}
			repeated = repeated && polledLater[cursor]
			polledLater[cursor] = polledLater[cursor] || op.Outcome == trace.OK
		}
		if op.Outcome != trace.OK && !repeated {
			ops = append(ops, op)
		}
	}
	slices.Reverse(ops)
	return ops
}
