package stack

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/callers"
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
	t := serving.Measure(&a.Snapshot, engine.Moment{}, overdue, func(op engine.Op) bool { return !cause.Abandoned(&a.Snapshot, op) })
	orders := cause.Service(&a.Snapshot, overdue, serving.Of[Order])
	stuck := len(a.Waiting) > 0 && a.Since(a.Past.Returned(a.Waiting[0].Op)) >= overdue
	failing := !callers.AllStopped(a) && (t.Failing() || orders.Failing)
	if c := a.Count("Orders confirmed", "%", orders.Acknowledged).Noting("of %", orders.Sent); stuck {
		c.Noting("% still queued", len(a.Waiting)).When(true, engine.Degraded)
	}
	a.CountLost("Lost orders")
	a.CountStale("Stale pages")
	a.Count("Failed requests", "%", t.Failed).Noting("of %", a.History.Totals(0).Sent).When(failing, engine.Degraded)
	t.CountP99(a)

	switch missing := missingTier(a); {
	case len(a.Lost) > 0:
		explainLoss(a)
	case len(a.Duplicated) > 0:
	case failing || missing != "":
		explainOutage(a, &t, missing, orders.LastSuccess)
	case stuck:
		explainQueue(a)
	case len(a.Stale) > 0:
		explainStalePage(a)
	case callers.AllStopped(a):
		callers.ConcludeIdle(a, t.LastSuccess)
	case t.Served > 0:
		explainServing(a, &t)
	}
	t.Summarize(a)
}

// missingTier names the first tier on an order's way that it can't reach, or returns "". Behind a queue, an order needs no database.
func missingTier(a *engine.Answer) string {
	reached := a.OfRole("visitors")
	for _, tier := range [...][2]string{{"balancer", "load balancer"}, {"app", "app server"}, {"queue", "queue"}, {"store", "database"}} {
		machines := a.OfRole(tier[0])
		if len(machines) == 0 {
			continue
		}
		reached = slices.DeleteFunc(machines, func(to engine.NodeID) bool {
			return !cause.Runs(&a.Snapshot, to) || cause.CutOff(&a.Snapshot, to, reached)
		})
		if len(reached) == 0 {
			return tier[1]
		}
		if tier[0] == "queue" {
			break
		}
	}
	return ""
}

func explainOutage(a *engine.Answer, t *serving.Traffic, missing string, lastOrder engine.Moment) {
	symptom := "not every new order is confirmed"
	if t.Failing() && !callers.AllStopped(a) {
		symptom = t.FailureRate() + " of requests fail"
	} else if missing != "" {
		symptom = "the shop can't take new ones"
	}
	a.Conclude(engine.Degraded, "Unavailable", "No confirmed order is lost, but %", symptom)
	if a.Since(t.LastFailure) < overdue {
		a.Because(t.LastFailure, "", "A request has nowhere else to go, and fails")
	}
	switch now, shoppers := a.Past.Present(), engine.At(engine.ID(clients, 1)); {
	case missing != "":
		a.Label = "No " + missing
		if len(a.Why) == 0 {
			a.Because(lastOrder, "", "The last order so far is confirmed")
		}
		a.Because(now, shoppers, "An order can't reach any %", missing)
	case withoutDatabase(a):
		a.Label = "No database"
		a.Because(now, shoppers, "No app server can reach a database, so a page that isn't cached fails")
	default:
		a.Because(now, shoppers, "Requests are still waiting or failing")
	}
}

// withoutDatabase reports whether the shop has databases, and no app server can reach one.
func withoutDatabase(a *engine.Answer) bool {
	databases := a.OfRole("store")
	for _, app := range a.OfRole("app") {
		if slices.ContainsFunc(databases, func(id engine.NodeID) bool { return !callers.Apart(a, app, id) }) {
			return false
		}
	}
	return len(databases) > 0
}

// explainServing covers a shop that works, and says what it has come through.
func explainServing(a *engine.Answer, t *serving.Traffic) {
	takeover := lastTakeover(a)
	skip := a.Past.Remembered(skipped).First(func(m engine.Moment) bool {
		unheard := a.Past.Heard(m.Node, cause.Subject(m), a.Past.Present()).Event < m.Event
		return unheard && !cause.Reaches(&a.Snapshot, m.Node, cause.Subject(m)) && cause.Runs(&a.Snapshot, m.Node)
	})
	switch delay := callers.LastDelay(a, a.Params.(Params).Timeout, nil); {
	case takeover.Happened():
		a.Conclude(engine.Good, "Failed over", "% took over as the primary, and no confirmed order is lost", takeover.Node)
		becauseTookOver(a, takeover)
	case skip.Happened():
		a.Conclude(engine.Good, "Still serving", "The shop works without %, and has every confirmed order", skip.Text)
		if cause.Runs(&a.Snapshot, cause.Subject(skip)) {
			a.Conclude(engine.Good, "Still serving", "The shop works although % can't reach %, and has every confirmed order", skip.Node, skip.Text)
		}
		a.Because(skip, "", "A request to % times out, so % skips it and tries elsewhere", skip.Text, skip.Node)
	case t.Failed > 0:
		a.Conclude(engine.Good, "Responding again", "The shop is serving again, and has every confirmed order")
		a.Because(t.Latest.Sent, "", "% sends a request that will fail", t.Latest.Sent.Node)
		a.Because(t.Latest.First, "", "A request fails")
	case delay.Took > 0:
		a.Conclude(engine.Good, "Delayed", "A request took %, but the shop has every confirmed order", delay.Took)
		delay.Because(a)
	default:
		a.Conclude(engine.Good, "Healthy", "The shop is serving, and has every confirmed order")
		stored := a.Past.Remembered(orderStored).Last(nil)
		a.Because(stored, "", "% stores order %", stored.Node, orderName(stored.Text))
	}
	actions, failed := a.Past.Actions(), say.Count(t.Failed, "request", "requests")
	switch severalFaults := actions.First(cause.IsFault).At != cause.LastFault(a.Past).At; {
	case t.Failed == 0:
		a.Explain("No request failed, and the slowest took %.", t.Slowest)
	case severalFaults:
		a.Explain("Over all of the run's faults, % failed, and the slowest took %.", failed, t.Slowest)
	default:
		a.Explain("% failed, and the slowest took %.", failed, t.Slowest)
	}
	a.Because(t.LastSuccess, "", "Requests succeed")
}

// lastTakeover returns the failover that made the running primary, if there was one.
func lastTakeover(a *engine.Answer) engine.Moment {
	return a.Past.Remembered(tookOver).Last(func(m engine.Moment) bool {
		leader := primary(&a.Global)
		return leader != nil && leader.ID == m.Node && cause.Runs(&a.Snapshot, m.Node)
	})
}

func becauseTookOver(a *engine.Answer, m engine.Moment) {
	a.Because(m, "", "% has had no heartbeat from the primary, and takes over", m.Node)
}
