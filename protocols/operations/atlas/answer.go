package atlas

import (
	"cmp"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/serving"
)

// The topics that the alert service remembers. The text is the rule's metric.
const (
	alertFired    = "fired"
	alertResolved = "resolved"
)

// answer says how long an outage went on before an alert fired, or why none has.
func answer(a *engine.Answer) {
	s, p := &a.Snapshot, a.Params.(Params)
	fault := firstFailure(a, serving.LastFault(s, serving.Of[Fail]))
	t := serving.Measure(s, fault, p.Patience, serving.Of[Get])
	rules, firing, mirrors, series := 0, 0, 0, 0
	for _, e := range engine.Each[*alert](a.Running) {
		for _, r := range e.rules {
			if rules++; r.Firing {
				firing++
			}
		}
	}
	for _, m := range engine.Each[*mirror](a.Running) {
		mirrors, series = mirrors+1, max(series, len(m.store.Series))
	}
	outage := outageOf(a, fault)
	fired := a.Past.Remembered(alertFired).From(outage).First(nil)
	delay, detected := engine.Duration(fired.At-outage.At), outage.Happened() && fired.Happened()
	if t.Failing() && outage.Happened() {
		fault = outage
	}

	t.CountSuccess(a, "Success rate")
	switch {
	case detected:
		a.Count("Time to alert", "%", delay)
	case t.Failing() && fault.Happened() && firing == 0 && rules > 0:
		a.CountSince("Time to alert", fault).Noting("and counting").When(true, engine.Degraded)
	default:
		a.Count("Time to alert", "–")
	}
	a.Count("Alerts firing", "%", firing).Noting("of %", say.Count(rules, "rule", "rules")).When(firing > 0, engine.Degraded)
	a.Count("Time series", "%", series)
	a.Count("Mirrors up", "%", mirrors).Noting("of %", len(a.OfRole("atlas"))).When(mirrors == 0, engine.Degraded)
	alerts := engine.At(engine.ID('e', 1))
	if mute := gap(a, "alert"); mute.Happened() && len(a.Past.Handled(Rule{})) > 0 && (rules == 0 || !gap(a, "publish").Happened()) {
		a.Conclude(engine.Degraded, "No alerting", "No rule is evaluated, so an outage would fire no alert")
		a.BecauseOf(mute)
		a.Because(a.Past.Sent(Signal{}).Last(nil), "", "The rules are evaluated for the last time so far")
		a.Because(a.Past.Present(), alerts, "Nothing compares the metrics with the rules")
		t.Summarize(a)
		return
	}
	if rules == 0 {
		return
	}

	blind := gap(a, "publish")
	if blind.Happened() {
		fault = blind
	}
	absent, how := cause.Absence(a.Past.Actions(), fault.Node)
	switch a.BecauseOf(fault); {
	case blind.Happened():
		a.Conclude(engine.Degraded, "Blind", "No metrics reach Atlas, so an outage would fire no alert")
		a.Explain("A threshold is never exceeded by missing data.")
		lost := a.Past.Sent(Publish{}).From(fault).First(func(m engine.Moment) bool { return m.Node.Letter() == 'i' })
		a.Because(lost, "", "%'s report is lost, and is not sent again", lost.Node)
		a.Because(a.Past.Present(), alerts, "The rules have no current data to compare")
	case detected && (firing > 0 || t.Failing()):
		a.Conclude(engine.Degraded, "Alert fired", "The alert fires % after the fault", delay)
		if explainDelay(a, outage, fired, p.Step); firing == 0 {
			a.Explain("It has since resolved, although requests still fail.")
		}
	case firing > 0:
		a.Conclude(engine.Degraded, "Alert firing", "An alert is firing, and % of requests fail", t.FailureRate())
		last := a.Past.Remembered(alertFired).Last(nil)
		a.Because(last, "", "% fires, because %", last.Node, last.Text)
		a.Because(a.Past.Present(), alerts, "The rule is still true")
	case t.Failing():
		explainSilence(a, fault, &t, alerts)
	case absent.Happened() && absent.Node.Letter() == 'i' && t.FailedSince > 0: // its latest requests are not overdue yet
		a.Conclude(engine.Degraded, "No alert", "% %, so its requests fail, and no alert is firing", absent.Node, how)
		a.Because(t.LastFailure, "", "A request fails")
		a.Because(a.Past.Present(), alerts, "No rule is true for the last complete step")
	case detected && outage.Event == fault.Event:
		a.Conclude(engine.Good, "Resolved", "The alert fired % after the fault, and has resolved", delay)
		a.Because(fired, "", "% fires, because %", fired.Node, fired.Text)
		a.BecauseOf(serving.RepairOf(s, fault, serving.Of[Recover]))
		a.Because(a.Past.Remembered(alertResolved).Last(nil), "", "The rule is false again, so the alert resolves")
	case t.Served > 0:
		a.Conclude(engine.Good, "Quiet", "Requests succeed, and no alert is firing")
		signal := a.Past.Sent(numberedSignal{}).Last(nil)
		if plain := a.Past.Sent(Signal{}).Last(nil); plain.Event > signal.Event {
			signal = plain
		}
		if m := a.Member(fault.Node); m.Role == "atlas" && m.Down && signal.Event > fault.Event {
			a.Conclude(engine.Good, "Still watching", "Alerts keep working without %, because % gets every report too", m.ID, signal.Node)
			a.Because(a.Past.Handled(late{}).From(fault).First(nil), "", "% doesn't respond, so the alert service asks the next mirror", m.ID)
		} else {
			a.Because(t.LastSuccess, "", "Requests succeed")
		}
		a.Because(signal, "", "% evaluates the rules, and none is true", signal.Node)
	}
	t.Summarize(a)
}

// gap returns a fault that keeps the node of a role from every mirror.
func gap(a *engine.Answer, role string) (fault engine.Moment) {
	for _, id := range a.OfRole(role) {
		for _, mirror := range a.OfRole("atlas") {
			m := cause.Apart(a.Past.Actions(), id, mirror)
			if !m.Happened() {
				return m
			}
			if m.Event > fault.Event {
				fault = m
			}
		}
	}
	return fault
}

// outageOf returns the latest fault of the service itself. A later one in the metrics pipeline doesn't restart the clock.
func outageOf(a *engine.Answer, fault engine.Moment) engine.Moment {
	ofInstance := func(m engine.Moment) bool { return m.Node.Letter() == 'i' }
	if lasting := cause.Standing(a.Past.Actions()).Last(ofInstance); lasting.Happened() && cause.Repair(a.Past.Actions(), fault).Happened() {
		fault = lasting
	}
	if ofInstance(fault) { // a second fault of the same instance doesn't either
		return cmp.Or(cause.Silence(a.Past.Actions().Before(fault), fault.Node), fault)
	}
	if fault.Name == "load" {
		return fault
	}
	action := a.Past.Actions().Before(fault).Last(func(m engine.Moment) bool { return cause.IsFault(m) && ofInstance(m) })
	if command := a.Past.Handled(Fail{}).Last(nil); command.Event > action.Event {
		return firstFailure(a, command)
	}
	return action
}

// firstFailure follows a fail command back to the one that began the outage: breaking a second instance while another
// still fails doesn't restart the clock. It returns any other fault unchanged.
func firstFailure(a *engine.Answer, fault engine.Moment) engine.Moment {
	fails := a.Past.Handled(Fail{})
	if fails.From(fault).First(nil).Event != fault.Event {
		return fault
	}
	recoveries, actions := a.Past.Handled(Recover{}), a.Past.Actions()
	for _, earlier := range slices.Backward(fails.Before(fault)) {
		onInstance := func(m engine.Moment) bool { return m.Node == earlier.Node }
		restarts := func(m engine.Moment) bool { return onInstance(m) && m.Name == "restart" }
		recovered := recoveries.Before(fault).From(earlier).First(onInstance)
		restarted := actions.Before(fault).From(earlier).First(restarts)
		if !recovered.Happened() && !restarted.Happened() {
			fault = earlier
		}
	}
	return fault
}

// explainDelay follows a fault through the pipeline: the next report, the end of its step, and the evaluation that fires.
func explainDelay(a *engine.Answer, fault, fired engine.Moment, step engine.Duration) {
	failed := 0
	for op := range a.Recent(a.History.Count()) {
		if m := a.Past.Returned(op.ID); op.Failed() && m.Event > fault.Event && m.Event < fired.Event {
			failed++
		}
	}
	a.Explain("By then, % failed. Rules see a step of % only once the next one has ended.", say.Count(failed, "request had", "requests had"), step)
	report := a.Past.Sent(Publish{}).Before(fired).From(fault).First(func(m engine.Moment) bool { return m.Node == fault.Node })
	a.Because(report, "", "% sends its first report since then, % later", report.Node, engine.Duration(report.At-fault.At))
	seen := a.Past.Handled(Evaluate{}).Before(fired).From(fault).Last(nil)
	from := (seen.At/engine.Time(step) - 2) * engine.Time(step)
	a.Because(seen, "", "% evaluates the last complete step, from % to %", seen.Node, max(0, from), max(0, from+engine.Time(step)))
	a.Because(fired, "", "% fires, because %", fired.Node, fired.Text)
}

// explainSilence covers an outage that no rule has matched.
func explainSilence(a *engine.Answer, fault engine.Moment, t *serving.Traffic, alerts engine.End) {
	a.Conclude(engine.Degraded, "No alert", "% of requests fail, and no alert is firing", t.FailureRate())
	if fault.Happened() && !a.Past.Remembered(alertFired).From(fault).First(nil).Happened() {
		a.Title = engine.Sprint("% of requests fail, and no alert has fired after %", t.FailureRate(), a.Since(fault))
	}
	a.Because(t.FirstFailure, "", "Requests begin to fail")
	if len(a.Select(func(m engine.Member) bool { return m.Role == "instance" && !m.Down })) == 0 {
		a.Explain("Crashed instances report nothing, and missing data is not zero.")
		a.Because(a.Past.Present(), alerts, "No instance reports an error, so no rule's threshold is exceeded")
	} else {
		a.Because(a.Past.Present(), alerts, "No rule is true for the last complete step")
	}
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
