package check

import (
	"cmp"
	"fmt"
	"slices"

	"quorumlab/protocols/internal/trace"
)

// checkEarlyCounts requires that each read before the final ones is the sum of some of the additions so far. It may lack any of
// them, because a counter is only eventually consistent.
func checkEarlyCounts(run *trace.Run, adds []*trace.Op) []trace.Finding {
	reads := slices.DeleteFunc(succeeded(run, "read"), isFinal)
	slices.SortStableFunc(reads, func(a, b *trace.Op) int { return cmp.Compare(a.Return, b.Return) })
	pending := keepOps(adds, func(add *trace.Op) bool { return add.Outcome != trace.Fail })
	possible := possibleSums(nil)
	for _, read := range reads {
		for ; len(pending) > 0 && pending[0].Call <= read.Return; pending = pending[1:] {
			possible.allow(delta(pending[0]))
		}
		if value, fits := trace.Int(read.Out["value"]); fits && possible.has(value) {
			continue
		}
		value := show(read.Out["value"])
		text := fmt.Sprintf("%s's read returned %s, which is not the sum of any of the additions that may have happened by then", read.Node, value)
		why := because(fmt.Sprintf("Those allow only values from %d to %d. A read may miss an addition, but must not count one twice, "+
			"or count one that got a definite error.", possible.low, possible.high))
		returns := sent(read.Response, "%s's read returns %s.", read.Node, value)
		return []trace.Finding{why.explain(run, trace.Finding{Kind: "impossible count", Text: text}, returns)}
	}
	return nil
}
