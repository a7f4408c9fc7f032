package check

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"quorumlab/protocols/maelstrom/internal/trace"
)

// never is the index of a step that did not happen.
const never = -1

// findFault returns the index of the first step in [from, to) that applies a verb to a node, or never. The node "" matches any.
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

// stepTime returns the time of a step, for a sentence.
func stepTime(run *trace.Run, step int) string { return showTime(run.Steps[step].At) }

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
	return fmt.Sprintf("in a partition that cuts the link from %s to %s", m.From, m.To)
}

// wasLost reports whether a fault dropped a message.
func wasLost(m *trace.Message) bool { return m.Fate == trace.Partitioned || m.Fate == trace.NodeDown }
