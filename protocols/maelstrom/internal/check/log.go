package check

import (
	"maps"
	"slices"

	"quorumlab/protocols/internal/trace"
)

// A logRecord is a response's claim that a message is at an offset of a key.
type logRecord struct {
	op      *trace.Op // a send or a poll that succeeded
	key     string
	offset  int64
	message string // as JSON
}

func (r logRecord) polled() bool { return r.op.Type() == "poll" }

// A keyLog is all that clients learned about one key. Where responses disagree, it has the first send's claim, or else the first poll's.
type keyLog struct {
	byOffset  map[int64]logRecord
	byMessage map[string]logRecord
	offsets   []int64 // the keys of byOffset, in order

	sends   map[string]*trace.Op // by message, whatever their outcomes
	polled  map[string]bool      // by message
	highest logRecord            // the polled record with the highest offset; its op is nil if there is none
}

// A logHistory is a kafka run, indexed.
type logHistory struct {
	Options
	run          *trace.Run
	keys         map[string]*keyLog
	acked, polls []logRecord // in order of their calls, and within a poll by key and then as returned
}

// checkLog checks the kafka workload.
func checkLog(run *trace.Run, o Options) []trace.Finding {
	h := newLogHistory(run, o)
	findings := applyRules(h.sharedOffset, h.duplicate)
	if len(findings) == 0 { // otherwise there is no one log to compare with, and these would report only the consequences
		findings = applyRules(h.backwardPoll, h.skippingPoll, h.backwardSend, h.lostSend, h.unseenSend)
		if !o.Maelstrom {
			findings = append(findings, applyRules(h.misplacedPoll)...)
		}
	}
	findings = append(findings, applyRules(h.failedSend)...)
	if !o.Maelstrom {
		findings = slices.Concat(findings, applyRules(h.unsentMessage), h.checkCommits())
	}
	if len(h.acked) == 0 && len(h.polls) == 0 {
		findings = append(findings, nothingChecked("no send was acknowledged, and no poll returned a message", runLonger))
	}
	return findings
}

// applyRules returns the findings of those rules that have one.
func applyRules(rules ...func() (trace.Finding, bool)) (findings []trace.Finding) {
	for _, rule := range rules {
		if f, found := rule(); found {
			findings = append(findings, f)
		}
	}
	return findings
}

func newLogHistory(run *trace.Run, o Options) *logHistory {
	h := &logHistory{Options: o, run: run, keys: map[string]*keyLog{}}
	for i := range run.Ops {
		switch op := &run.Ops[i]; op.Type() {
		case "send":
			h.addSend(op)
		case "poll":
			h.addPoll(op)
		}
	}
	for r := range h.records {
		log := h.log(r.key)
		if _, known := log.byOffset[r.offset]; !known {
			log.byOffset[r.offset] = r
		}
		if _, known := log.byMessage[r.message]; !known {
			log.byMessage[r.message] = r
		}
	}
	for _, log := range h.keys {
		log.offsets = slices.Sorted(maps.Keys(log.byOffset))
	}
	return h
}

// records yields the acknowledged sends, and then what was polled.
func (h *logHistory) records(yield func(logRecord) bool) {
	for _, records := range [][]logRecord{h.acked, h.polls} {
		for _, r := range records {
			if !yield(r) {
				return
			}
		}
	}
}

func (h *logHistory) log(key string) *keyLog {
	if h.keys[key] == nil {
		h.keys[key] = &keyLog{
			byOffset: map[int64]logRecord{}, byMessage: map[string]logRecord{}, sends: map[string]*trace.Op{}, polled: map[string]bool{},
		}
	}
	return h.keys[key]
}

func (h *logHistory) addSend(op *trace.Op) {
	key, message := scalarText(op.In["key"]), trace.JSON(op.In["msg"])
	h.log(key).sends[message] = op
	if op.Outcome == trace.OK {
		offset, _ := trace.Int(op.Out["offset"])
		h.acked = append(h.acked, logRecord{op, key, offset, message})
	}
}

func (h *logHistory) addPoll(op *trace.Op) {
	if op.Outcome != trace.OK {
		return
	}
	byKey, _ := op.Out["msgs"].(trace.Object)
	for _, key := range slices.Sorted(maps.Keys(byKey)) {
		log := h.log(key)
		pairs, _ := byKey[key].([]any)
		for _, pair := range pairs {
			fields := pair.([]any)
			offset, _ := trace.Int(fields[0])
			r := logRecord{op, key, offset, trace.JSON(fields[1])}
			h.polls = append(h.polls, r)
			log.polled[r.message] = true
			if log.highest.op == nil || offset >= log.highest.offset {
				log.highest = r
			}
		}
	}
}

// offsetOf returns the offset that a body's "offsets" field has for a key, and whether it has one.
func offsetOf(body trace.Object, key string) (int64, bool) {
	offsets, _ := body["offsets"].(trace.Object)
	return trace.Int(offsets[key])
}

// sharedOffset finds an offset with two messages.
func (h *logHistory) sharedOffset() (trace.Finding, bool) {
	for r := range h.records {
		if first := h.keys[r.key].byOffset[r.offset]; first.message != r.message {
			return h.explainSharedOffset(first, r), true
		}
	}
	return trace.Finding{}, false
}

// duplicate finds a message with two offsets.
func (h *logHistory) duplicate() (trace.Finding, bool) {
	for _, r := range h.polls {
		if first := h.keys[r.key].byMessage[r.message]; first.offset != r.offset {
			return h.explainDuplicate(first, r), true
		}
	}
	return trace.Finding{}, false
}
