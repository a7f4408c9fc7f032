package check

import (
	"fmt"
	"slices"

	"quorumlab/protocols/internal/trace"
)

// cite points at the response that makes the claim.
func (r logRecord) cite() trace.Citation {
	key, message := show(r.key), shorten(r.message)
	if !r.polled() {
		return sent(r.op.Response, "%s acknowledges message %s at offset %d of key %s.", r.op.Node, message, r.offset, key)
	}
	return sent(r.op.Response, "%s, and %s returns message %s at offset %d.", showPoll(r.op, r.key), r.op.Node, message, r.offset)
}

// citeCall points at a call that a node made while a send was in progress.
func (r logRecord) citeCall(call storeCall) trace.Citation {
	c := call.cite()
	c.Text = fmt.Sprintf("During the send of %s, %s", shorten(r.message), c.Text)
	return c
}

// past says what the node claimed.
func (r logRecord) past() string {
	verb := "acknowledged"
	if r.polled() {
		verb = "returned"
	}
	return fmt.Sprintf("%s %s", r.op.Node, verb)
}

// showPoll says what a poll asks of a key, such as: c1 polls key "3" from offset 5.
func showPoll(poll *trace.Op, key string) string {
	who := poll.Client
	if poll.Final {
		who = "At the end, " + who
	}
	if asked, ok := offsetOf(poll.In, key); ok {
		return fmt.Sprintf("%s polls key %s from offset %d", who, show(key), asked)
	}
	return fmt.Sprintf("%s polls without asking for key %s", who, show(key))
}

func (h *logHistory) explainSharedOffset(first, second logRecord) trace.Finding {
	f := trace.Finding{Kind: "two messages at one offset"}
	f.Text = fmt.Sprintf("offset %d of key %s has two messages: %s %s there, and %s %s",
		first.offset, show(first.key), first.past(), shorten(first.message), second.past(), shorten(second.message))
	if first.past() == second.past() {
		f.Text = fmt.Sprintf("offset %d of key %s has two messages: %s both %s and %s there",
			first.offset, show(first.key), first.past(), shorten(first.message), shorten(second.message))
	}
	facts := []trace.Citation{first.cite(), second.cite()}
	if !second.polled() {
		return h.sharedAssignment(first, second).explain(h.run, f, facts...)
	}
	var why explanation
	if home := h.keys[second.key].byMessage[second.message]; home.offset != second.offset && !home.polled() {
		why = misnumbered(home, second)
	}
	return why.explain(h.run, f, facts...)
}

// misnumbered points out that a poll has a message at another offset than its send had.
func misnumbered(send, poll logRecord) explanation {
	hint := fmt.Sprintf("%s's poll puts message %s at offset %d, but its send was given offset %d. A message must keep its offset.",
		poll.op.Node, shorten(poll.message), poll.offset, send.offset)
	return because(hint, send.cite())
}

// sharedAssignment says how two sends came to get the same offset.
func (h *logHistory) sharedAssignment(a, b logRecord) explanation {
	callsA, callsB := storeCalls(h.run, a.op, a.key), storeCalls(h.run, b.op, b.key)
	for _, readA := range slices.Backward(callsA) {
		readB, found := lastCall(callsB, func(c storeCall) bool {
			twoReads := readA.reads() && c.reads() && c.request != readA.request
			return twoReads && c.sameKey(readA) && trace.JSON(c.out["value"]) == trace.JSON(readA.out["value"])
		})
		if !found {
			continue
		}
		updateA, updatedA := updateAfter(callsA, readA, storeCall{})
		updateB, updatedB := updateAfter(callsB, readB, updateA)
		if updatedA && updatedB {
			hint := racingUpdatesHint(readB, updateA, updateB)
			return because(hint, a.citeCall(readA), b.citeCall(readB), a.citeCall(updateA), b.citeCall(updateB))
		}
	}
	if len(callsA) > 0 || len(callsB) > 0 {
		why := because(weakService(h.run, b.op, b.key).hint)
		for _, c := range callsA[:min(2, len(callsA))] {
			why.citations = append(why.citations, a.citeCall(c))
		}
		for _, c := range callsB[:min(2, len(callsB))] {
			why.citations = append(why.citations, b.citeCall(c))
		}
		return why
	}
	return firstExplanation(h.ownCounters(a, b), h.missedSend(a, b.op).mechanism(h.run))
}

// updateAfter returns the first update of a key that follows a read of it, other than one that is taken.
func updateAfter(calls []storeCall, read, taken storeCall) (storeCall, bool) {
	for _, c := range calls {
		if c.updates() && c.sameKey(read) && c.request.ID > read.response.ID && c.request != taken.request {
			return c, true
		}
	}
	return storeCall{}, false
}

// racingUpdatesHint explains two updates that follow reads of the same value. The read is the later send's.
func racingUpdatesHint(read, a, b storeCall) string {
	if b.failed() {
		a, b = b, a
	}
	const same = "Both sends read the same value"
	switch {
	case a.failed():
		return fmt.Sprintf("%s, and %s used the offset although its cas failed. After a failed cas, read again and take a new offset.",
			same, a.request.From)
	case a.request.Type == "write" || b.request.Type == "write":
		return fmt.Sprintf("%s from %s, and a plain write then overwrote the other's update. "+
			"Claim an offset with a cas, and retry if it fails.", same, read.node())
	case read.weak():
		return weakServiceHint(read)
	}
	return same + ", and both of their cas requests succeeded. A cas claims an offset only if it changes the value."
}

// ownCounters blames two nodes that each chose an offset alone.
func (h *logHistory) ownCounters(a, b logRecord) explanation {
	first, okA := servedBy(h.run, a.op)
	second, okB := servedBy(h.run, b.op)
	if !okA || !okB || first.node() == second.node() || !first.servedAlone(h.run) || !second.servedAlone(h.run) {
		return explanation{}
	}
	why := because(fmt.Sprintf("%s and %s each chose the offset from their own state, without agreeing on it. "+
		"Offsets of a key need one source, such as one node or a counter in lin-kv.", first.node(), second.node()))
	const format = "%s receives message %s for key %s, and picks an offset without waiting for any node or service."
	why.citations = []trace.Citation{
		landed(first.request.ID, format, first.node(), shorten(a.message), show(a.key)),
		landed(second.request.ID, format, second.node(), shorten(b.message), show(b.key)),
	}
	return why
}

func (h *logHistory) missedSend(send logRecord, reader *trace.Op) missedWrite {
	return missedWrite{send.op, reader, send.key, send.message, "message " + shorten(send.message)}
}

func (h *logHistory) explainDuplicate(first, second logRecord) trace.Finding {
	f := trace.Finding{Kind: "one message at two offsets"}
	f.Text = fmt.Sprintf("message %s of key %s has two offsets: %s it at %d, and %s it at %d",
		shorten(first.message), show(first.key), first.past(), first.offset, second.past(), second.offset)
	var why explanation
	twice := slices.ContainsFunc(h.polls, func(r logRecord) bool {
		return r.op == second.op && r.key == first.key && r.offset == first.offset && r.message == first.message
	})
	switch {
	case twice:
		why = because("One poll has the message at both offsets, but its client did not send it twice.")
	case !first.polled():
		why = misnumbered(first, second)
	}
	return why.explain(h.run, f, first.cite(), second.cite())
}

func (h *logHistory) explainBackwardSend(previous, next logRecord) trace.Finding {
	f := trace.Finding{Kind: "send offsets go back"}
	f.Text = fmt.Sprintf("%s's send to key %s got offset %d, although its previous one had already got offset %d",
		next.op.Client, show(next.key), next.offset, previous.offset)
	return h.missedSend(previous, next.op).mechanism(h.run).explain(h.run, f, previous.cite(), next.cite())
}
