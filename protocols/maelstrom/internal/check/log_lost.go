package check

import (
	"fmt"
	"slices"

	"quorumlab/protocols/maelstrom/internal/trace"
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
		poll := h.lastPollFor(r)
		if poll == nil {
			poll = log.highest.op
		}
		lacking := h.citePoll(poll, r.key, r.offset, ", but not message "+shorten(r.message))
		return h.whyNotPolled(r, poll).explain(h.run, f, r.cite(), lacking), true
	}
	return trace.Finding{}, false
}

// unseenSend finds an acknowledged message that lies beyond all that was polled.
func (h *logHistory) unseenSend() (trace.Finding, bool) {
	for _, r := range h.acked {
		log := h.keys[r.key]
		if log.polled[r.message] || log.polledPast(r.offset) {
			continue
		}
		f := trace.Finding{Kind: "message never polled", Text: r.acknowledgement() + ", but no poll returned it or any later offset"}
		poll := h.lastPollFor(r)
		if poll == nil || !poll.Final {
			return because("No final poll of that key succeeded.").explain(h.run, f, r.cite()), true
		}
		return h.whyNotPolled(r, poll).explain(h.run, f, r.cite(), h.citePoll(poll, r.key, r.offset, "")), true
	}
	return trace.Finding{}, false
}

func (l *keyLog) polledPast(offset int64) bool {
	return l.highest.op != nil && l.highest.offset >= offset
}

func (r logRecord) acknowledgement() string {
	return fmt.Sprintf("%s message %s at offset %d of key %s", r.past(), shorten(r.message), r.offset, show(r.key))
}

// lastPollFor returns the last successful poll that asked for a record's offset or an earlier one, or nil.
func (h *logHistory) lastPollFor(r logRecord) *trace.Op {
	for _, poll := range slices.Backward(succeeded(h.run, "poll")) {
		if asked, ok := offsetOf(poll.In, r.key); ok && asked <= r.offset {
			return poll
		}
	}
	return nil
}
