package check

import (
	"fmt"
	"iter"
	"slices"
	"strings"
	"time"

	"quorumlab/protocols/internal/trace"
)

// never is the index of a step that did not happen.
const never = -1

// findFault returns the index of the first step in [from, to) that applies a verb to a node, or never. The node ""
// matches any.
func findFault(run *trace.Run, verb, node string, from, to int) int {
	for i := from; i < min(to, len(run.Steps)); i++ {
		fault := run.Steps[i].Fault
		if fault == nil || fault.Verb != verb {
			continue
		}
		if node == "" || slices.Contains(slices.Concat(fault.Groups...), node) {
			return i
		}
	}
	return never
}

// stepTime returns the time of a step in whole milliseconds, as the lines of an explanation start with it: "0.297s".
func stepTime(run *trace.Run, step int) string {
	return fmt.Sprintf("%.3fs", run.Steps[step].At.Truncate(time.Millisecond).Seconds())
}

// sentAt returns when a message was sent.
func sentAt(run *trace.Run, m *trace.Message) time.Duration { return run.Steps[m.Sent].At }

// sentFrom returns the messages that were sent in a step or later.
func sentFrom(run *trace.Run, step int) []trace.Message {
	first, _ := slices.BinarySearchFunc(run.Messages, step, func(m trace.Message, step int) int { return m.Sent - step })
	return run.Messages[first:]
}

// whyLost completes a sentence that starts "It is lost", for a message that was Partitioned or found its NodeDown.
func whyLost(run *trace.Run, m *trace.Message) string {
	if m.Fate == trace.NodeDown {
		return "because " + m.To + " has been killed"
	}
	for i := m.Landed; i >= 0; i-- {
		fault := run.Steps[i].Fault
		if fault == nil || fault.Verb != "partition" && fault.Verb != "cut" {
			continue
		}
		var sides []string
		for _, group := range fault.Groups {
			nodes := slices.DeleteFunc(slices.Clone(group), func(host string) bool { return !slices.Contains(run.Nodes, host) })
			sides = append(sides, strings.Join(nodes, " "))
		}
		if text := strings.Join(sides, " | "); fault.Verb == "partition" && len(text) <= shownMax {
			return "in the partition " + text
		}
		break
	}
	return fmt.Sprintf("on the cut link from %s to %s", m.From, m.To)
}

// deliveredBy reports whether a message reached its receiver in a step or earlier.
func deliveredBy(m *trace.Message, step int) bool {
	return m.Fate == trace.Delivered && m.Landed <= step
}

// wasLost reports whether a fault dropped a message.
func wasLost(m *trace.Message) bool { return m.Fate == trace.Partitioned || m.Fate == trace.NodeDown }

// recoveryFrom returns the step that ended the fault which dropped a message, or never, and a clause that describes it.
func recoveryFrom(run *trace.Run, m *trace.Message) (step int, clause string) {
	step, clause = findFault(run, "heal", "", m.Landed, len(run.Steps)), "the heal"
	if m.Fate == trace.NodeDown {
		step, clause = findFault(run, "restart", m.To, m.Landed, len(run.Steps)), "its restart"
	}
	if step != never {
		clause += " at " + stepTime(run, step)
	}
	return step, clause
}

// citeRestart cites the init that a node receives after it was killed in a step.
func citeRestart(run *trace.Run, node string, kill int) trace.Citation {
	for _, m := range sentFrom(run, kill) {
		if m.Type == "init" && m.To == node && m.Fate == trace.Delivered {
			return landed(m.ID, "%s was killed at %s, and starts again with empty memory.", node, stepTime(run, kill))
		}
	}
	return trace.Citation{}
}

// internalMessages yields the messages among nodes and services that were sent in a step or later.
func internalMessages(run *trace.Run, step int) iter.Seq[*trace.Message] {
	isClient := func(host string) bool { return strings.HasPrefix(host, "c") }
	return func(yield func(*trace.Message) bool) {
		later := sentFrom(run, step)
		for i := range later {
			if m := &later[i]; !isClient(m.From) && !isClient(m.To) && !yield(m) {
				return
			}
		}
	}
}

func namesNode(host string) bool { return strings.HasPrefix(host, "n") }
