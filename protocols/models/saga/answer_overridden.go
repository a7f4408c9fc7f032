package saga

import "quorumlab/protocols/engine"

// overridden reports whether someone has decided against the protocol for an order.
func (v *overview) overridden(p *progress) bool { return v.memo(p, memoOverridden, 0).Happened() }

// explainOverride describes such an order, provided that no harm has followed. The other explanations assume the protocol's choices.
func (r *report) explainOverride(p *progress) {
	a, override := r.a, r.memo(p, memoOverridden, 0)
	who := stepOf(override.Node)
	switch p.job.Phase {
	case done:
		a.Conclude(engine.Good, "Completed", "% completed, although % overrode the protocol", p.name(), who.subject())
	case cancelled:
		a.Conclude(engine.Good, "Canceled", "% was canceled after % overrode the protocol", p.name(), who.subject())
	default:
		a.Conclude(engine.Degraded, "Unfinished", "% is still open after % overrode the protocol", p.name(), who.subject())
	}
	if p.job.Kept || p.job.Phase == cancelled && (p.holds(Paying) || p.holds(Reserving) || p.holds(Shipping)) {
		a.Verdict = engine.Degraded
		a.Explain("Not all of its steps have been undone.")
	}
	r.becauseBegun(p)
	if r.memo(p, memoDeclined, who).Happened() {
		a.Because(override, r.pin(p, who), "% chooses to decline %", who.service(), p.name())
	} else {
		a.Because(override, r.pin(p, who), "A decision for % replaces the protocol's choice", who.subject())
	}
	r.becauseEnded(p)
}
