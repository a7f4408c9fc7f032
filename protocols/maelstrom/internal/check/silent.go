package check

import (
	"fmt"
	"slices"
	"time"

	"quorumlab/protocols/internal/trace"
)

const (
	// A correct node may drop a request near a fault, or while its cluster elects a leader. So without a final read, it takes this
	// many reads, each this long before and after any fault, to call a node silent.
	calmReadsMin = 5
	calmMargin   = 5 * time.Second
)

// checkSilentNodes finds a node that responded to none of its reads or polls, not even late or with an error, although it was
// running and reachable.
func checkSilentNodes(run *trace.Run) []trace.Finding {
	reads := opsWhere(run, readsState)
	first := slices.IndexFunc(reads, func(op *trace.Op) bool { return op.Out != nil })
	if first < 0 {
		return nil // checkRequestTypes reports it
	}
	answered := map[int]bool{} // by the request's ID
	for i := range run.Messages {
		if m := &run.Messages[i]; m.Request > 0 && m.To == run.Message(m.Request).From {
			answered[m.Request] = true
		}
	}
	faults := faultPeriods(run)
	calm := func(op *trace.Op) bool {
		return op.Call > reads[first].Return && !faults.overlap(op.Call-calmMargin, op.Call+calmMargin)
	}
	for _, node := range nodesOf(reads) {
		received := keepOps(reads, func(op *trace.Op) bool {
			return op.Node == node && (op.Request == 0 || run.Message(op.Request).Fate == trace.Delivered)
		})
		if len(received) == 0 || slices.ContainsFunc(received, func(op *trace.Op) bool { return op.Out != nil || answered[op.Request] }) {
			continue
		}
		calmReads, last := keepOps(received, calm), received[len(received)-1]
		throughout := last.Final && !received[0].Final
		if !throughout && len(calmReads) < calmReadsMin {
			continue
		}
		if !throughout {
			last = calmReads[len(calmReads)-1]
		}
		text := fmt.Sprintf("%s received %s and responded to none, even when no fault was in effect", node, showCount(len(received), last.Type()))
		return []trace.Finding{whyUnsuccessful(run, last).explain(run, trace.Finding{Kind: NeverAnswers, Text: text})}
	}
	return nil
}
