package cluster

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"quorumlab/protocols/internal/trace"
	"quorumlab/protocols/maelstrom/internal/service"
)

// These are the findings that end a run early.

// Stalled is the kind of finding for a guest that never waits.
const Stalled = "node stalled"

func (w *world) exited(m *machine, how string) trace.Finding {
	f := trace.Finding{Kind: "node exited", Text: m.name + " " + how, Detail: m.tail.String(), Evidence: w.lastReceived(m)}
	lines := strings.Split(f.Detail, "\n")
	switch {
	case beginsPanic(lines[0]):
		f.Hint = "It printed: " + excerpt([]byte(lines[0]))
	case f.Detail == "" || strings.HasSuffix(how, "status 0"):
		f.Hint = "A node has to keep running until its standard input ends."
	default:
		f.Hint = "Its last line of standard error was: " + excerpt([]byte(lines[len(lines)-1]))
	}
	return f
}

// lastReceived cites the last message that a node's process received, if there is one.
func (w *world) lastReceived(m *machine) []trace.Citation {
	for _, s := range slices.Backward(w.run.Steps[:m.lastStep+1]) {
		if s.Host != m.name {
			continue
		}
		if s.Fault != nil {
			return nil
		}
		if s.Message > 0 {
			got := w.run.Message(s.Message)
			text := fmt.Sprintf("%s receives its last message, from %s: %s.", m.name, got.From, excerpt(got.Body))
			return []trace.Citation{{Message: got.ID, Landed: true, Text: text}}
		}
	}
	return nil
}

func (w *world) notAMessage(m *machine, line []byte, problem error) trace.Finding {
	return trace.Finding{
		Kind:     "invalid output",
		Text:     fmt.Sprintf("%s printed a line that %v: %s", m.name, problem, cmp.Or(excerpt(line), `""`)),
		Hint:     `Each line of standard output must be one message, {"src": …, "dest": …, "body": {…}}. Write logs to standard error.`,
		Evidence: w.lastReceived(m),
	}
}

func (w *world) unknownHost(m *machine, line []byte, field, name string) trace.Finding {
	nodes := strings.Join(w.Nodes, ", ")
	if len(w.Nodes) > 5 {
		nodes = w.Nodes[0] + " … " + w.Nodes[len(w.Nodes)-1]
	}
	f := trace.Finding{
		Kind:     "unknown " + map[string]string{"src": "source", "dest": "destination"}[field],
		Text:     fmt.Sprintf("%s sent a message whose %s is %s, which does not exist: %s", m.name, field, quote(name), excerpt(line)),
		Hint:     fmt.Sprintf("Expected a node (%s), a client, or a service (%s).", nodes, strings.Join(service.Names(), ", ")),
		Evidence: w.lastReceived(m),
	}
	if m.phase == started {
		f.Hint = "A node learns its own name and the others' from init, so it has to wait for that before it sends."
	}
	return f
}

func (w *world) malformedResponse(op *trace.Op, response int, problem string) trace.Finding {
	m := w.run.Message(response)
	return trace.Finding{
		Kind: "malformed response",
		Text: fmt.Sprintf("%s's response to %s %s", m.From, op.Type(), problem),
		Hint: "Expected " + w.workload.Expected(op.Type()) + ", with no other field but msg_id.",
		Evidence: append(w.requested(op),
			trace.Citation{Message: response, Text: fmt.Sprintf("%s responds with %s.", m.From, excerpt(m.Body))}),
	}
}

func (w *world) requested(op *trace.Op) []trace.Citation {
	text := fmt.Sprintf("%s sends %s %s.", op.Client, op.Node, excerpt(w.run.Message(op.Request).Body))
	return []trace.Citation{{Message: op.Request, Text: text}}
}

func (w *world) strayResponse(c *call) trace.Finding {
	return w.malformedResponse(&c.op, c.stray, fmt.Sprintf(`does not have %v, the request's msg_id, in "in_reply_to"`, c.op.In["msg_id"]))
}

// notSetUp explains an init or a topology that did not succeed.
func (w *world) notSetUp(m *machine, c *call) trace.Finding {
	request := c.op.Type()
	f := trace.Finding{
		Kind:     "no response to " + request,
		Text:     fmt.Sprintf("%s did not answer %s within %v", m.name, request, initTimeout),
		Hint:     "Expected " + w.workload.Expected(request) + ". Flush standard output after each message.",
		Detail:   m.tail.String(),
		Evidence: w.requested(&c.op),
	}
	switch {
	case c.op.Out != nil:
		response := excerpt(w.run.Message(c.op.Response).Body)
		f.Kind, f.Text = request+" failed", fmt.Sprintf("%s answered %s with %s", m.name, request, response)
		f.Hint = "Expected " + w.workload.Expected(request) + "."
		f.Evidence = append(f.Evidence, trace.Citation{Message: c.op.Response, Text: m.name + " responds with an error."})
	case c.stray > 0:
		return w.strayResponse(c)
	case len(m.stdout) > 0:
		f.Hint = "It printed this, but no newline: " + excerpt(m.stdout)
	}
	return f
}

func (w *world) stalled(m *machine, onMessage bool) trace.Finding {
	f := trace.Finding{
		Severity: trace.NotChecked,
		Kind:     Stalled,
		Text:     m.name + " computed for 10 s of real time without waiting",
		Hint: "In virtual time a goroutine is never preempted, so a loop has to block or sleep. " +
			"Look for a loop that does neither, or use --time real.",
	}
	if onMessage {
		f.Evidence = w.lastReceived(m)
	}
	return f
}

func lineTooLong(m *machine) trace.Finding {
	return trace.Finding{
		Severity: trace.NotChecked,
		Kind:     "line too long",
		Text:     fmt.Sprintf("%s printed a line above the limit of %d MiB: %s", m.name, lineMax>>20, excerpt(m.stdout)),
		Hint:     "End each message with a newline, and send less in one message.",
	}
}

func historyTooLarge() trace.Finding {
	return trace.Finding{
		Severity: trace.NotChecked,
		Kind:     "history too large",
		Text:     fmt.Sprintf("the responses to clients exceed the limit of %d MiB in all", responseBytesMax>>20),
		Hint:     "Lower --rate or --time-limit.",
	}
}

func (w *world) tooMuchUnread() trace.Finding {
	slowest := slices.MaxFunc(w.Nodes, func(a, b string) int { return cmp.Compare(w.machines[a].unread, w.machines[b].unread) })
	return trace.Finding{
		Severity: trace.NotChecked,
		Kind:     "unread input",
		Text:     fmt.Sprintf("the nodes left more than the limit of %d MiB of messages unread, and %s the most", unreadMax>>20, slowest),
		Hint:     "Keep reading standard input, and send fewer or smaller messages.",
	}
}

func (w *world) tooManyMessages() trace.Finding {
	busiest, count := w.run.BusiestType()
	return trace.Finding{
		Severity: trace.NotChecked,
		Kind:     "too many messages",
		Text: fmt.Sprintf("the run reached the limit of %d messages after %.1f s, and %d of them have the type %s",
			w.MessagesMax, w.now.Seconds(), count, quote(busiest)),
		Hint: "Look for messages that are forwarded or retried forever, or lower --rate or --time-limit.",
	}
}
