package hystrix

import (
	"slices"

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
	unanswered                        int // the errors that are not the caller's: it gave no response
}

func resultsOf(a *engine.Answer) (r results) {
	for op := range a.Recent(a.History.Count()) {
		if !op.Failed() {
			continue
		}
		if _, served := op.Out.(FellBack); served {
			r.fallbacks++
		} else {
			r.errors++
		}
		if op.Out == any(GaveUp{}) {
			r.unanswered++
		}
		if eventOf(op.Out) == ShortCircuited {
			r.shortCircuited++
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
	s, callers := &a.Snapshot, a.OfRole("caller")
	t := serving.Measure(s, engine.Moment{}, serving.Window+a.Params.(Params).Timeout, serving.Of[Get])
	total, failing := resultsOf(a), t.Failing() || tripped > 0
	if c := a.Count("Circuit", "%", [...]string{"closed", "open", "half-open"}[worst]).When(tripped > 0, engine.Degraded); circuits > 1 && tripped > 0 {
		c.Noting("% of %", tripped, circuits)
	} else if circuits == 0 && t.Sent > 0 {
		c.Value = "–"
	}
	a.Count("Fallbacks served", "%", total.fallbacks).Noting("of % calls", t.Sent).When(failing && total.fallbacks > 0, engine.Degraded)
	a.Count("Errors returned", "%", total.errors).When(failing && total.errors > 0, engine.Degraded)
	a.Count("Short-circuited", "%", total.shortCircuited)
	a.Count("Slowest response", "%", t.Slowest)

	changes := a.Past.Remembered(circuitChanged).From(restartOf(a))
	opening, last := changes.Last(func(m engine.Moment) bool { return m.N == opened }), changes.Last(nil)
	ailment := ailmentOf(a, &t)
	justClosed := last.N == reclosed && t.LastFailure.Event < last.Event && t.Overdue == 0
	switch barrier := serving.Barrier(s, a.OfRole("visitors"), callers); {
	case barrier != "":
		t.Unreachable(a, callers[0], barrier, "calls get neither a response nor a fallback")
		a.Explain("The circuit breaker and the fallback run in the caller. They protect it only from its dependencies.")
		explainFaultyDependency(a)
		serving.ExplainStopped(a)
		return
	case tripped > 0 && opening.Happened():
		explainOpen(a, &t, opening, last)
		if worst == halfOpen {
			a.Explain("It is half-open for the moment: one call is in flight as a probe.")
		}
		if ailment == "" && !slices.ContainsFunc(a.Members, slowShard) {
			a.Explain("The dependency has no fault now, but only a successful probe closes the circuit.")
		}
	case t.Failing() && !justClosed:
		a.Conclude(engine.Degraded, "Circuit closed", "The circuit is closed, although %", t.Failures("calls"))
		explainClosed(a, &t)
	case ailment != "":
		a.Conclude(engine.Degraded, "Circuit closed", "The circuit is closed, although %", ailment)
		explainClosed(a, &t)
	case opening.Happened() && last.N == reclosed && !t.Stopped:
		a.Conclude(engine.Good, "Closed again", "The circuit opened for %, until a probe succeeded", cause.Between(opening, last))
		becauseOpened(a, &t, opening)
		a.Because(last, engine.At(last.Node).Part("breaker"), "One call is let through as a probe. It succeeds, so the circuit closes")
	case t.Failed == 0:
		t.ConcludeCalm(a, "The dependency has served every call, and the circuit is closed")
	default:
		t.ConcludeCalm(a, "Calls succeed, and the circuit is closed")
	}
	if t.Failed > 0 {
		a.Explain("In the whole run, %.", total.String())
		if total.unanswered > 0 {
			a.Explain("For %, the error was that the caller itself gave no response.", say.Count(total.unanswered, "call", "calls"))
		}
		t.ExplainSpread(a)
	}
	t.Summarize(a)
}

// explainFaultyDependency adds a dependency's own fault to an answer about the caller's. Unlike [ailmentOf], it ignores
// the links, which are also cut when the caller is isolated.
func explainFaultyDependency(a *engine.Answer) {
	for id, s := range engine.Each[*shard](&a.Global) {
		how := cause.Absence(&a.Snapshot, id)
		if how == "" && s.fails > 0 {
			how = engine.Sprint("fails % of its calls", s.fails.String())
		}
		if how != "" {
			a.Explain("In addition, the dependency % %.", id, how)
		}
	}
}

// restartOf returns the last restart of the only caller, which then has closed circuits and no counts.
func restartOf(a *engine.Answer) engine.Moment {
	callers := a.OfRole("caller")
	return a.Past.Actions().Last(func(m engine.Moment) bool { return m.Name == "restart" && len(callers) == 1 && m.Node == callers[0] })
}

func slowShard(m engine.Member) bool { return m.Role == "shard" && m.Slow }

// ailmentOf says what is wrong with the dependency, so that a run of successes is only luck: "s1 is down". It returns "" if nothing is.
func ailmentOf(a *engine.Answer, t *serving.Traffic) string {
	failedLately := t.Latest.Count > 1 && a.Since(t.LastFailure) < 3*serving.Window
	for id, s := range engine.Each[*shard](&a.Global) {
		switch barrier := serving.Barrier(&a.Snapshot, a.OfRole("caller"), []engine.NodeID{id}); {
		case barrier != "":
			return barrier
		case s.fails > 0:
			return engine.Sprint("% fails % of its calls", id, s.fails.String())
		case a.Member(id).Slow && failedLately:
			return id.String() + " is slow"
		}
	}
	return ""
}

// becauseOpened adds the failures that have led to an opening, and the opening. It returns the first of them, if that is known.
func becauseOpened(a *engine.Answer, t *serving.Traffic, opening engine.Moment) (first engine.Moment) {
	for _, spell := range [...]serving.Spell{t.Worst, t.Latest} {
		spans := spell.First.Event < opening.Event && cause.Between(spell.Last, opening) < a.Params.(Params).RollingWindow
		if spans && spell.First.Event > restartOf(a).Event {
			first = spell.First
		}
	}
	becauseFailed(a, first)
	a.Because(opening, engine.At(opening.Node).Part("breaker"), "%, so the circuit opens", opening.Text)
	return first
}

func becauseFailed(a *engine.Answer, first engine.Moment) {
	var pool engine.End
	if callers := a.OfRole("caller"); len(callers) == 1 {
		pool = engine.At(callers[0]).Part("pool")
	}
	switch eventOf(first.Value) {
	case Timeout:
		a.Because(first, pool, "A call holds a thread until it times out, after %", a.Params.(Params).Timeout)
	case ThreadPoolRejected:
		a.Because(first, pool, "All % threads are busy, so a call is rejected", a.Params.(Params).CoreSize)
	case Failure:
		a.Because(first, pool, "A call to the dependency fails")
	case "":
		a.Because(first, "", "A client gets no response")
	}
}

func explainOpen(a *engine.Answer, t *serving.Traffic, opening, last engine.Moment) {
	get := "get the fallback at once"
	switch a.Params.(Params).Fallback {
	case fromNowhere:
		get = "fail at once"
	case fromDatabase:
		get = "go to a fallback that needs the same dependency"
	}
	a.Conclude(engine.Degraded, "Circuit open", "The circuit is open, so calls %", get)
	if first := becauseOpened(a, t, opening); first.Happened() {
		a.Explain("It opened % after calls began to fail.", cause.Between(first, opening))
	}
	if last.N == reopened {
		a.Because(last, engine.At(last.Node).Part("breaker"), "One call is let through as a probe. It fails, so the circuit stays open")
	} else {
		a.Because(a.Past.Present(), engine.At(opening.Node).Part("fallback"), "Calls are short-circuited until a probe succeeds")
	}
}

// explainClosed says which of a closed circuit's thresholds has not been reached.
func explainClosed(a *engine.Answer, t *serving.Traffic) {
	if t.Failing() && t.RecentFailed == t.Overdue {
		t.BecauseOverdue(a)
	} else if !t.Stopped {
		becauseFailed(a, t.Latest.First)
	}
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
		default:
			a.Because(a.Past.Present(), pin, "The circuit can open only at the next health snapshot")
		}
		return
	}
}
