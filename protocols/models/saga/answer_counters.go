package saga

import (
	"math"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// A ledger sums up every order that any service knows, whether or not it has ended.
type ledger struct {
	completed   int
	compensated int         // refunds and releases
	due         int         // those that are still needed
	owed        int64       // charges that have bought no parcel
	unpaid      []*progress // the orders with such a charge
	reserved    int         // chairs that are neither in stock nor in a parcel
}

func (r *report) ledger() (l ledger) {
	forgetful := r.lostRecords(Shipping)
	for _, p := range r.latest(math.MaxInt) {
		parcels := p.deeds[Shipping].held()
		if forgetful && parcels == 0 && r.memo(p, memoCommitted, Shipping).Happened() {
			parcels = 1
		}
		charges, chairs := p.deeds[Paying].held(), max(0, p.deeds[Reserving].held()-parcels)
		if !p.job.Back { // a customer who cancels is refunded even for a parcel
			charges -= min(1, parcels)
		}
		if charges > 0 {
			l.owed, l.unpaid = l.owed+p.Price*int64(charges), append(l.unpaid, p)
		}
		if p.doomed() {
			l.due += max(0, charges) + chairs
		}
		if p.job.Phase == done {
			l.completed++
		}
		l.compensated += p.deeds[Paying].Amended + p.deeds[Reserving].Amended
		l.reserved += chairs
	}
	return l
}

// lostRecords reports whether the service for a step has been removed, or has ever lost its disk.
func (r *report) lostRecords(step Step) bool {
	m := r.Member(step.at())
	return m.ID == 0 || m.Wiped || r.Past.Remembered(wipedTopic).First(func(w engine.Moment) bool { return w.Node == m.ID }).Happened()
}

// count adds the counters. stalled says that orders can't go on, and failing that they end without completing.
func (r *report) count(stalled, failing bool) {
	a, l := r.a, r.ledger()
	// A count from the books of a service that has lost some may be too low.
	qualify := func(c *engine.Counter, sources ...Step) {
		for _, step := range sources {
			if r.lostRecords(step) {
				c.Noting("on record")
			}
		}
	}

	orders := a.Count("Orders completed", "%", l.completed).When(stalled || failing, engine.Degraded)
	if len(r.desk.Jobs) > 0 {
		orders.Noting("of %", len(r.desk.Jobs))
	}
	qualify(orders, Ordering)

	compensations := a.Count("Compensations done", "%", l.compensated).When(l.due > 0, engine.Degraded)
	if needed := l.compensated + l.due; needed > 0 {
		compensations.Noting("of %", needed)
	}
	qualify(compensations, Paying, Reserving)

	owed := a.Count("Owed to customers", "%", dollars(l.owed))
	for _, p := range l.unpaid {
		owed.When(stalled || p.doomed() || p.job.Phase != doing, engine.Degraded)
	}
	if len(l.unpaid) == 1 {
		owed.Noting("charged at %", r.memo(l.unpaid[0], memoCommitted, Paying).At)
	} else if len(l.unpaid) > 1 {
		owed.Noting("for % orders", len(l.unpaid))
	}
	qualify(owed, Paying)

	reserved := a.Count("Reserved, not sold", "%", say.Count(l.reserved, "chair", "chairs"))
	reserved.When(l.reserved > 0 && (stalled || l.due > 0 || len(r.open) == 0), engine.Degraded)
	if r.params.Pending && l.reserved > 0 { // readers can tell that such a chair may come back
		reserved.Noting("pending")
	}
	qualify(reserved, Reserving)
	a.CountDuplicated("Executed twice")
}
