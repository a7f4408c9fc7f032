package hystrix

import (
	"cmp"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/serving"
)

// circuitChanged is the topic under which a circuit remembers one of these changes. The text says why it opened.
const circuitChanged = "circuit"

const (
	opened = iota
	reopened
	reclosed
)

// results counts what clients got instead of the dependency's response.
type results struct {
	fallbacks, errors, shortCircuited int
	unanswered                        int // the errors that were no response at all
}

func resultsSince(a *engine.Answer, from engine.Moment) (r results) {
	for op := range a.Recent(a.History.Count()) {
		if !op.Failed() || a.Past.Returned(op.ID).Event < from.Event {
			continue
		}
		if _, served := op.Out.(FellBack); served {
			r.fallbacks++
		} else {
			r.errors++
		}
		switch eventOf(op.Out) {
		case ShortCircuited:
			r.shortCircuited++
		case "":
			r.unanswered++
		}
	}
	return r
}

func eventOf(result any) Event {
	switch r := result.(type) {
	case FellBack:
		return r.Event
	case Threw:
		return r.Event
	}
	return ""
}

func (r results) String() string {
	switch {
	case r.errors == 0:
		return say.Count(r.fallbacks, "call", "calls") + " got the fallback, and none got an error"
	case r.fallbacks == 0:
		return say.Count(r.errors, "call", "calls") + " got an error, and none got a fallback"
	}
	return engine.Sprint("% got the fallback, and % got an error", say.Count(r.fallbacks, "call", "calls"), r.errors)
}

// answer says what the circuit did, and what clients got meanwhile. A fallback is a degraded response, but not an error.
func answer(a *engine.Answer) {
	worst, tripped, circuits := closed, 0, 0
	for _, c := range engine.Each[*caller](a.Running) {
		for i := range c.breakers {
			if circuits++; c.breakers[i].state != closed {
				worst, tripped = c.breakers[i].state, tripped+1
			}
		}
	}
	changes := a.Past.Remembered(circuitChanged)
	opening, last := changes.Last(func(m engine.Moment) bool { return m.N == opened }), changes.Last(nil)
	absence, absent := serving.AllAbsent(&a.Snapshot, "caller")
	fault := serving.Culprit(&a.Snapshot, nil, serving.Of[Fail])
	switch {
	case absent != "":
		fault = absence
	case tripped > 0 && opening.Happened() && opening.Event < fault.Event: // something else has opened the circuit
		fault = cmp.Or(cause.OfSymptom(a.Past.Actions().Before(opening), opening), serving.FaultBefore(&a.Snapshot, opening, serving.Of[Fail]))
	}
	t := serving.Measure(&a.Snapshot, fault, serving.Window+a.Params.(Params).Timeout, serving.Of[Get])
	total, failing := resultsSince(a, engine.Moment{}), t.Failing() || tripped > 0
	if c := a.Count("Circuit", "%", [...]string{"closed", "open", "half-open"}[worst]).When(tripped > 0, engine.Degraded); circuits > 1 && tripped > 0 {
		c.Noting("% of %", tripped, circuits)
	} else if circuits == 0 && absent != "" {
		c.Value = "–"
	}
	a.Count("Fallbacks served", "%", total.fallbacks).Noting("of % calls", t.Sent).When(failing && total.fallbacks > 0, engine.Degraded)
	a.Count("Errors returned", "%", total.errors).When(failing && total.errors > 0, engine.Degraded)
	a.Count("Short-circuited", "%", total.shortCircuited)
	t.CountSlowest(a, "Slowest response", fault)

	cost := resultsSince(a, fault)
	if tripped == 0 && last.Event < fault.Event {
		opening = engine.Moment{}
	}
	breaker := engine.At(opening.Node).Part("breaker")
	if t.FailedSince > 0 {
		a.Explain("%.", t.Since(fault)+cost.String())
	}
	a.BecauseOf(fault)
	becauseFailed(a, t.FirstFailure)
	if opening.Happened() {
		a.Because(opening, breaker, "%, so the circuit opens", opening.Text)
	}
	switch {
	case absent != "" && failing:
		t.Unreachable(a, absence, absent, "calls get neither a response nor a fallback")
		a.Explain("The circuit breaker and the fallback run in the caller. They protect it only from its dependencies.")
	case tripped > 0 && opening.Happened():
		explainOpen(a, fault, opening, last, cost)
	case failing && (last.N != reclosed || t.LastFailure.Event > last.Event), t.FailedSince > 0 && failsCalls(a):
		a.Conclude(engine.Degraded, "Circuit closed", "The circuit is closed, although % failed", say.Count(t.FailedSince, "call has", "calls have"))
		if t.FailedSince == 0 {
			a.Title = engine.Sprint("The circuit is closed, although % failing or overdue", say.Count(t.RecentFailed, "call is", "calls are"))
		}
		explainClosed(a)
	case opening.Happened() && last.N == reclosed:
		a.Conclude(engine.Good, "Recovered", "The circuit opened for %, until a probe succeeded", engine.Duration(last.At-opening.At))
		a.Because(last, breaker, "One call is let through as a probe. It succeeds, so the circuit closes")
	case t.FailedSince > 0:
		a.Conclude(engine.Good, "Recovered", "The dependency missed %, and is serving again", say.Count(t.FailedSince, "call", "calls"))
		if cost.unanswered > 0 { // the caller was at fault
			a.Title = engine.Sprint("Calls succeed again, after %", say.Count(t.FailedSince, "failure", "failures"))
		}
		a.Because(t.LastSuccess, "", "Calls succeed again")
	case t.Failed == 0 && t.Served > 0:
		a.Conclude(engine.Good, "Healthy", "The dependency has served every call, and the circuit is closed")
	case t.Served > 0:
		a.Conclude(engine.Good, "Healthy", "Calls succeed, and the circuit is closed")
	}
	t.Summarize(a)
}

// failsCalls reports whether a shard is set to fail some calls, so that a run of successes is only luck.
func failsCalls(a *engine.Answer) bool {
	return len(serving.Matching(func(s *shard) bool { return s.fails > 0 })(&a.Snapshot)) > 0
}

func becauseFailed(a *engine.Answer, first engine.Moment) {
	var pool engine.End
	if callers := a.OfRole("caller"); len(callers) == 1 {
		pool = engine.At(callers[0]).Part("pool")
	}
	switch eventOf(first.Value) {
	case Timeout:
		a.Because(first, pool, "Each call holds a thread until it times out, after %", a.Params.(Params).Timeout)
	case ThreadPoolRejected:
		a.Because(first, pool, "All % threads are busy, so further calls are rejected", a.Params.(Params).CoreSize)
	case Failure:
		a.Because(first, pool, "Calls to the dependency begin to fail")
	case "":
		a.Because(first, "", "A client gets no response")
	}
}

func explainOpen(a *engine.Answer, fault, opening, last engine.Moment, cost results) {
	get := "get the fallback"
	if cost.errors-cost.unanswered > cost.fallbacks || a.Params.(Params).Fallback == fromNowhere {
		get = "fail"
	}
	if a.Params.(Params).Fallback != fromDatabase {
		get += " at once"
	}
	if fault.Happened() && fault.Event < opening.Event {
		a.Conclude(engine.Degraded, "Circuit open", "The circuit opens after %, and calls then %", engine.Duration(opening.At-fault.At), get)
	} else {
		a.Conclude(engine.Degraded, "Circuit open", "The circuit is open, so calls %", get)
	}
	if last.N == reopened {
		a.Because(last, engine.At(last.Node).Part("breaker"), "One call is let through as a probe. It fails, so the circuit stays open")
	} else {
		a.Because(a.Past.Present(), engine.At(opening.Node).Part("fallback"), "Calls are short-circuited until a probe succeeds")
	}
}

// explainClosed says which of a closed circuit's thresholds has not been reached.
func explainClosed(a *engine.Answer) {
	for id, c := range engine.Each[*caller](a.Running) {
		if len(c.breakers) == 0 || c.Params.Rules != byHystrix {
			return
		}
		p, pin := &c.Params, engine.At(id).Part("breaker")
		switch _, errors, calls := c.breakers[c.worstCircuit()].windowBars(p); {
		case calls < p.RequestVolumeThreshold:
			a.Because(a.Past.Present(), pin, "The rolling window has only % of the % calls that are needed to open", calls, p.RequestVolumeThreshold)
		case errors*100 < calls*p.ErrorThresholdPercentage:
			a.Because(a.Past.Present(), pin, "The rolling window's error rate is %, below the threshold of %", serving.Percent(errors, calls),
				serving.Percent(p.ErrorThresholdPercentage, 100))
		}
		return
	}
}
