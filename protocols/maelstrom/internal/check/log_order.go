package check

import (
	"slices"

	"quorumlab/protocols/maelstrom/internal/trace"
)

// A logCursor is one client's view of one key.
type logCursor struct{ client, key string }

// successivePolls yields each polled record with the one that its client polled before it, unless the client's position was reset
// in between. A position can outlast a session: then the poll asks for the offset after that record.
func (h *logHistory) successivePolls(yield func(previous, next logRecord) bool) {
	last := map[logCursor]logRecord{}
	for _, r := range h.polls {
		cursor := logCursor{r.op.Client, r.key}
		previous, polled := last[cursor]
		last[cursor] = r
		if !polled {
			continue
		}
		continues := previous.op.Session == r.op.Session
		if !continues {
			asked, _ := offsetOf(r.op.In, r.key)
			continues = asked > 0 && asked-1 == previous.offset
		}
		if continues && !yield(previous, r) {
			return
		}
	}
}

func (h *logHistory) backwardPoll() (trace.Finding, bool) {
	for previous, r := range h.successivePolls {
		if r.offset <= previous.offset {
			return h.explainBackwardPoll(previous, r), true
		}
	}
	return trace.Finding{}, false
}

// skippingPoll finds a poll that passes over an offset which is known to have a message.
func (h *logHistory) skippingPoll() (trace.Finding, bool) {
	for previous, r := range h.successivePolls {
		if r.offset <= previous.offset {
			continue
		}
		log := h.keys[r.key]
		i, _ := slices.BinarySearch(log.offsets, previous.offset)
		if next := log.offsets[i+1]; next < r.offset {
			return h.explainSkip(previous, log.byOffset[next], r), true
		}
	}
	return trace.Finding{}, false
}

func (h *logHistory) backwardSend() (trace.Finding, bool) {
	last := map[logCursor]logRecord{}
	for _, r := range h.acked {
		cursor := logCursor{r.op.Client, r.key}
		if previous, ok := last[cursor]; ok && r.offset <= previous.offset {
			return h.explainBackwardSend(previous, r), true
		}
		last[cursor] = r
	}
	return trace.Finding{}, false
}
