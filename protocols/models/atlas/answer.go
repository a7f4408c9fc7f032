package atlas

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/callers"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/prose"
)

// The topics that the alert service remembers. The text is the rule's metric.
const (
	alertFired    = "fired"
	alertResolved = "resolved"
)

// answer says how long an outage went on before an alert fired, or why none has.
func answer(a *engine.Answer) {
	rules, firing, mirrors, series := 0, 0, 0, 0
	for _, e := range engine.Each[*alert](a.Running) {
		for _, r := range e.rules {
			if rules++; r.Firing {
				firing++
			}
		}
	}
	for id, m := range engine.Each[*mirror](a.Running) {
		series = max(series, len(m.store.Series))
		if !a.Member(id).Paused {
			mirrors++
		}
	}
	o, d := outageOf(a), detectionOf(a)
	fired := a.Past.Remembered(alertFired).From(o.since).First(nil)
	undetected := o.lasts && firing == 0 && !fired.Happened() && !resolvedDuring(a, &o).Happened()

	if callers.AllStopped(a) {
		a.Count("Success rate", "–")
	} else {
		o.CountSuccess(a, "Success rate")
	}
	switch {
	case undetected && rules > 0 && o.since.Happened():
		a.CountSince("Time to alert", o.since).Noting("and counting").When(true, engine.Degraded)
	case d.onset.Happened():
		a.Count("Time to alert", "%", d.delay())
	default:
		a.Count("Time to alert", "–")
	}
	alerts := a.Count("Alerts firing", "%", firing).When(firing > 0, engine.Degraded)
	if rules > 0 {
		alerts.Noting("of %", say.Count(rules, "rule", "rules"))
	}
	a.Count("Time series", "%", series)
	a.Count("Mirrors up", "%", mirrors).Noting("of %", len(a.OfRole("atlas"))).When(mirrors == 0, engine.Degraded)
	if len(a.Past.Handled(Rule{})) == 0 {
		return
	}

	now, evaluated, blind := a.Past.Present(), lastEvaluation(a, a.Past.Present()), blindMirror(a)
	consequence, during := "so a new outage would fire no alert", ""
	if undetected {
		consequence, during = "and the outage fires no alert", " (outage)"
	}
	switch {
	case rules == 0 || !reachesMirror(a, alertService()):
		a.Conclude(engine.Degraded, "No alerting"+during, "No rule is evaluated, %", consequence)
		if undetected {
			explainMissed(a, o.since, evaluated)
		}
		a.Because(evaluated, "", "% evaluates the rules for the last time so far", evaluated.Node)
		a.Because(now, engine.At(alertService()), "Nothing compares the metrics with the rules")
	case blind != "":
		a.Conclude(engine.Degraded, "Blind"+during, "No metrics reach %, %", blind, consequence)
		a.Explain("A threshold is never exceeded by missing data.")
		report := a.Past.Handled(Publish{}).Last(func(m engine.Moment) bool { return m.Node == evaluated.Node })
		if undetected {
			explainMissed(a, o.since, report)
		}
		a.Because(report, "", "% gets its last report so far", report.Node)
		a.Because(now, engine.At(alertService()), "The rules have no current data to compare")
	case firing > 0 && d.onset.Happened():
		a.Conclude(engine.Degraded, "Alert fired", "The alert fires % after %", d.delay(), d.what)
		explainDelay(a, d)
	case firing > 0:
		a.Conclude(engine.Degraded, "Alert firing", "An alert is firing")
		d.becauseFired(a)
		a.Because(now, engine.At(alertService()), "A rule is still true")
	case o.lasts:
		explainSilence(a, &o, undetected)
	case callers.AllStopped(a):
		callers.ConcludeIdle(a, o.LastSuccess)
	default:
		explainCalm(a, &o, d)
	}
	o.Summarize(a)
	callers.ExplainStopped(a)
}

// explainMissed says that the rules missed an outage even while monitoring worked, if it worked for long enough to see a whole step.
func explainMissed(a *engine.Answer, onset, lastWorked engine.Moment) {
	watched := cause.Between(onset, lastWorked)
	if onset.Happened() && lastWorked.Event > onset.Event && watched > 3*a.Params.(Params).Step {
		a.Explain("Monitoring still worked for the first % of the outage, and no rule caught it then either.", watched)
	}
}

func alertService() engine.NodeID { return engine.ID('e', 1) }

func reachesMirror(a *engine.Answer, id engine.NodeID) bool {
	return slices.ContainsFunc(a.OfRole("atlas"), func(mirror engine.NodeID) bool { return !callers.Apart(a, id, mirror) })
}

// blindMirror names what gets no reports: "Atlas", or only the mirror that evaluates the rules. It returns "" if that mirror can get some.
func blindMirror(a *engine.Answer) string {
	publisher, evaluator := engine.ID('p', 1), lastEvaluation(a, a.Past.Present()).Node
	switch {
	case !reachesMirror(a, publisher) || cause.CutOff(&a.Snapshot, publisher, a.OfRole("instance")):
		return "Atlas"
	case evaluator != 0 && cause.Severed(&a.Snapshot, evaluator, publisher):
		return evaluator.String()
	}
	return ""
}

// lastEvaluation returns the last time that a mirror evaluated a rule, up to an event.
func lastEvaluation(a *engine.Answer, until engine.Moment) engine.Moment {
	until.Event++
	return a.Past.Sent(Signal{}).Before(until).Last(nil)
}

// explainDelay follows an outage through the pipeline: the next report, the end of its step, and the evaluation that fires.
func explainDelay(a *engine.Answer, d detection) {
	failed, step := 0, a.Params.(Params).Step
	for op := range a.Recent(a.History.Count()) {
		if m := a.Past.Returned(op.ID); op.Failed() && m.Event > d.onset.Event && m.Event < d.fired.Event {
			failed++
		}
	}
	a.Explain("In that time, % failed. Rules see a step of % only once the next one has ended.", say.Count(failed, "request", "requests"), step)
	report := a.Past.Sent(Publish{}).Before(d.fired).From(d.onset).First(func(m engine.Moment) bool { return m.Node == d.onset.Node })
	a.Because(report, "", "% sends its next report, the first that covers the change", report.Node)
	seen := lastEvaluation(a, d.fired)
	from := (seen.At/engine.Time(step) - 2) * engine.Time(step)
	a.Because(seen, "", "% evaluates the last complete step, from % to %", seen.Node, max(0, from), max(0, from+engine.Time(step)))
	d.becauseFired(a)
}

// resolvedDuring returns the last time that an alert stopped firing since an outage began. It may have fired earlier.
func resolvedDuring(a *engine.Answer, o *outage) engine.Moment {
	if !o.since.Happened() {
		return engine.Moment{}
	}
	return a.Past.Remembered(alertResolved).From(o.since).Last(nil)
}

// explainSilence covers an outage that no rule matches. undetected says that none has since it began.
func explainSilence(a *engine.Answer, o *outage, undetected bool) {
	symptom := "Not every instance is serving"
	switch {
	case callers.AllStopped(a):
	case o.Failing():
		symptom = o.FailureRate() + " of requests fail"
	case o.FailedSince > 0:
		symptom = "Some requests fail"
	}
	a.Conclude(engine.Degraded, "No alert", "%, and no alert is firing", symptom)
	if undetected && o.since.Happened() {
		a.Conclude(engine.Degraded, "No alert", "%, and no alert has fired after %", symptom, a.Since(o.since))
	}
	if o.unreachable {
		a.Explain("An instance can't report a request that it never handles, and missing data is not zero.")
	}
	if resolved := resolvedDuring(a, o); resolved.Happened() {
		detectionOf(a).becauseFired(a)
		a.Because(resolved, "", "The alert resolves, although the service has not recovered")
	} else {
		a.Because(o.FirstFailure, "", "Requests begin to fail")
	}
	evaluated := lastEvaluation(a, a.Past.Present())
	a.Because(evaluated, "", "% evaluates the rules, and none is true for the last complete step", evaluated.Node)
}

// explainCalm covers a service that works, and for which no alert is firing.
func explainCalm(a *engine.Answer, o *outage, d detection) {
	evaluated, timeout := lastEvaluation(a, a.Past.Present()), a.Past.Handled(late{}).Last(nil)
	missing := a.Select(func(m engine.Member) bool { return m.Role == "atlas" && callers.Apart(a, alertService(), m.ID) })
	switch {
	case d.fired.Happened():
		a.Conclude(engine.Good, "Resolved", "An alert fired, and is no longer firing")
		if d.onset.Happened() {
			a.Conclude(engine.Good, "Resolved", "The alert fires % after %, and later resolves", d.delay(), d.what)
		}
		d.becauseFired(a)
		a.Because(a.Past.Remembered(alertResolved).From(d.fired).Last(nil), "", "The rule is false again, so the alert resolves")
	case o.Failed > 0:
		a.Conclude(engine.Good, "Unnoticed", "Requests succeed again, but % failed without an alert", o.Failed)
		a.Because(o.FirstFailure, "", "The first request fails")
		a.Because(o.LastSuccess, "", "Requests are still succeeding")
	case timeout.Happened() && len(missing) > 0:
		a.Conclude(engine.Good, "Still watching", "Alerts keep working without %, because % gets every report too", prose.Nodes(missing), evaluated.Node)
		a.Because(timeout, "", "A mirror doesn't respond, so % asks the next one", timeout.Node)
	case o.Served > 0:
		a.Conclude(engine.Good, "Quiet", "Requests succeed, and no alert is firing")
		a.Because(o.LastSuccess, "", "Requests succeed")
	}
	a.Because(evaluated, "", "% evaluates the rules, and none is true", evaluated.Node)
}

// condition says in words what makes a rule true, if it is a plain threshold. Otherwise it only names the metric.
func (e Expr) condition() string {
	subject := e.metric()
	rest := strings.TrimPrefix(string(e), "name,"+subject+",:eq,")
	if after, ok := strings.CutPrefix(rest, "status,500,:eq,:and,"); ok {
		subject, rest = subject+" with status 500", after
	}
	w, is, often := strings.Split(rest, ","), " is above ", ""
	if len(w) > 4 && w[0] == "nf.node" && w[2] == ":eq" && w[3] == ":and" {
		subject, w = subject+" on "+w[1], w[4:]
	}
	if len(w) == 7 && w[4] == ":rolling-count" && w[6] == ":gt" {
		w, is, often = w[:3], " was above ", " in more than "+w[5]+" of the last "+w[3]+" steps"
	}
	if len(w) == 3 && w[2] == ":gt" {
		switch w[0] {
		case ":sum":
			return "the total of " + subject + is + w[1] + often
		case ":max":
			return "the highest " + subject + is + w[1] + often
		}
	}
	return "the rule on " + e.metric() + " is true"
}
