package check

import (
	"maps"
	"slices"

	"quorumlab/protocols/internal/trace"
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

// misplacedPoll finds a poll that does not start with the first message at or after the offset that it asked for.
func (h *logHistory) misplacedPoll() (trace.Finding, bool) {
	for i, r := range h.polls {
		asked, ok := offsetOf(r.op.In, r.key)
		if follows := i > 0 && h.polls[i-1].op == r.op && h.polls[i-1].key == r.key; follows || !ok {
			continue
		}
		if r.offset < asked {
			return h.explainEarlyStart(r, asked), true
		}
		log := h.keys[r.key]
		if first, _ := slices.BinarySearch(log.offsets, asked); log.offsets[first] < r.offset {
			return h.explainLateStart(log.byOffset[log.offsets[first]], r, asked), true
		}
	}
	return trace.Finding{}, false
}

// backwardSend finds a send whose offset is no higher than its client's previous one for the key.
func (h *logHistory) backwardSend() (trace.Finding, bool) {
	last := map[string]map[string]logRecord{} // by client and key
	acked := h.acked
	for i := range h.run.Ops {
		op := &h.run.Ops[i]
		if last[op.Client] == nil {
			last[op.Client] = map[string]logRecord{}
		}
		if h.Maelstrom {
			forgetSends(last[op.Client], op)
		}
		if len(acked) == 0 || acked[0].op != op {
			continue
		}
		r := acked[0]
		if previous, ok := last[op.Client][r.key]; ok && r.offset <= previous.offset {
			return h.explainBackwardSend(previous, r), true
		}
		last[op.Client][r.key], acked = r, acked[1:]
	}
	return trace.Finding{}, false
}

// forgetSends drops what Jepsen forgets of a client's sends: all after an unknown outcome, and after an assignment its other keys.
func forgetSends(byKey map[string]logRecord, op *trace.Op) {
	assigned, assigns := op.In["keys"].([]any)
	switch {
	case assigns && op.Outcome == trace.OK:
		maps.DeleteFunc(byKey, func(key string, _ logRecord) bool { return !slices.Contains(assigned, any(key)) })
	case !assigns && op.Outcome == trace.Info:
		clear(byKey)
	}
}
