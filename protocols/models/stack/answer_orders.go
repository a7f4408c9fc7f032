package stack

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/callers"
	"quorumlab/protocols/internal/cause"
)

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
	wipes := func(m engine.Moment) bool { return m.Name == "lose" && m.Node == takeover.Node }
	if !stored.Happened() || !takeover.Happened() || a.Past.Actions().From(stored).First(wipes).Happened() {
		a.Label = "Data lost"
		a.Because(a.Past.Returned(op), "", "Order % is confirmed", orderName(label))
		a.Because(a.Past.Present(), engine.At(engine.ID(clients, 1)), "The shop no longer has that order")
		return
	}
	a.Title += " in the failover"
	a.Explain("% stored order %, but had not replicated it to %.", stored.Node, orderName(label), takeover.Node)
	if old, up := engine.Find[*store](a.Running, stored.Node); up && old.leading() && callers.Apart(a, old.ID, takeover.Node) {
		a.Explain("% still takes itself for the primary, and will discard such orders when it hears from %.", old.ID, takeover.Node)
	}
	a.Because(stored, "", "% stores order %, and acknowledges it before % has it", stored.Node, orderName(label), takeover.Node)
	a.Because(takeover, "", "% takes over as primary without that order", takeover.Node)
}

func explainQueue(a *engine.Answer) {
	a.Conclude(engine.Degraded, "Orders queued", "No confirmed order is lost, but % in the queue", say.Count(len(a.Waiting), "is stuck", "are stuck"))
	switch leader := primary(&a.Global); {
	case leader == nil || !cause.Runs(&a.Snapshot, leader.ID):
		a.Explain("No database is running as the primary.")
	case callers.Apart(a, engine.ID(queues, 1), leader.ID):
		a.Explain("The queue can't reach the primary, %.", leader.ID)
	case len(leader.waiting) > 0:
		a.Explain("% waits for a replica to copy each order, and none responds.", leader.ID)
	}
	becauseTookOver(a, lastTakeover(a))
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
