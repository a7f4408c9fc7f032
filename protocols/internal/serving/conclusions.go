package serving

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// Failures says how the recent requests fare while the traffic is Failing: "42% of calls fail". plural names them.
func (t *Traffic) Failures(plural string) string {
	verb := "fail or are overdue"
	switch t.Overdue {
	case 0:
		verb = "fail"
	case t.RecentFailed:
		verb = "are overdue"
	}
	return engine.Sprint("% of % %", t.FailureRate(), plural, verb)
}

// BecauseFailing adds two steps for traffic that is Failing: how that began, and that it goes on.
func (t *Traffic) BecauseFailing(a *engine.Answer) {
	if t.RecentFailed > t.Overdue {
		a.Because(t.Latest.First, "", "A request from % fails", t.Latest.First.Node)
		if t.Latest.Count > 1 {
			a.Because(t.Latest.Last, "", "Requests are still failing")
		}
	}
	if t.Latest.Count < 2 || t.RecentFailed == t.Overdue {
		t.BecauseOverdue(a)
	}
}

// BecauseOverdue adds two steps for the oldest request that is overdue, if there is one.
func (t *Traffic) BecauseOverdue(a *engine.Answer) {
	if r := &t.oldestOverdue; t.Overdue > 0 {
		a.Because(r.called, "", "% sends a request", r.called.Node)
		a.Because(a.Past.Present(), engine.At(r.called.Node), "That request still has no response after %", r.took())
	}
}

// Unreachable concludes that requests can't get to the nodes that receive them all, of which front is one. barrier comes from [Barrier].
func (t *Traffic) Unreachable(a *engine.Answer, front engine.NodeID, barrier, consequence string) {
	a.Conclude(engine.Degraded, "Unavailable", "%, so %", barrier, consequence)
	if last := t.Latest.Last; last.Event > t.LastSuccess.Event && a.Since(last) < Window {
		a.Because(last, "", "A request from % fails", last.Node)
	} else {
		a.Because(t.LastSuccess, "", "This is the last request that succeeds")
	}
	a.Because(a.Past.Present(), engine.At(front), "Clients have no other way to the service than through %", front)
}

// ConcludeCalm covers traffic that is not Failing, in a cluster that can serve it. healthy is the title for a run without any trouble.
// It draws no conclusion while the clients run and none has been served.
func (t *Traffic) ConcludeCalm(a *engine.Answer, healthy string) {
	last, slowest := &t.lastServed, &t.slowestServed
	switch {
	case ConcludeStopped(a, t.LastSuccess), t.Served == 0:
	case t.Spells > 0:
		a.Conclude(engine.Good, "Recovered", "Requests succeed again, after %", t.Trouble())
		a.Because(t.LastSpell.First, "", "Requests begin to fail")
		t.BecauseRecovered(a)
	case t.Late >= spellMin:
		a.Conclude(engine.Good, "Caught up", "Requests succeed, but % were held up, for as long as %", t.Late, slowest.took())
		a.Because(slowest.called, "", "% makes a request that is held up", slowest.called.Node)
		a.Because(slowest.ended, "", "It succeeds after %", slowest.took())
	default:
		a.Conclude(engine.Good, "Healthy", "%", healthy)
		a.Because(last.called, "", "% sends a request", last.called.Node)
		a.Because(last.ended, "", "It succeeds after %", last.took())
	}
}

// Trouble sums up the Spells, without the odd failure outside them: "5 failures", or "2 spells of failures".
func (t *Traffic) Trouble() string {
	if t.Spells > 1 {
		return engine.Sprint("% spells of failures", t.Spells)
	}
	return engine.Sprint("% failures", t.LastSpell.Count)
}

// BecauseRecovered adds the first success after the last of the Spells, at the client that failed last.
func (t *Traffic) BecauseRecovered(a *engine.Answer) {
	var first engine.Moment
	failure := t.LastSpell.Last
	for op := range a.Recent(a.History.Count()) {
		if op.Client != failure.Node || !op.Acknowledged() || !t.match(op) {
			continue
		}
		if m := a.Past.Returned(op.ID); m.Event > failure.Event && (!first.Happened() || m.Event < first.Event) {
			first = m
		}
	}
	if first.Happened() {
		a.Because(first, "", "The failures have ended, and a request from % succeeds", first.Node)
	} else {
		a.Because(failure, "", "This is the last failure so far")
	}
}

// ExplainSpread follows a total of failures that belong to more than one spell, so that it is not put down to a single fault.
func (t *Traffic) ExplainSpread(a *engine.Answer) {
	if t.Worst.Count < t.Failed {
		a.Explain("The failures came at separate times.")
	}
}

// Summarize gives an answer that has no detail one with the totals. It also says which clients are not running.
func (t *Traffic) Summarize(a *engine.Answer) { t.SummarizeAs(a, "request", "requests") }

// SummarizeAs is like Summarize, for traffic that is only one kind of the clients' requests.
func (t *Traffic) SummarizeAs(a *engine.Answer, singular, plural string) {
	if a.Detail == "" && t.Sent > 0 {
		a.Explain("Of % in the whole run, % succeeded and % failed.", say.Count(t.Sent, singular, plural), t.Served, t.Failed)
		if t.Open > 0 {
			a.Explain("% no response yet.", say.Count(t.Open, "has", "have"))
		}
		if abandoned := t.Issued - t.Sent; abandoned > 0 {
			a.Explain("That leaves out % that a client had begun before it stopped.", abandoned)
		}
		t.ExplainSpread(a)
	}
	ExplainStopped(a)
}

// ExplainBarrier adds an outage that still lasts to an answer about harm. barrier comes from [Barrier], and may be "".
func ExplainBarrier(a *engine.Answer, barrier string) {
	if barrier != "" {
		a.Explain("Nothing new is confirmed for now: %.", barrier)
	}
}
