package findings

import (
	"slices"

	"quorumlab/protocols/compose/internal/machine"
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
)

// A freshness has what is needed to judge reads: the confirmed writes by slot, and the order of calls and responses. Unlike the times
// in the evidence, that order doesn't depend on any machine's clock.
type freshness struct {
	*Run
	ledger  ledger
	written map[slot][]hold
	ops     map[engine.OpID]*engine.Op
}

// StaleReads lists the requests that read a key of [plan.Reach.Watched], and missed a write that was confirmed before they began.
func (r *Run) StaleReads(ops []engine.Op) (all []Finding) {
	f := freshness{r, r.ledger(), map[slot][]hold{}, map[engine.OpID]*engine.Op{}}
	for i := range ops {
		f.ops[ops[i].ID] = &ops[i]
	}
	for _, q := range r.requests {
		if !q.confirmed() || f.ops[q.Op] == nil {
			continue
		}
		for _, h := range r.holds(q) {
			if h.step.Signed() {
				f.written[h.slot] = append(f.written[h.slot], h)
			}
		}
	}
	for _, q := range r.requests {
		if !q.answered() || f.ops[q.Op] == nil {
			continue
		}
		for _, place := range q.route.Reach.Watched {
			if finding := f.judge(q, place); finding != nil {
				all = append(all, *finding)
				break
			}
		}
	}
	return all
}

// judge returns a finding if each of a request's reads of a place was stale. One fresh attempt is enough.
func (f *freshness) judge(q *request, place plan.Place) (stale *Finding) {
	for _, l := range q.lookups {
		step := f.plan.Steps[l.Step]
		isCacheMiss := !l.Found && (step.Part.Kind.Volatile || step.Fallbacks != nil)
		if isCacheMiss || step.Place != place && !slices.Contains(step.Fallbacks, place) {
			continue
		}
		missed := f.missed(q, slot{place, l.Key}, l.Value)
		if missed == nil {
			return nil
		}
		got := engine.Plain(l.Value)
		if l.Value == "" {
			got = "nothing"
		}
		text := q.id() + " read " + got + " for " + l.Key + " after " + missed.id() + " was confirmed"
		if missed.result != machine.Applied || missed.end > q.Start {
			text += ", but before " + place.Part.Name + " had acknowledged that write"
		}
		stale = &Finding{q.Op, text, step.Part}
	}
	return stale
}

// missed returns the last write that a read should have seen instead of a value, or nil. Writes that overlap may take effect in either
// order. A value that is no request's ID has no known age.
func (f *freshness) missed(read *request, at slot, value string) *hold {
	var seen *engine.Op
	if value != "" {
		ids := machine.RequestsIn(value)
		if len(ids) != 1 || f.byOp[ids[0]] == nil || f.ops[ids[0]] == nil {
			return nil
		}
		seen = f.ops[ids[0]]
	}
	for i := len(f.written[at]) - 1; i >= 0; i-- {
		h := &f.written[at][i]
		write := f.ops[h.Op]
		switch {
		case write.Return >= f.ops[read.Op].Call:
		case seen == nil:
			if !f.released(f.ledger, at, h.step, h.Start, read.End) {
				return h
			}
		case h.result != machine.Applied && (h.step.HoldsAlone() || h.result == machine.Skipped):
			// It was not to replace the value, and counts as a dropped write.
		case seen.Return < write.Call || f.FailedBefore(seen.ID, write.ID):
			return h
		}
	}
	return nil
}
