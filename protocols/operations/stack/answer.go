package stack

import (
	"cmp"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/serving"
)

// The topics that nodes remember.
const (
	orderPlaced = "placed" // the text is the order's label, and N its operation
	orderStored = "stored" // by a primary
	tookOver    = "tookOver"
	cacheHit    = "hit"     // the text is the item, and N the number sold
	skipped     = "skipped" // the text is a node that has timed out
)

// overdue is how long a request, or an order in the queue, may wait before the shop counts as unavailable.
const overdue = 5 * engine.Second

// answer says whether confirmed orders are safe, whether pages are current, and whether shoppers are served.
func answer(a *engine.Answer) {
	fault := serving.LastFault(&a.Snapshot)
	t, orders := serving.Measure(&a.Snapshot, fault, overdue, everything), cause.Service(&a.Snapshot, overdue, serving.Of[Order])
	stuck := len(a.Waiting) > 0 && a.Since(a.Past.Returned(a.Waiting[0].Op)) >= overdue
	failing := t.Failing() || orders.Failing
	if c := a.Count("Orders confirmed", "%", orders.Acknowledged).Noting("of %", orders.Sent); stuck {
		c.Noting("% still queued", len(a.Waiting)).When(true, engine.Degraded)
	}
	a.CountLost("Lost orders")
	a.CountStale("Stale pages")
	a.Count("Failed requests", "%", t.Failed).Noting("of %", t.Sent).When(failing, engine.Degraded)
	t.CountP99(a)

	takeover := a.Past.Remembered(tookOver).From(fault).Last(nil)
	switch {
	case len(a.Lost) > 0:
		explainLoss(a)
	case len(a.Duplicated) > 0:
	case failing:
		a.Conclude(engine.Degraded, "Unavailable", "No confirmed order is lost, but % of requests fail", t.FailureRate())
		if !t.Failing() {
			a.Title = "No confirmed order is lost, but new orders are not confirmed"
		}
		if fault.Name != "load" {
			fault = cmp.Or(orders.Fault, cause.OfBreakdown(a.Past, t.LastSuccess, cause.Inside(&a.Snapshot)))
		}
		a.BecauseOf(fault)
		becauseTookOver(a, takeover)
		a.Because(serving.Measure(&a.Snapshot, fault, overdue, everything).FirstFailure, "", "A request has nowhere else to go, and fails")
		a.Because(a.Past.Present(), engine.At(a.OfRole("visitors")[0]), "Requests are still waiting or failing")
	case stuck:
		explainQueue(a, fault, takeover)
	case len(a.Stale) > 0:
		explainStalePage(a)
	case t.Served > 0:
		a.Conclude(engine.Good, "Healthy", "The shop is serving, and has every confirmed order")
		if m := a.Member(fault.Node); m.Down {
			a.Conclude(engine.Good, "Still serving", "The shop works without %, and has every confirmed order", m.ID)
		}
		if t.FailedSince == 0 {
			a.Explain("No request failed%, and the slowest took %.", since(t), t.Slowest)
		} else {
			a.Explain("% failed%, and the slowest took %.", say.Count(t.FailedSince, "request", "requests"), since(t), t.Slowest)
		}
		a.BecauseOf(cmp.Or(takeoverFault(a, takeover), fault))
		skip := a.Past.Remembered(skipped).From(fault).First(cause.About(fault.Node))
		if becauseTookOver(a, takeover); !takeover.Happened() {
			a.Because(skip, "", "A request to % times out, so % skips it and tries elsewhere", skip.Text, skip.Node)
		}
		a.BecauseOf(cause.Repair(a.Past.Actions(), fault))
		if len(a.Why) < 2 {
			stored := a.Past.Remembered(orderStored).Last(nil)
			a.Because(stored, "", "% stores order %", stored.Node, orderName(stored.Text))
			a.Because(orders.LastSuccess, "", "The latest order is confirmed")
		}
		a.Because(t.LastSuccess, "", "Requests succeed")
	}
	t.Summarize(a)
}

func everything(engine.Op) bool { return true }

func since(t serving.Traffic) string {
	if t.FailedSince < t.Failed {
		return " after the last fault"
	}
	return ""
}

// takeoverFault returns the fault that kept the primary's heartbeats from the database that took over.
func takeoverFault(a *engine.Answer, takeover engine.Moment) engine.Moment {
	old := a.Past.Remembered(orderStored).Before(takeover).Last(func(m engine.Moment) bool { return m.Node != takeover.Node })
	return cause.OfEvent(a.Past, engine.Moment{}, takeover, old.Node, takeover.Node)
}

func becauseTookOver(a *engine.Answer, m engine.Moment) {
	a.Because(m, "", "% has had no heartbeat from the primary, and takes over", m.Node)
}

// orderName words an order's label for a sentence: "9 (a table)".
func orderName(label string) string {
	if item, number, ok := strings.Cut(label, " "); ok {
		return number + " (a " + item + ")"
	}
	return label
}

// labelOf returns the name of an operation's order: "table 9".
func labelOf(a *engine.Answer, op engine.OpID) string {
	return a.Past.Remembered(orderPlaced).First(func(m engine.Moment) bool { return m.N == int64(op) }).Text
}

func explainLoss(a *engine.Answer) {
	op := a.Lost[0].Op
	label := labelOf(a, op)
	stored := a.Past.Remembered(orderStored).From(a.Past.Called(op)).First(func(m engine.Moment) bool { return m.Text == label })
	takeover := a.Past.Remembered(tookOver).From(stored).Last(func(m engine.Moment) bool { return m.Node != stored.Node })
	a.Conclude(engine.Broken, "Orders lost", "% lost", say.Count(len(a.Lost), "confirmed order was", "confirmed orders were"))
	if !stored.Happened() || !takeover.Happened() {
		a.Because(a.Past.Returned(op), "", "Order % is confirmed", orderName(label))
		a.BecauseOf(cmp.Or(a.Past.Actions().From(a.Past.Called(op)).Last(engine.Is("lose", "remove")), cause.LastFault(a.Past)))
		a.Because(a.Onset(), "", "No machine has the order any more")
		return
	}
	a.Title += " in the failover"
	a.Explain("% stored order %, but had not replicated it to %.", stored.Node, orderName(label), takeover.Node)
	a.Because(stored, "", "% stores order %, and acknowledges it before % has it", stored.Node, orderName(label), takeover.Node)
	a.BecauseOf(takeoverFault(a, takeover))
	a.Because(takeover, "", "% takes over as primary without that order", takeover.Node)
}

func explainQueue(a *engine.Answer, fault, takeover engine.Moment) {
	a.Conclude(engine.Degraded, "Orders queued", "No confirmed order is lost, but % in the queue", say.Count(len(a.Waiting), "is stuck", "are stuck"))
	switch leader := primary(&a.Global); {
	case leader == nil || a.Member(leader.ID).Down:
		a.Explain("No database is running as the primary.")
	case len(leader.waiting) > 0:
		a.Explain("% waits for a replica to copy each order, and none responds.", leader.ID)
	}
	a.BecauseOf(cmp.Or(cause.OfBreakdown(a.Past, a.Past.Remembered(orderStored).Last(nil), func(m engine.Moment) bool {
		return m.Node.Letter() == stores || m.Node.Letter() == queues
	}), fault))
	becauseTookOver(a, takeover)
	queue, op := engine.At(engine.ID(queues, 1)), a.Waiting[0].Op
	a.Because(a.Past.Returned(op), queue, "The queue confirms order % by itself", orderName(labelOf(a, op)))
	a.Because(a.Past.Present(), queue, "The queue keeps every order until a primary acknowledges it")
}

func explainStalePage(a *engine.Answer) {
	var page stalePage
	for _, l := range clientLogs(a.Running) {
		if len(l.stale) > 0 && page.Op == 0 {
			page = l.stale[0]
		}
	}
	called, shown := a.Past.Called(page.Op), a.Past.Returned(page.Op)
	a.Conclude(engine.Degraded, "Stale pages", "% missed a confirmed order", say.Count(len(a.Stale), "page has", "pages have"))
	a.Explain("The % page showed % sold, although % had been confirmed.", page.Item, page.Sold, page.Confirmed)
	for op := range a.Recent(a.History.Count()) {
		if order, is := op.In.(Order); is && op.Acknowledged() && a.Past.Returned(op.ID).Event < called.Event && (order.Item == page.Item || order.Item == "") {
			a.Because(a.Past.Returned(op.ID), "", "Order % is confirmed", orderName(labelOf(a, op.ID)))
			break
		}
	}
	hit := a.Past.Remembered(cacheHit).Before(shown).From(called).First(func(m engine.Moment) bool { return m.Text == page.Item && m.N == int64(page.Sold) })
	if a.Because(hit, "", "An order doesn't invalidate the cache, so % returns the old % page", hit.Node, page.Item); !hit.Happened() {
		a.Because(called, "", "The % page is requested, and read from a copy that lacks an order", page.Item)
	}
	a.Because(shown, "", "The page shows % sold instead of %", page.Sold, page.Confirmed)
}
