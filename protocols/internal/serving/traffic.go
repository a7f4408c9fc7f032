package serving

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/engine/say"
)

// Window is how far back a [Traffic] looks for recent requests.
const Window = 2 * engine.Second

// latencySamples is how many of the latest requests a percentile covers.
const latencySamples = 1000

// Traffic is how a stream of requests has fared. Unlike [engine.Service], it tolerates the odd failure that a busy, healthy service has.
type Traffic struct {
	Sent, Served, Failed int
	Overdue              int

	// These cover the last Window in which there were requests. An overdue request counts as failed.
	RecentSent, RecentServed, RecentFailed int

	// These cover the requests that ended after a fault.
	FailedSince               int
	FirstFailure, LastFailure engine.Moment // Value is the result
	Slowest                   engine.Duration

	LastSuccess engine.Moment
	P99         engine.Duration // includes failed requests, and open ones at their age
}

// Measure sums up the operations that match. fault is where the figures for one incident begin.
func Measure(s *engine.Snapshot, fault engine.Moment, overdue engine.Duration, match func(engine.Op) bool) (t Traffic) {
	var latencies []int
	end := engine.Time(-1)
	for op := range s.Recent(s.History.Count()) {
		if !match(op) {
			continue
		}
		called, ended := s.Past.Called(op.ID), s.Past.Returned(op.ID)
		open := !op.Acknowledged() && !op.Failed()
		if open {
			ended = s.Past.Present()
			ended.At = s.Now
		}
		if end < 0 {
			end = ended.At
		}
		took, recent, since := engine.Duration(ended.At-called.At), engine.Duration(end-ended.At) < Window, ended.Event > fault.Event
		if t.Sent++; engine.Duration(end-called.At) < Window {
			t.RecentSent++
		}
		if len(latencies) < latencySamples {
			latencies = append(latencies, int(took/100))
		}
		if since {
			t.Slowest = max(t.Slowest, took)
		}
		if open && took >= overdue {
			t.Overdue++
		}
		if recent && (op.Failed() || open && took >= overdue) {
			t.RecentFailed++
		}
		switch {
		case op.Acknowledged():
			if t.Served++; recent {
				t.RecentServed++
			}
			if ended.Event > t.LastSuccess.Event {
				t.LastSuccess = ended
			}
		case op.Failed():
			if t.Failed++; since {
				ended.Value = op.Out
				t.addFailure(ended)
			}
		}
	}
	if order.Numbers(latencies); len(latencies) > 0 {
		t.P99 = engine.Duration(latencies[(len(latencies)*99+99)/100-1]) * 100
	}
	return t
}

func (t *Traffic) addFailure(m engine.Moment) {
	if t.FailedSince++; t.FailedSince == 1 || m.Event < t.FirstFailure.Event {
		t.FirstFailure = m
	}
	if m.Event > t.LastFailure.Event {
		t.LastFailure = m
	}
}

// Of matches the operations whose command has type T.
func Of[T any](op engine.Op) bool {
	_, is := op.In.(T)
	return is
}

// Failing reports whether more than 2% of the recent requests have failed.
func (t *Traffic) Failing() bool { return 50*t.RecentFailed > t.RecentServed+t.RecentFailed }

// FailureRate returns the share of recent requests that failed, rounded up: "42%".
func (t *Traffic) FailureRate() string {
	return Percent(100-100*t.RecentServed/max(1, t.RecentServed+t.RecentFailed), 100)
}

// CountSuccess adds a counter for the share of recent requests that succeeded.
func (t *Traffic) CountSuccess(a *engine.Answer, name string) {
	rate := "–"
	if all := t.RecentServed + t.RecentFailed; all > 0 {
		rate = Percent(t.RecentServed, all)
	}
	a.Count(name, "%", rate).Noting("last 2 s").When(t.Failing(), engine.Degraded)
}

// CountP99 adds a counter for the tail latency.
func (t *Traffic) CountP99(a *engine.Answer) {
	a.Count("p99 latency", "%", t.P99).Noting("with failures")
}

// CountSlowest adds a counter for the longest time that a request has taken since a fault, which must be the one given to [Measure].
func (t *Traffic) CountSlowest(a *engine.Answer, name string, fault engine.Moment) {
	if c := a.Count(name, "%", t.Slowest); fault.Happened() {
		c.Noting("since the fault")
	}
}

// Since begins a sentence about FailedSince with "Since 4.2 s, " if there were failures before the fault too.
func (t *Traffic) Since(fault engine.Moment) string {
	if t.FailedSince == t.Failed {
		return ""
	}
	return engine.Sprint("Since %, ", engine.Duration(fault.At).Rounded())
}

// BecauseFailed adds the first failure after the fault as a step. noun names a request.
func (t *Traffic) BecauseFailed(a *engine.Answer, noun string) {
	if t.FailedSince == t.Failed {
		a.Because(t.FirstFailure, "", "The first % fails", noun)
	} else {
		a.Because(t.FirstFailure, "", "Another % fails", noun)
	}
}

// Unreachable concludes that requests fail because the node that receives them all is absent. The arguments come from [AllAbsent].
func (t *Traffic) Unreachable(a *engine.Answer, fault engine.Moment, clause, consequence string) {
	a.Detail, a.Why = "", nil
	a.Conclude(engine.Degraded, "Unavailable", "%, so %", clause, consequence)
	a.BecauseOf(fault)
	if t.FirstFailure.Event > fault.Event {
		a.Because(t.FirstFailure, "", "A client gets no response")
	} else {
		a.Because(fault, "", "Clients have no other way to the service")
	}
	a.Because(a.Past.Present(), engine.At(fault.Node), "Requests still get no response")
}

// Summarize gives an answer that has no detail one with the totals.
func (t *Traffic) Summarize(a *engine.Answer) {
	if a.Detail == "" {
		a.Explain("Of %, % succeeded and % failed.", say.Count(t.Sent, "request", "requests"), t.Served, t.Failed)
		if t.Overdue > 0 && t.Failing() {
			a.Explain("% overdue.", say.Count(t.Overdue, "is", "are"))
		}
	}
}
