package check

import (
	"cmp"
	"fmt"
	"slices"

	"quorumlab/protocols/internal/trace"
)

// lostSend finds an acknowledged message that no poll returned, although one returned a later offset.
func (h *logHistory) lostSend() (trace.Finding, bool) {
	for _, r := range h.acked {
		log := h.keys[r.key]
		if log.polled[r.message] || !log.polledPast(r.offset) {
			continue
		}
		f := trace.Finding{Kind: "lost message"}
		f.Text = fmt.Sprintf("%s, but no poll returned it, although polls reached offset %d", r.acknowledgement(), log.highest.offset)
		poll := lastPollFor(succeeded(h.run, "poll"), r)
		if poll == nil {
			poll = log.highest.op
		}
		lacking := h.citePoll(poll, r.key, r.offset, ", but not message "+shorten(r.message))
		return h.whyNotPolled(r, poll).explain(h.run, f, r.cite(), lacking), true
	}
	return trace.Finding{}, false
}

// unseenSend finds an acknowledged message that lies beyond all that was polled. It is known to be missing only if a final poll asked
// for it and succeeded, but Maelstrom fails it either way.
func (h *logHistory) unseenSend() (trace.Finding, bool) {
	finals := keepOps(succeeded(h.run, "poll"), isFinal)
	unseen := func(r logRecord) trace.Finding {
		return trace.Finding{Kind: "message never polled", Text: r.acknowledgement() + ", but no poll returned it or any later offset"}
	}
	var unasked *logRecord
	for i, r := range h.acked {
		log := h.keys[r.key]
		if log.polled[r.message] || log.polledPast(r.offset) {
			continue
		}
		if poll := lastPollFor(finals, r); poll != nil {
			return h.whyNotPolled(r, poll).explain(h.run, unseen(r), r.cite(), h.citePoll(poll, r.key, r.offset, "")), true
		}
		unasked = cmp.Or(unasked, &h.acked[i])
	}
	if unasked == nil {
		return trace.Finding{}, false
	}
	f := because("No final poll of that key succeeded.").explain(h.run, unseen(*unasked), unasked.cite())
	if !h.Maelstrom {
		f.Severity = trace.NotChecked
	}
	return f, true
}

func (l *keyLog) polledPast(offset int64) bool {
	return l.highest.op != nil && l.highest.offset >= offset
}

func (r logRecord) acknowledgement() string {
	return fmt.Sprintf("%s message %s at offset %d of key %s", r.past(), shorten(r.message), r.offset, show(r.key))
}

// lastPollFor returns the last of some polls that asked for a record's offset or an earlier one, or nil.
func lastPollFor(polls []*trace.Op, r logRecord) *trace.Op {
	for _, poll := range slices.Backward(polls) {
		if asked, ok := offsetOf(poll.In, r.key); ok && asked <= r.offset {
			return poll
		}
	}
	return nil
}
