package rpc

import (
	"cmp"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/serving"
)

// The topics that a caller remembers.
const (
	retried = "retried" // it sends service N a retry or a hedge of the method in the text
	late    = "late"    // a response arrives after it has stopped waiting
)

// busyCalls is how many recent calls it takes to speak of rates.
const busyCalls = 10

// answer says whether calls succeed, and what retries have added to the load and to the charges.
func answer(a *engine.Answer) {
	s, p := &a.Snapshot, a.Params.(Params)
	fault := serving.Culprit(s, nil, failsCalls(true))
	t := serving.Measure(s, fault, max(serving.Window, p.Deadline), func(op engine.Op) bool { return !serving.Of[Fail](op) && !serving.Of[Subscribe](op) })
	retries := a.Past.Remembered(retried)
	recent, extra := len(serving.Within(s, retries, serving.Window)), "Retries"
	if p.Hedge > 0 {
		extra = "Hedged requests"
	}
	t.CountSuccess(a, "Success rate")
	a.Count(extra, "%", len(retries)).Noting("on all hops, for % calls", t.Sent).When(t.Failing() && recent > 0, engine.Degraded)
	a.Count("Late responses", "%", len(a.Past.Remembered(late))).Noting("wasted work")
	t.CountP99(a)
	a.CountDuplicated("Duplicate writes")

	var busiest *service
	faulty := a.Impaired
	for id, n := range engine.Each[*service](&a.Global) {
		m := a.Member(id)
		faulty = faulty || m.Down || m.Paused || m.Slow || n.fails.Share > 0
		if queued := len(n.station.Queue()); !m.Down && queued > p.Workers && (busiest == nil || queued > len(busiest.station.Queue())) {
			busiest = n
		}
	}
	retry, repair := retries.From(fault).First(nil), serving.RepairOf(s, fault, failsCalls(false))
	a.BecauseOf(fault)
	if p.Hedge > 0 {
		a.Because(retry, "", "% gets no quick response from %, so it sends the call again", retry.Node, engine.ID('n', int(retry.N)))
	} else {
		a.Because(retry, "", "A call to % fails or times out, so % retries it", engine.ID('n', int(retry.N)), retry.Node)
	}
	load := engine.Sprint("The last 2 s saw % and, on all hops together, %.", say.Count(t.RecentSent, "new call", "new calls"), say.Count(recent, "retry", "retries"))
	absent, _ := cause.Absence(a.Past.Actions(), engine.ID('n', 1))
	if absent.Happened() && absent.Name != "pause" { // no call joins a queue any more
		busiest = nil
	}
	switch {
	case t.Failing() && busiest != nil:
		explainOverload(a, &t, busiest, !faulty, recent, repair)
		a.Explain("%", load)
	case t.Failing():
		a.Conclude(engine.Degraded, "Failing", "% of calls fail", t.FailureRate())
		if t.RecentSent < busyCalls {
			a.Title = engine.Sprint("% of % failed or timed out", max(t.Failed, t.RecentFailed), say.Count(t.Sent, "call", "calls"))
		}
		if n := len(retries.From(fault)); n > 0 {
			since := ""
			if n < len(retries) {
				since = " since the fault"
			}
			a.Explain("Callers have made %.", say.Count(n, "extra attempt", "extra attempts")+since)
		}
		a.Because(t.FirstFailure, "", "A call has no attempt left, and the client gets an error")
		a.Because(a.Past.Present(), engine.At(t.LastFailure.Node), "Calls are still failing")
	case faulty && busiest != nil && busiest.waited >= engine.Second:
		a.Conclude(engine.Degraded, "Backlog", "Calls still succeed, but they queue for % at %", busiest.waited, busiest.ID)
		a.Because(t.LastSuccess, "", "A call succeeds, because its caller is still waiting")
		a.Because(a.Past.Present(), engine.At(busiest.ID), "% calls are queued at %", len(busiest.station.Queue()), busiest.ID)
	case faulty && t.RecentSent >= busyCalls && 10*recent >= t.RecentSent && p.Hedge == 0:
		a.Conclude(engine.Good, "Masked", "Retries hide the fault: % failed since it began", say.Count(t.FailedSince, "call has", "calls have"))
		if 100*t.FailedSince > t.Sent {
			a.Conclude(engine.Degraded, "Partly masked", "Retries hide most errors, but % failed", say.Count(t.FailedSince, "call has", "calls have"))
		}
		a.Explain("They cost extra load. %", load)
		a.Because(t.LastSuccess, "", "A later attempt usually succeeds, so the client sees no error")
	case t.FailedSince > 0 && fault.Name == "slow" && a.Member(fault.Node).Slow:
		a.Conclude(engine.Degraded, "Intermittent", "Calls succeed for now, but % is still slow, and % failed", fault.Node,
			say.Count(t.FailedSince, "has", "have"))
		a.Because(t.LastFailure, "", "The latest failed call returns its error")
		a.Because(t.LastSuccess, "", "Calls succeed while the queue is short")
	case t.FailedSince > 0 && t.LastSuccess.Event > t.LastFailure.Event:
		a.Conclude(engine.Good, "Recovered", "Calls succeed again, after % and %", say.Count(t.FailedSince, "failure", "failures"),
			say.Count(len(retries.From(fault)), "retry", "retries"))
		a.BecauseOf(repair)
		a.Because(t.LastFailure, "", "This is the last call that fails")
		if len(a.Why) < 4 {
			a.Because(t.LastSuccess, "", "Calls succeed")
		}
	case t.FailedSince == 0 && t.Served > 0:
		a.Conclude(engine.Good, "Healthy", "Calls succeed, and the slowest took %", t.Slowest)
		if n := len(retries.From(fault)); n > 0 {
			a.Explain("That took %.", say.Count(n, "extra attempt", "extra attempts"))
		}
		a.BecauseOf(repair)
		a.Because(t.LastSuccess, "", "Calls succeed")
	}
	if len(a.Duplicated) > 0 {
		explainDuplicates(a, t.Failing() && busiest != nil)
	}
	t.Summarize(a)
}

// failsCalls matches the Fail commands that start errors, or those that end them.
func failsCalls(starts bool) func(engine.Op) bool {
	return func(op engine.Op) bool {
		f, is := op.In.(Fail)
		return is && f.Share > 0 == starts
	}
}

// explainOverload covers a service whose queue doesn't drain. repaired says that no node or link is faulty.
func explainOverload(a *engine.Answer, t *serving.Traffic, n *service, repaired bool, retries int, repair engine.Moment) {
	p := &n.Params
	fits := engine.Duration(t.RecentSent)*p.meanServiceTime() < engine.Duration(p.Workers)*serving.Window
	switch storm := repaired && fits && retries >= t.RecentSent/2 && retries > 0; {
	case storm && repair.Happened():
		a.Conclude(engine.Degraded, "Retry storm", "The fault ended % ago, but retries keep % overloaded", a.Since(repair), n.ID)
		a.Because(repair, "", "The fault ends, but a backlog of calls and their retries is left")
	case storm:
		a.Conclude(engine.Degraded, "Retry storm", "% could serve the new calls, but retries keep it overloaded", n.ID)
	case retries > 0:
		a.Conclude(engine.Degraded, "Overloaded", "% can't keep up, and retries only add to its queue", n.ID)
	default:
		a.Conclude(engine.Degraded, "Overloaded", "% can't keep up, and % of calls fail", n.ID, t.FailureRate())
		t.BecauseFailed(a, "call")
	}
	if !n.pastDeadline() {
		a.Because(a.Past.Present(), engine.At(n.ID), "% calls are queued at %", len(n.station.Queue()), n.ID)
	} else {
		a.Because(a.Past.Present(), engine.At(n.ID), "Calls queue for %, so they time out before % serves them", n.waited, n.ID)
	}
}

// explainDuplicates makes the verdict red. An overload that continues keeps the title.
func explainDuplicates(a *engine.Answer, overloaded bool) {
	what := say.Count(len(a.Duplicated), "charge was", "charges were")
	if !serving.Of[Charge](a.History.Op(a.Duplicated[0].Op)) {
		what = say.Count(len(a.Duplicated), "update was", "updates were")
	}
	if overloaded {
		a.Verdict = engine.Broken
		a.Explain("% also applied more than once.", what)
		return
	}
	a.Detail, a.Why = "", nil
	a.Conclude(engine.Broken, "Duplicated", "% applied more than once", what)
	a.Explain("A caller that gets no response can't tell whether the work was done.")
	called := a.Past.Called(a.Duplicated[0].Op)
	retry := a.Past.Remembered(retried).From(called).First(func(m engine.Moment) bool {
		return m.Text == string(charge) || m.Text == string(put)
	})
	a.BecauseOf(cmp.Or(cause.OfSymptom(a.Past.Actions().Before(retry), called), serving.FaultBefore(&a.Snapshot, retry, failsCalls(true))))
	a.Because(retry, "", "% has no successful response, so it sends a call again", retry.Node)
	a.Because(a.Onset(), "", "The service takes another attempt for a new call, and applies it too")
}

// meanServiceTime is estimated from a fixed sample.
func (p *Params) meanServiceTime() (sum engine.Duration) {
	const draws = 200
	var r engine.Rand
	for range draws {
		sum += p.Takes.Draw(&r)
	}
	return sum/draws + p.Stall*engine.Duration(p.Stalls)/1_000_000
}
