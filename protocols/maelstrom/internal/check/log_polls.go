package check

import (
	"fmt"
	"slices"

	"quorumlab/protocols/internal/trace"
)

const (
	pollGoesBack = "poll goes back"
	pollSkips    = "poll skips a message"
)

// polledOffsets returns the offsets that a poll returned for a key.
func (h *logHistory) polledOffsets(poll *trace.Op, key string) (offsets []int64) {
	for _, r := range h.polls {
		if r.op == poll && r.key == key {
			offsets = append(offsets, r.offset)
		}
	}
	return offsets
}

// citePoll points at a poll's response, with the offsets that it has for a key, and a closing remark.
func (h *logHistory) citePoll(poll *trace.Op, key string, near int64, remark string) trace.Citation {
	returned := showOffsets(h.polledOffsets(poll, key), near)
	return sent(poll.Response, "%s, and %s returns %s%s.", showPoll(poll, key), poll.Node, returned, remark)
}

// showOffsets returns a text such as "offsets 0 to 4 and 6". Of many ranges, it keeps those around one offset.
func showOffsets(offsets []int64, near int64) string {
	switch len(offsets) {
	case 0:
		return "no messages"
	case 1:
		return fmt.Sprint("offset ", offsets[0])
	}
	var ranges []string
	at := 0 // the last range that starts at or before near
	for start, end := 0, 1; start < len(offsets); start, end = end, end+1 {
		for end < len(offsets) && offsets[end] == offsets[end-1]+1 {
			end++
		}
		if offsets[start] <= near {
			at = len(ranges)
		}
		text := fmt.Sprint(offsets[start])
		if end-start > 1 {
			text = fmt.Sprintf("%d to %d", offsets[start], offsets[end-1])
		}
		ranges = append(ranges, text)
	}
	shown := ranges[max(0, at-1):min(at+2, len(ranges))]
	if len(shown) < len(ranges) {
		return "offsets " + showList(shown) + " among others"
	}
	return "offsets " + showList(shown)
}

func (h *logHistory) explainBackwardPoll(previous, next logRecord) trace.Finding {
	f := trace.Finding{Kind: pollGoesBack}
	f.Text = fmt.Sprintf("%s returned offset %d of key %s to %s, which had already polled offset %d",
		next.op.Node, next.offset, show(next.key), next.op.Client, previous.offset)
	var why explanation
	switch asked, ok := offsetOf(next.op.In, next.key); {
	case previous.op == next.op:
		why = because("The messages of one response are out of order or repeated. Their offsets must increase.")
	case ok && next.offset < asked:
		why = because(fmt.Sprintf("The poll asked for offset %d and later, but its response starts at %d.", asked, next.offset))
	}
	return why.explain(h.run, f, h.citePoll(next.op, next.key, next.offset, ""), h.citePoll(previous.op, next.key, previous.offset, ""))
}

func (h *logHistory) explainSkip(previous, skipped, next logRecord) trace.Finding {
	f := trace.Finding{Kind: pollSkips}
	f.Text = fmt.Sprintf("%s's polls of key %s on %s went from offset %d to %d, and skipped message %s at offset %d",
		next.op.Client, show(next.key), next.op.Node, previous.offset, next.offset, shorten(skipped.message), skipped.offset)
	facts := []trace.Citation{
		h.citePoll(next.op, next.key, skipped.offset, fmt.Sprintf(", but not %d", skipped.offset)),
		h.citePoll(previous.op, next.key, previous.offset, ""),
		skipped.cite(),
	}
	return h.whyNotPolled(skipped, next.op).explain(h.run, f, facts...)
}

func (h *logHistory) explainEarlyStart(first logRecord, asked int64) trace.Finding {
	f := trace.Finding{Kind: pollGoesBack}
	f.Text = fmt.Sprintf("%s returned offset %d of key %s to a poll from offset %d", first.op.Node, first.offset, show(first.key), asked)
	return because("A poll must start at the offset that it asks for.").explain(h.run, f, h.citePoll(first.op, first.key, first.offset, ""))
}

func (h *logHistory) explainLateStart(skipped, first logRecord, asked int64) trace.Finding {
	f := trace.Finding{Kind: pollSkips}
	f.Text = fmt.Sprintf("%s's response to a poll of key %s from offset %d started at %d, and skipped message %s at offset %d",
		first.op.Node, show(first.key), asked, first.offset, shorten(skipped.message), skipped.offset)
	lacking := h.citePoll(first.op, first.key, skipped.offset, fmt.Sprintf(", but not %d", skipped.offset))
	return h.whyNotPolled(skipped, first.op).explain(h.run, f, lacking, skipped.cite())
}

// whyNotPolled says why a poll lacks a message.
func (h *logHistory) whyNotPolled(missing logRecord, poll *trace.Op) explanation {
	if send := h.keys[missing.key].sends[missing.message]; send != nil {
		missing.op = send
	}
	if !missing.polled() && missing.op.Call > poll.Return {
		if missing.op.Node != poll.Node && poll.Request > 0 && !nodesCommunicate(h.run) {
			return because(silentNodesHint)
		}
		return because(fmt.Sprintf("The send began only after that poll, but got offset %d, which the poll had passed. "+
			"A new message must get a higher offset than all earlier ones of its key.", missing.offset))
	}
	var inProgress explanation
	if !missing.polled() && missing.op.Return >= poll.Call {
		inProgress = because(fmt.Sprintf("The send that got offset %d was still in progress, but the poll went past it. "+
			"A poll must stop at an offset that may still be filled.", missing.offset))
	}
	stored := h.storedMessage(missing, poll)
	inProgress.citations = stored.citations
	return firstExplanation(h.exclusiveStart(missing, poll), stored, h.missedSend(missing, poll).mechanism(h.run), inProgress,
		h.droppedByCommit(missing, poll))
}

// exclusiveStart blames polls that start just after the requested offset, if no poll of the run ever returned that offset.
func (h *logHistory) exclusiveStart(missing logRecord, poll *trace.Op) explanation {
	everReturned := func(distance int64) bool {
		return slices.ContainsFunc(h.polls, func(r logRecord) bool {
			start, _ := offsetOf(r.op.In, r.key)
			return r.offset-start == distance
		})
	}
	if asked, _ := offsetOf(poll.In, missing.key); asked != missing.offset || everReturned(0) || !everReturned(1) {
		return explanation{}
	}
	return because("No poll in this run returned the offset that it asked for. A poll must start at that offset, and not after it.")
}

// storedMessage compares what a send stored in a service with what a poll read there.
func (h *logHistory) storedMessage(missing logRecord, poll *trace.Op) explanation {
	reads := storeCalls(h.run, poll, missing.key)
	for _, update := range slices.Backward(storeCalls(h.run, missing.op, missing.key)) {
		read, found := lastCall(reads, func(c storeCall) bool { return c.reads() && c.sameKey(update) })
		if !found || !update.updates() {
			continue
		}
		why := because("", update.cite(), read.cite())
		stored := update.in["value"]
		if update.request.Type == "cas" {
			stored = update.in["to"]
		}
		switch {
		case update.failed():
			why.hint = fmt.Sprintf("%s rejected the send's update, but %s acknowledged the message.", update.node(), missing.op.Node)
		case read.response.ID < update.response.ID:
			why.hint = fmt.Sprintf("The poll looked for offset %d before its send had stored the message, and went on to later offsets. "+
				"A poll must stop at an offset that may still be filled.", missing.offset)
		case read.weak() && trace.JSON(read.out["value"]) != trace.JSON(stored):
			why.hint = weakServiceHint(read)
		}
		return why
	}
	return explanation{}
}

// droppedByCommit points at a commit that covers a message which the poll's node used to return.
func (h *logHistory) droppedByCommit(missing logRecord, poll *trace.Op) explanation {
	i := slices.IndexFunc(h.polls, func(r logRecord) bool {
		return r.key == missing.key && r.offset == missing.offset && r.op.Node == poll.Node
	})
	if i < 0 {
		return explanation{}
	}
	for _, commit := range succeeded(h.run, "commit_offsets") {
		offset, ok := offsetOf(commit.In, missing.key)
		between := commit.Call >= h.polls[i].op.Return && commit.Return < poll.Call
		if ok && offset >= missing.offset && between && commit.Node == poll.Node {
			hint := fmt.Sprintf("%s returned the message before its offset was committed, but not afterwards. "+
				"A commit must not hide messages from polls.", poll.Node)
			return because(hint, citeCommit(commit, missing.key))
		}
	}
	return explanation{}
}
