package rpc

import (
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

// queueBegan is the topic under which a service remembers a call that is the first in its queue.
const queueBegan = "queue"

// busyCalls is how many recent calls it takes to speak of rates.
const busyCalls = 10

// A condition is how the services are doing.
type condition struct {
	obstacle string        // why calls can't get to one of them, or ""
	blocked  engine.NodeID // that service
	slow     engine.NodeID // one whose machine is slow, or 0
	errors   engine.Moment // since when one has been set to return errors
	faulty   bool          // one is slow or returns errors, or a link is poor
	busiest  *service      // one whose queue is longer than bursts explain: a slow one, or else the one with the longest
}

func conditionOf(a *engine.Answer) (c condition) {
	s, p, callers := &a.Snapshot, a.Params.(Params), a.OfRole("visitors")
	c.faulty = a.Impaired
	for id, n := range engine.Each[*service](&a.Global) {
		m, own := a.Member(id), []engine.NodeID{id}
		if c.obstacle == "" {
			c.obstacle, c.blocked = serving.Barrier(s, callers, own), id
		}
		if p.Shape != fan {
			callers = own
		}
		if m.Slow {
			c.slow, c.faulty = id, true
		}
		if n.fails.Share > 0 {
			c.errors, c.faulty = serving.LastCall(s, id, failsCalls), true
		}
		queued := len(n.station.Queue())
		worse := c.busiest == nil || m.Slow || c.busiest.ID != c.slow && queued > len(c.busiest.station.Queue())
		if !m.Down && queued > p.Workers && worse {
			c.busiest = n
		}
	}
	return c
}

// answer says whether calls succeed, and what retries have added to the load and to the charges.
func answer(a *engine.Answer) {
	s, p, c := &a.Snapshot, a.Params.(Params), conditionOf(a)
	t := serving.Measure(s, c.errors, max(serving.Window, p.Deadline), func(op engine.Op) bool {
		return !serving.Of[Fail](op) && !serving.Of[Subscribe](op)
	})
	retries := a.Past.Remembered(retried)
	recent, extra := len(serving.Within(s, retries, serving.Window)), "Retries"
	if p.Hedge > 0 {
		extra = "Hedged requests"
	}
	t.CountSuccess(a, "Success rate")
	a.Count(extra, "%", len(retries)).Noting("on all hops, for % calls", t.Issued).When(t.Failing() && recent > 0, engine.Degraded)
	a.Count("Late responses", "%", len(a.Past.Remembered(late))).Noting("wasted work")
	t.CountP99(a)
	a.CountDuplicated("Duplicate writes")

	overloaded := c.obstacle == "" && t.Failing() && c.busiest != nil
	switch {
	case len(a.Lost) > 0:
		explainLoss(a)
	case len(a.Duplicated) > 0 && !overloaded:
		explainDuplicates(a)
	default:
		explainService(a, &t, &c, recent)
	}
	if len(a.Duplicated) > 0 && len(a.Lost) == 0 && overloaded { // an overload that continues keeps the title
		a.Verdict = engine.Broken
		a.Explain("% also applied more than once.", writes(a, a.Duplicated))
	}
	if a.Verdict == engine.Broken {
		serving.ExplainBarrier(a, c.obstacle)
	}
	t.Summarize(a)
}

// explainService covers a run without harm. recent is the number of retries in the last Window.
func explainService(a *engine.Answer, t *serving.Traffic, c *condition, recent int) {
	now, n := a.Past.Present(), c.busiest
	load := engine.Sprint("The last 2 s saw % and, on all hops together, %.", say.Count(t.RecentSent, "new call", "new calls"),
		say.Count(recent, "retry", "retries"))
	failed := say.Count(t.FailedSince, "call has", "calls have")
	slowed := a.Past.Actions().Last(func(m engine.Moment) bool { return m.Name == "slow" && m.Node == c.slow })
	switch {
	case c.obstacle != "":
		a.Conclude(engine.Degraded, c.blocked.String()+" unavailable", "%, so calls can't get through", c.obstacle)
		for id := range engine.Each[*service](&a.Global) {
			if how := cause.Absence(&a.Snapshot, id); how != "" && id != c.blocked {
				a.Explain("In addition, % %.", id, how)
			}
		}
		if recent > 0 && !t.Stopped {
			a.Explain("Retries can't help. %", load)
			becauseRetried(a)
		}
		if t.Latest.Last.Event > t.LastSuccess.Event {
			a.Because(t.Latest.Last, "", "Another call fails, and the client gets an error")
		}
		a.Because(now, engine.At(c.blocked), "No other service can take %'s place", c.blocked)
	case t.Failing() && n != nil:
		explainOverload(a, t, n, !c.faulty, recent)
		a.Explain("%", load)
	case t.Failing():
		a.Conclude(engine.Degraded, "Failing", "%", t.Failures("calls"))
		if t.RecentSent < busyCalls {
			a.Title = engine.Sprint("% of % failed or timed out", t.Failed+t.Overdue, say.Count(t.Sent, "call", "calls"))
		} else {
			a.Explain("%", load)
		}
		if recent > 0 {
			becauseRetried(a)
		}
		t.BecauseFailing(a)
	case t.Stopped:
		t.ConcludeCalm(a, "")
	case c.faulty && n != nil && n.waited >= engine.Second:
		a.Conclude(engine.Degraded, "Backlog", "Calls still succeed, but they queue for % at %", n.waited, n.ID)
		a.Because(t.LastSuccess, "", "A call succeeds, because its caller is still waiting")
		a.Because(now, engine.At(n.ID), "% calls are queued at %", len(n.station.Queue()), n.ID)
	case c.faulty && t.RecentSent >= busyCalls && 10*recent >= t.RecentSent && a.Params.(Params).Hedge == 0:
		since := ""
		if c.errors.Happened() {
			since = " since the first error"
		}
		a.Conclude(engine.Good, "Masked", "Retries hide the errors: % failed%", failed, since)
		if 100*t.FailedSince > t.Sent {
			a.Conclude(engine.Degraded, "Partly masked", "Retries hide most errors, but % failed%", failed, since)
		}
		a.Explain("They cost extra load. %", load)
		becauseRetried(a)
		a.Because(t.LastSuccess, "", "A later attempt usually succeeds, so the client sees no error")
	case c.slow != 0 && t.LastFailure.Event > slowed.Event:
		a.Conclude(engine.Degraded, "Intermittent", "Calls succeed for now, but % is still slow, and some have failed", c.slow)
		a.Because(t.LastFailure, "", "The latest failed call returns its error")
		a.Because(t.LastSuccess, "", "Calls succeed while the queue is short")
	default:
		t.ConcludeCalm(a, engine.Sprint("Calls succeed, and the slowest took %", t.Slowest.Rounded()))
		explainRetries(a, t)
	}
}

// explainRetries adds what it has taken to serve the calls. A run with many retries is not just healthy.
func explainRetries(a *engine.Answer, t *serving.Traffic) {
	retries := a.Past.Remembered(retried)
	if len(retries) == 0 || t.Served == 0 {
		return
	}
	a.Explain("Callers have made % for %.", say.Count(len(retries), "extra attempt", "extra attempts"), say.Count(t.Issued, "call", "calls"))
	if a.Label == "Healthy" && len(retries) >= busyCalls && a.Params.(Params).Hedge == 0 {
		a.Conclude(engine.Good, "Retried", "Calls succeed, but some have needed more than one attempt")
		a.Because(retries[0], "", "A call to % fails or times out, so % retries it", engine.ID('n', int(retries[0].N)), retries[0].Node)
	}
}

// becauseRetried adds the first retry of the last Window.
func becauseRetried(a *engine.Answer) {
	first := serving.Within(&a.Snapshot, a.Past.Remembered(retried), serving.Window).First(nil)
	to := engine.ID('n', int(first.N))
	if a.Params.(Params).Hedge > 0 {
		a.Because(first, "", "% gets no quick response from %, so it sends the call again", first.Node, to)
	} else {
		a.Because(first, "", "Calls to % fail or time out, so % retries them", to, first.Node)
	}
}

// failsCalls matches the Fail commands that start errors.
func failsCalls(op engine.Op) bool {
	f, is := op.In.(Fail)
	return is && f.Share > 0
}

// explainOverload covers a service whose queue doesn't drain. repaired says that no node or link is faulty.
func explainOverload(a *engine.Answer, t *serving.Traffic, n *service, repaired bool, retries int) {
	s, p := &a.Snapshot, &n.Params
	fits := engine.Duration(t.RecentSent)*p.meanServiceTime() < engine.Duration(p.Workers)*serving.Window
	fault := serving.LastFault(s, failsCalls)
	repair, onlyFault := cause.LastRepair(a.Past.Actions()), !serving.FaultBefore(s, fault, failsCalls).Happened()
	switch storm := repaired && fits && retries >= t.RecentSent/2 && retries > 0; {
	case storm && onlyFault && repair.Happened():
		a.Conclude(engine.Degraded, "Retry storm", "The fault ended % ago, but retries keep % overloaded", a.Since(repair), n.ID)
		a.Because(repair, "", "The fault ends, but a backlog of calls and their retries is left")
	case storm:
		a.Conclude(engine.Degraded, "Retry storm", "% could serve the new calls, but retries keep it overloaded", n.ID)
	case retries > 0:
		a.Conclude(engine.Degraded, "Overloaded", "% can't keep up, and retries only add to its queue", n.ID)
	default:
		a.Conclude(engine.Degraded, "Overloaded", "% can't keep up, and %", n.ID, t.Failures("calls"))
		a.Because(t.Latest.Last, "", "A call fails")
	}
	began := a.Past.Remembered(queueBegan).Last(func(m engine.Moment) bool { return m.Node == n.ID })
	a.Because(began, "", "A queue forms at %, and does not empty again", n.ID)
	if retries > 0 {
		becauseRetried(a)
	}
	if n.pastDeadline() {
		a.Because(a.Past.Present(), engine.At(n.ID), "Calls queue for %, so they time out before % serves them", n.waited, n.ID)
	} else {
		a.Because(a.Past.Present(), engine.At(n.ID), "% calls are queued at %", len(n.station.Queue()), n.ID)
	}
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
