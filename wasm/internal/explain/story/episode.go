package story

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// episodeBegin returns the time of the first step that a card tells, or from which it still counts. Harm can have causes of any age, and so can an outcome in general
// words, so their episode is the whole run.
func episodeBegin(f *Findings) engine.Time {
	switch {
	case f.Harmed():
		return 0
	case f.unserved != nil:
		return f.unserved.first.CallAt
	case !f.adequate():
		return 0
	}
	begin, _ := episodeOf(f.Answer)
	for _, c := range f.Answer.Counters {
		if c.Start.Happened() && c.Verdict != engine.Good {
			begin = min(begin, c.Start.At)
		}
	}
	return begin
}

// background returns the changes that were over before the episode. They may have chosen a leader or moved a timer, but a reader would
// not call them causes. So they stay in every rerun, and get no blame.
func (q *inquiry) background() selection {
	before := q.begin - q.jitter // a timeout can expire after the fault that started it has ended
	over := selectWhere(len(q.run.Changes), func(i int) bool { return q.all.faults.has(i) && q.run.Over(i, before) })
	suspects := q.all.faults.but(over)
	return over.and(selectWhere(len(q.run.Changes), func(i int) bool {
		c := &q.run.Changes[i]
		return c.Repair && c.At < before && !slices.ContainsFunc(c.Ends, suspects.has)
	}))
}

// search is findCauses among the changes of the episode. If the outcome needs none of those, its cause is older, and any change can be
// one.
func (q *inquiry) search(limit int) (found causes, done bool) {
	background := q.background()
	if background.but(q.all.repairs) != none {
		l, done := q.rerun(trial{background.and(q.all.repairs), background}, limit)
		if !done {
			return causes{}, false
		}
		if !l.tellsAll() {
			if found, done = q.searchBeside(background, limit); !done || found.faults != none {
				return found, done
			}
		}
	}
	return q.searchBeside(none, limit)
}

func (q *inquiry) searchBeside(background selection, limit int) (found causes, done bool) {
	suspects := causes{faults: q.all.faults.but(background), repairs: q.all.repairs.but(background), latest: q.all.latest.but(background),
		partial: q.all.partial, recovery: q.original.Verdict() == engine.Good, hasOthers: background != none}
	return findCauses(suspects, func(kept selection) (likeness, bool) {
		return q.rerun(trial{kept.and(background), background}, limit)
	})
}

// isOlder reports whether a rerun's card tells a recovery that began well before the episode, such as the failover before the last.
func (q *inquiry) isOlder(rerun *Findings) bool {
	return rerun.Verdict() == engine.Good && rerun.adequate() && episodeBegin(rerun) < q.begin-jittersPerSettle*q.jitter/2
}

// longestWait returns the longest time that a client has waited in the episode, while it was running itself. It returns 0 if that is no
// more than chance could add.
func (q *inquiry) longestWait(f *Findings, ops []sim.Op) (wait engine.Time) {
	for i := range ops {
		op, returned := &ops[i], ops[i].ReturnAt
		if op.Open() || returned > q.until {
			returned = q.until
		}
		if started, runs := f.clients[op.Client]; runs && op.CallAt >= started.At && returned >= q.begin {
			wait = max(wait, returned-op.CallAt)
		}
	}
	if 2*wait <= jittersPerSettle*q.jitter {
		return 0
	}
	return wait
}
