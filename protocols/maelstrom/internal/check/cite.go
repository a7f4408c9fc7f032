package check

import (
	"cmp"
	"fmt"
	"slices"

	"quorumlab/protocols/internal/trace"
)

// sent cites the sending of a message.
func sent(message int, format string, args ...any) trace.Citation {
	return trace.Citation{Message: message, Text: fmt.Sprintf(format, args...)}
}

// landed cites the arrival or loss of a message.
func landed(message int, format string, args ...any) trace.Citation {
	return trace.Citation{Message: message, Landed: true, Text: fmt.Sprintf(format, args...)}
}

// evidence takes citations with the most important first, and returns as many as a finding can have, in order of time. It leaves out
// those of events that the run lacks, such as the response after a timeout.
func evidence(run *trace.Run, citations ...trace.Citation) []trace.Citation {
	var kept []trace.Citation
	for _, c := range citations {
		happened := c.Message > 0 && (!c.Landed || run.Message(c.Message).Fate != trace.InFlight)
		repeated := slices.ContainsFunc(kept, func(k trace.Citation) bool { return k.Message == c.Message && k.Landed == c.Landed })
		if happened && !repeated && len(kept) < trace.EvidenceMax {
			kept = append(kept, c)
		}
	}
	slices.SortStableFunc(kept, func(a, b trace.Citation) int {
		return cmp.Or(cmp.Compare(run.Step(a), run.Step(b)), cmp.Compare(a.Message, b.Message))
	})
	return kept
}

// succeeded returns the operations of one type that succeeded, in order of their calls.
func succeeded(run *trace.Run, requestType string) []*trace.Op {
	return opsWhere(run, func(op *trace.Op) bool { return op.Outcome == trace.OK && op.Type() == requestType })
}
