package findings

import (
	"slices"

	"quorumlab/protocols/compose/internal/machine"
	"quorumlab/protocols/compose/internal/parts"
	"quorumlab/protocols/engine"
)

// displacement says why a value that the audit found in a confirmed write's place is harm. It returns "" if the value may be a later
// update. The other request's response makes no difference.
func (r *Run) displacement(l ledger, h *hold, value string) string {
	const never = engine.Time(1<<63 - 1)
	ops := machine.RequestsIn(value)
	if len(ops) != 1 || r.byOp[ops[0]] == nil || r.released(l, h.slot, h.step, h.start, never) {
		return ""
	}
	other := r.byOp[ops[0]]
	overwrites := func(w *machine.Write) bool { return r.step(w).Place == h.Place && r.step(w).Access != parts.Claims }
	stored := h.Part.Name + " has " + engine.Plain(value) + " under " + h.key
	switch overwrote := slices.ContainsFunc(other.writes, overwrites); {
	case overwrote && r.isRival(l, h, other):
		return other.id() + " took " + h.key + " too, and overwrote it in " + h.Part.Name
	case overwrote && r.FailedBefore(other.Op, h.Op):
		return stored + ", although that request had failed before " + h.id() + " began"
	case !overwrote || other.endedBefore(h.request):
		return stored + ", which is no later update"
	}
	return ""
}

// isRival reports whether another request has taken a key that was meant for a hold's request alone: in the hold's own slot, or in one
// that guards it, such as a lock in a cache that is never released.
func (r *Run) isRival(l ledger, h *hold, other *request) bool {
	for _, own := range r.holds(h.request) {
		takes := func(w *machine.Write) bool {
			step := r.step(w)
			tookEffect := own.slot == h.slot || w.Result == machine.Applied // the audit has read the hold's own slot
			return (slot{step.Place, w.Key}) == own.slot && step.HoldsAlone() && tookEffect &&
				!r.released(l, own.slot, own.step, min(own.start, w.Start), max(own.end, w.End))
		}
		if own.key == h.key && own.step.HoldsAlone() && own.step.Signed() && slices.ContainsFunc(other.writes, takes) {
			return true
		}
	}
	return false
}

// endedBefore reports whether a request's visitor had its response, or had given up, before another request began. Only requests that
// overlap may take effect in either order.
func (q *request) endedBefore(later *request) bool {
	return q.Outcome != machine.WasOpen && q.End < later.Start
}

// FailedBefore reports whether a request had failed before another began. The history has no such order, since it leaves a failed request
// open.
func (r *Run) FailedBefore(failed, later engine.OpID) bool {
	a, b := r.byOp[failed], r.byOp[later]
	return a != nil && b != nil && !a.confirmed() && a.endedBefore(b)
}
