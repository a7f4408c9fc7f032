package payments

import (
	"cmp"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/serving"
)

// The topics that nodes remember. The text of each is an order, and N a payment's number.
const (
	charged  = "charged"
	replayed = "replayed"
	retried  = "retried"
)

// answer says whether an order was charged twice, and whether the shop knows what it has charged.
func answer(a *engine.Answer) {
	l, fault := ledgerOf(a.Running), serving.Culprit(&a.Snapshot, nil)
	orders := a.Service(serving.Window, func(op engine.Op) bool { return serving.Of[Charge](op) && !op.Refused() })
	retries, replays := a.Past.Remembered(retried), a.Past.Remembered(replayed)
	provider := a.Member(engine.ID('n', 1))
	faulty := a.Impaired || provider.Down || provider.Paused || provider.Slow
	unsettled := orders.Open > 0 || orders.LastFailure.Event > orders.LastSuccess.Event
	troubled := len(retries.From(fault)) > 0 || orders.LastFailure.Event > fault.Event
	failing := orders.Failing && unsettled || faulty && troubled
	a.Count("Orders confirmed", "%", orders.Acknowledged).Noting("of %", orders.Sent)
	a.Count("Outcome unknown", "%", orders.Failed).When(failing && orders.Failed > 0, engine.Degraded)
	a.Count("Retries", "%", len(retries)).When(failing && len(retries) > 0, engine.Degraded)
	a.Count("Results replayed", "%", len(replays))
	a.CountDuplicated("Charged twice")

	replay, retry := replays.From(fault).First(nil), retries.From(fault).First(nil)
	a.BecauseOf(fault)
	switch {
	case len(a.Duplicated) > 0:
		explainDoubleCharge(a, l)
		return
	case replay.Happened():
		a.Conclude(engine.Good, "Charged once", "No order is charged twice: the provider replays %", say.Count(len(replays), "saved result", "saved results"))
		if failing {
			a.Conclude(engine.Degraded, "Retrying", "No order is charged twice, but responses are still missing or late")
			a.Explain("The shop has to retry, and the provider has replayed %.", say.Count(len(replays), "saved result", "saved results"))
		}
		first := a.Past.Remembered(charged).First(about(replay.Text))
		a.Because(first, "", "% charges order %, and saves the result under its idempotency key", first.Node, first.Text)
		becauseRetried(a, retries.Before(replay).Last(about(replay.Text)))
		a.Because(replay, "", "% knows the key, so it returns % again and charges nothing", replay.Node, chargeID(int(replay.N)))
	case failing && orders.LastFailure.Event > fault.Event:
		a.Conclude(engine.Degraded, "Outcome unknown", "The shop can't tell whether % charged", say.Count(orders.Failed, "order was", "orders were"))
		becauseRetried(a, retry)
		abandoned := serving.Measure(&a.Snapshot, fault, engine.Hour, func(op engine.Op) bool { return op.Unsure }).FirstFailure
		a.Because(abandoned, "", "% gives up on an order without knowing the outcome", abandoned.Node)
		a.Because(a.Past.Present(), engine.At(provider.ID), "Only the provider's ledger says which orders were charged")
	case failing && orders.Open == 0:
		a.Conclude(engine.Degraded, "Retrying", "No order is charged twice so far, but the shop has had to retry")
		becauseRetried(a, retry)
		a.Because(orders.LastSuccess, "", "% gets a response in time", orders.LastSuccess.Node)
	case failing:
		a.Conclude(engine.Degraded, "Waiting", "No order is charged twice so far, but responses are overdue")
		becauseRetried(a, retry)
		a.Because(a.Past.Present(), engine.At(provider.ID), "% waiting for a response", say.Count(orders.Open, "order is", "orders are"))
	case orders.Sent > 0:
		a.Conclude(engine.Good, "Charged once", "No order was charged twice")
		a.BecauseOf(serving.RepairOf(&a.Snapshot, fault))
		last := a.Past.Remembered(charged).Last(nil)
		a.Because(last, "", "% charges order %", last.Node, last.Text)
		a.Because(orders.LastSuccess, "", "% gets a response in time", orders.LastSuccess.Node)
	}
	if a.Verdict == engine.Good && orders.Failed > 0 {
		a.Explain("The shop gave up on % without knowing the outcome.", say.Count(orders.Failed, "order", "orders"))
	}
	if n := len(a.FailedButApplied); n > 0 {
		a.Explain("% charged after all, and the shop doesn't know it.", say.Count(n, "abandoned order was", "abandoned orders were"))
	}
	if a.Detail == "" {
		a.Explain("The provider has made % for %.", say.Count(l.charged, "charge", "charges"), say.Count(len(l.orders), "order", "orders"))
	}
}

func about(order string) func(engine.Moment) bool {
	return func(m engine.Moment) bool { return m.Text == order }
}

func becauseRetried(a *engine.Answer, retry engine.Moment) {
	a.Because(retry, "", "% has no result for %, so it sends the request again", retry.Node, retry.Text)
}

func explainDoubleCharge(a *engine.Answer, l *ledger) {
	var first, second engine.Moment
	seen := map[string]engine.Moment{}
	for _, m := range a.Past.Remembered(charged) {
		if l.refunded[int(m.N)] {
			continue
		}
		if first = seen[m.Text]; first.Happened() {
			second = m
			break
		}
		seen[m.Text] = m
	}
	if !second.Happened() || int(max(first.N, second.N)) > len(l.payments) {
		return
	}
	a.Conclude(engine.Broken, "Double charge", "% charged more than once", say.Count(len(a.Duplicated), "order was", "orders were"))
	a.Explain("Order % has % charges.", second.Text, l.orders[second.Text])
	why := "doesn't recognize the key"
	switch was, is := &l.payments[min(first.N, second.N)-1], &l.payments[max(first.N, second.N)-1]; {
	case is.Charge.IdempotencyKey == "":
		why = "can't tell that it is a repeat"
	case is.Charge.IdempotencyKey != was.Charge.IdempotencyKey:
		why = "sees a new key"
	case is.Accepted >= was.Expires:
		why = "has let the key expire"
	}
	a.Why = nil
	retry := a.Past.Remembered(retried).First(about(second.Text))
	sent := a.Past.Sent(CreateCharge{}).First(func(m engine.Moment) bool { return m.Value.(CreateCharge).Charge.Order == second.Text })
	a.BecauseOf(cmp.Or(cause.OfSymptom(a.Past.Actions().Before(retry), sent), serving.FaultBefore(&a.Snapshot, retry)))
	a.Because(first, "", "% charges order % as %", first.Node, first.Text, chargeID(int(first.N)))
	becauseRetried(a, retry)
	a.Because(second, engine.AtName("network"), "% %, and charges % again as %", second.Node, why, second.Text, chargeID(int(second.N)))
}
