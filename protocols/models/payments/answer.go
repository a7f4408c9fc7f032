package payments

import (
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
	s, l, provider := &a.Snapshot, ledgerOf(a.Running), engine.ID('n', 1)
	orders := cause.Service(s, serving.Window, func(op engine.Op) bool { return serving.Of[Charge](op) && !op.Refused() })
	retries, replays := a.Past.Remembered(retried), a.Past.Remembered(replayed)
	clients, lastRetry := a.OfRole("client"), retries.Last(nil)
	barrier := serving.Barrier(s, clients, []engine.NodeID{provider})
	var poor engine.Moment // the start of a slowdown or of a faulty link: while it lasts, a success is only luck
	if a.Member(provider).Slow || a.Impaired && barrier == "" {
		poor = a.Past.Actions().Last(func(m engine.Moment) bool { return cause.IsFault(m) && cause.Concerns(m, provider) })
	}
	current := func(m engine.Moment) bool {
		return m.Happened() && (a.Since(m) < serving.Window || poor.Happened() && m.Event > poor.Event)
	}
	unsettled := orders.Open > 0 || orders.LastFailure.Event > orders.LastSuccess.Event
	troubled := orders.Failing && unsettled || poor.Happened() && (current(lastRetry) || current(orders.LastFailure))
	failing := troubled && len(serving.StoppedClients(s)) < len(clients)
	a.Count("Orders confirmed", "%", orders.Acknowledged).Noting("of %", orders.Sent)
	a.Count("Outcome unknown", "%", orders.Failed).When(failing && orders.Failed > 0, engine.Degraded)
	a.Count("Retries", "%", len(retries)).When(failing && len(retries) > 0, engine.Degraded)
	a.Count("Results replayed", "%", len(replays))
	a.CountDuplicated("Charged twice")

	now, replay := a.Past.Present(), replays.Last(nil)
	switch {
	case len(a.Duplicated) > 0:
		explainDoubleCharge(a, l)
		if len(a.Lost) > 0 {
			a.Explain("The provider has also lost %.", say.Count(len(a.Lost), "confirmed charge", "confirmed charges"))
		}
		serving.ExplainBarrier(a, barrier)
		return
	case len(a.Lost) > 0:
		confirmed := a.Past.Returned(a.Lost[0].Op)
		a.Conclude(engine.Broken, "Data lost", "The provider has lost %", say.Count(len(a.Lost), "confirmed charge", "confirmed charges"))
		a.Explain("Its ledger has no replica, and the shop does not repeat an order that was confirmed.")
		a.Because(confirmed, "", "% gets the confirmation of a charge", confirmed.Node)
		a.Because(now, engine.At(provider), "The ledger no longer has that charge")
		serving.ExplainBarrier(a, barrier)
		return
	case failing && current(orders.LastFailure):
		a.Conclude(engine.Degraded, "Outcome unknown", "The shop can't tell whether % charged", say.Count(orders.Failed, "order was", "orders were"))
		if barrier != "" {
			a.Label = "Unavailable"
			a.Explain("%, so no order can be confirmed.", barrier)
		}
		if orders.Failed > 1 {
			a.Explain("The shop gave up on the first of those orders at %.", orders.FirstFailure.At)
		}
		becauseRetried(a, retries.Before(orders.LastFailure).Last(nil))
		a.Because(orders.LastFailure, "", "% gives up on an order without knowing the outcome", orders.LastFailure.Node)
		a.Because(now, engine.At(provider), "Only the provider's ledger says which orders were charged")
	case barrier != "":
		a.Conclude(engine.Degraded, "Unavailable", "%, so no order can be confirmed", barrier)
		a.Because(orders.LastSuccess, "", "This is the last order that is confirmed")
		a.Because(now, engine.At(provider), "The shop has no other provider to ask")
	case failing && current(replay):
		a.Conclude(engine.Degraded, "Retrying", "No order is charged twice, but responses are still missing or late")
		a.Explain("The shop has to retry, and the provider has replayed %.", say.Count(len(replays), "saved result", "saved results"))
		becauseReplayed(a, replay)
	case failing && current(lastRetry):
		a.Conclude(engine.Degraded, "Retrying", "No order is charged twice so far, but the shop has to retry")
		becauseRetried(a, lastRetry)
		a.Because(now, engine.At(provider), "The shop can't tell whether a request without a response has led to a charge")
	case failing:
		a.Conclude(engine.Degraded, "Waiting", "No order is charged twice so far, but responses are overdue")
		orders.ExplainWait(a)
	case serving.ConcludeStopped(a, orders.LastSuccess), orders.Sent == 0:
	case replay.Happened():
		a.Conclude(engine.Good, "Replayed", "No order is charged twice: the provider replays %", say.Count(len(replays), "saved result", "saved results"))
		becauseReplayed(a, replay)
	case lastRetry.Happened() || orders.Failed > 0:
		a.Conclude(engine.Good, "Recovered", "No order was charged twice, although not every request got a response")
		if orders.Failed > 0 {
			a.Label = "Orders abandoned"
		}
		becauseRetried(a, lastRetry)
		a.Because(orders.LastFailure, "", "% gives up on an order at %", orders.LastFailure.Node, orders.LastFailure.At)
		a.Because(orders.LastSuccess, "", "% gets a confirmation", orders.LastSuccess.Node)
	default:
		a.Conclude(engine.Good, "Charged once", "No order was charged twice")
		last := a.Past.Remembered(charged).Before(orders.LastSuccess).Last(nil)
		a.Because(last, "", "% charges order %", last.Node, last.Text)
		a.Because(orders.LastSuccess, "", "% gets a response in time", orders.LastSuccess.Node)
	}
	if a.Verdict == engine.Good && orders.Failed > 0 {
		a.Explain("The shop gave up on % without knowing the outcome.", say.Count(orders.Failed, "order", "orders"))
	}
	if n := len(a.FailedButApplied); n > 0 {
		a.Explain("% charged after all, and the shop doesn't know it.", say.Count(n, "abandoned order was", "abandoned orders were"))
	}
	if len(a.FailedButApplied) == 0 {
		a.Explain("The provider has made % for %.", say.Count(l.charged, "charge", "charges"), say.Count(len(l.orders), "order", "orders"))
	}
	serving.ExplainStopped(a)
}

func becauseReplayed(a *engine.Answer, replay engine.Moment) {
	first := a.Past.Remembered(charged).Before(replay).Last(about(replay.Text))
	a.Because(first, "", "% charges order %, and saves the result under its idempotency key", first.Node, first.Text)
	becauseRetried(a, a.Past.Remembered(retried).Before(replay).Last(about(replay.Text)))
	a.Because(replay, "", "% knows the key, so it returns % again and charges nothing", replay.Node, chargeID(int(replay.N)))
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
	wiped := a.Past.Actions().Last(func(m engine.Moment) bool { return m.Name == "lose" && a.Member(m.Node).Role == "provider" })
	for _, m := range a.Past.Remembered(charged).From(wiped) {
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
	retry := a.Past.Remembered(retried).First(about(second.Text))
	a.Because(first, "", "% charges order % as %", first.Node, first.Text, chargeID(int(first.N)))
	becauseRetried(a, retry)
	a.Because(second, engine.AtName("network"), "% %, and charges % again as %", second.Node, why, second.Text, chargeID(int(second.N)))
}
