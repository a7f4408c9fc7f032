package story

import (
	"math/bits"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/sim"
)

const (
	auditsMax   = 4096 // cached
	exactLosses = 4    // lost operations whose event is found exactly; for the rest, to within a 32nd of the run
	seekCost    = 125  // events that a seek replays on average, at least
)

// An audit is the harm after one event.
type audit struct {
	counts [3]int // by sim.HarmKind
	lost   []engine.OpID
}

func auditOf(harms []sim.HarmCount) *audit {
	a := &audit{}
	for _, h := range harms {
		a.counts[h.Kind] = len(h.Found)
		for _, found := range h.Found {
			if h.Kind == sim.LostWrites && found.Op > 0 {
				a.lost = append(a.lost, found.Op)
			}
		}
	}
	return a
}

// exhausted marks a budget that was too small for an audit. What was computed after that is wrong, and must be discarded.
const exhausted = -1 << 30

// auditAt returns the harm after event k. Every call of Tell repeats the same searches, and gets further because audits are cached.
func (t *Teller) auditAt(k sim.EventID) *audit {
	if a := t.audits[k]; a != nil {
		return a
	}
	if t.budget <= 0 {
		t.budget = exhausted
		return &audit{}
	}
	w := t.seek(k)
	t.budget -= seekCost + int(t.head.Count())/64 + len(w.Ops())/8
	t.audits[k] = auditOf(w.Harms())
	return t.audits[k]
}

// bisect returns the event from which a condition holds, given that it does at the last one. It may be late by less than precision. The
// events that it tries are multiples of powers of two, so they stay the same as the run grows.
func (t *Teller) bisect(precision sim.EventID, holds func(*audit) bool) sim.EventID {
	before, step := sim.EventID(0), sim.EventID(1)<<bits.Len32(uint32(t.Last))
	for step > max(1, precision) {
		if step /= 2; before+step < t.Last && !holds(t.auditAt(before+step)) {
			before += step
		}
	}
	return min(before+step, t.Last)
}

// An onset is the event at which a kind of harm, or a violation, first shows.
type onset struct {
	event   sim.EventID
	counter *sim.HarmCount // nil for a violation
}

// onsets returns the onsets of everything that is wrong at the last event, worst first.
func (t *Teller) onsets() (all []onset) {
	f := t.final
	for i := range f.Harms {
		if h := &f.Harms[i]; len(h.Found) > 0 {
			all = append(all, onset{t.bisect(1, func(a *audit) bool { return a.counts[h.Kind] > 0 }), h})
		}
	}
	switch {
	case f.stopped():
		all = append(all, onset{event: f.Ending.Event})
	case len(all) > 0:
	case f.Anomaly != nil:
		all = append(all, onset{event: f.Anomaly.Return})
	case len(f.Lapses) > 0:
		all = append(all, onset{event: f.Lapses[0].Event})
	}
	return all
}

// lossTimes returns when each lost operation that has a tick began to count as lost.
func (t *Teller) lossTimes() map[engine.OpID]engine.Time {
	times := map[engine.OpID]engine.Time{}
	lost := auditOf(t.final.Harms).lost
	_, stride := t.sample()
	for i, id := range lost {
		if i < lostTicksMax || int(id-1)%stride == 0 {
			times[id] = t.timeOf(t.lossOf(id, i < exactLosses))
		}
	}
	return times
}

func (t *Teller) lossOf(id engine.OpID, exact bool) sim.EventID {
	isLost := func(a *audit) bool { return slices.Contains(a.lost, id) }
	if exact {
		return t.bisect(1, isLost)
	}
	if first := t.bisect(1, func(a *audit) bool { return len(a.lost) > 0 }); isLost(t.auditAt(first)) {
		return first
	}
	return t.bisect(t.Last/32, isLost)
}

// attach labels the chapters in which harm first shows, with its count at the end of each. It reports whether the budget has sufficed.
func (t *Teller) attach(chapters []Chapter, onsets []onset) bool {
	for _, o := range onsets {
		i, end := len(chapters)-1, t.Last
		for ; i > 0 && chapters[i].Event > o.event; i-- {
			end = chapters[i].Event - 1
		}
		c := &chapters[i]
		if c.Harm != "" {
			continue
		}
		c.Harm, c.HarmEvent = "invariant violated", o.event
		if o.counter != nil {
			kind := o.counter.Kind
			count := max(t.auditAt(o.event).counts[kind], t.auditAt(end).counts[kind])
			c.Harm = say.Count(count, strings.TrimSuffix(kind.Title(), "s"), kind.Title())
		}
	}
	return t.budget != exhausted
}
