package export

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

const (
	// pollRepeats is at how many different times a kind of message must be sent without any effect before it counts as polling.
	pollRepeats = 3
	// leadIn is how many events before the range are examined, to recognize the replies that are in flight when it begins.
	leadIn = 1000
)

// An exchangeStep says how an event relates to the notable ones, through messages alone. A timer ends such a chain.
type exchangeStep struct {
	follows   bool // it is notable, or follows from a notable event through messages other than heartbeats
	leads     bool // it is notable, or leads to a notable event
	heartbeat bool // it follows from a heartbeat
}

// heartbeatsAndPolling returns the messages of the range that are heartbeats, polls or the replies to those, and that lead to nothing
// notable. Engines declare their heartbeats, but not their polls: a fetch is a poll only if it finds nothing.
func (r *run) heartbeatsAndPolling() map[sim.MsgID]bool {
	first := max(r.first, leadIn+1) - leadIn
	steps := make([]exchangeStep, r.last-first+1)
	var before exchangeStep
	step := func(k sim.EventID) *exchangeStep {
		if k < first {
			before = exchangeStep{}
			return &before
		}
		return &steps[k-first]
	}
	sender := map[sim.MsgID]sim.EventID{}
	var messages []message
	add := func(m message, k sim.EventID) {
		if _, known := sender[m.id]; !known {
			sender[m.id], messages = k, append(messages, m)
		}
	}
	for k := first; k <= r.last; k++ {
		e, s := r.event(k), step(k)
		if e.message != nil {
			add(*e.message, 0)
			cause := step(sender[e.Msg])
			s.follows, s.heartbeat = cause.follows && !r.isHeartbeat(e.message), cause.heartbeat || r.isHeartbeat(e.message)
		}
		if r.notable(e) {
			*s = exchangeStep{follows: true, leads: true}
		}
		for _, m := range e.sends {
			add(m, k)
		}
	}
	matters := map[sim.MsgID]bool{}
	for k := r.last; k >= first; k-- {
		if id := r.trace.Event(k).Msg; id != 0 && step(k).leads {
			matters[id], step(sender[id]).leads = true, true
		}
	}

	polled := map[string][]engine.Time{} // by kind
	for i := range messages {
		if m, k := &messages[i], sender[messages[i].id]; !matters[m.id] && k != 0 && !step(k).follows {
			if times, at := polled[m.kind], r.trace.Event(k).At; len(times) < pollRepeats && !slices.Contains(times, at) {
				polled[m.kind] = append(times, at)
			}
		}
	}
	omitted := map[sim.MsgID]bool{}
	for i := range messages {
		m, s := &messages[i], step(sender[messages[i].id])
		if !matters[m.id] && (r.isHeartbeat(m) || s.heartbeat || !s.follows && len(polled[m.kind]) == pollRepeats) {
			omitted[m.id] = true
		}
	}
	return omitted
}

func (r *run) isHeartbeat(m *message) bool {
	return r.world.Protocol().IntentOf(m.value) == engine.Beat
}

// notable reports whether an event is an action, has narration, starts or completes an operation, violates an invariant or writes to disk.
func (r *run) notable(e *event) bool {
	failed := e.failure != "" && (e.message == nil || e.failure != e.message.loss)
	if failed || e.Kind == sim.KindAction || len(e.notes)+len(e.calls)+len(e.returns) > 0 {
		return true
	}
	for i := range int(e.NEffects) {
		if kind := r.trace.Effect(e.Event, i).Kind; kind == engine.Persist || kind == engine.Append {
			return true
		}
	}
	return false
}
