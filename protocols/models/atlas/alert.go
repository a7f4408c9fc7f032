package atlas

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

// diskRules is the disk log that holds the alert rules.
const diskRules = "rules"

// An alert has a mirror evaluate its rules once per step. The rules survive a crash, but their firing state does not.
type alert struct {
	engine.Config[Params]
	rules    []rule
	mirror   int // index of the mirror in use
	attempts int // mirrors tried in this step
	round    int // counts steps; unique across restarts
}

type rule struct {
	Expr   Expr
	Firing bool
	Open   bool          // not yet evaluated in this step
	Alarms []engine.Time // each time it started firing
}

const (
	rulesMax      = 20
	mirrorTimeout = engine.Second // our choice
)

func (a *alert) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		a.round = lives.Begin(e, out)
		for _, expr := range engine.Records[Expr](e.Disk, diskRules) {
			a.rules = append(a.rules, rule{Expr: expr})
		}
		out.SetTimer(step{}, untilNext(in.Now, a.Params.Step))
	case Rule:
		if len(a.rules) == rulesMax {
			out.Return(in.Op, TooMany{})
			return
		}
		a.rules = append(a.rules, rule{Expr: e.Expr})
		out.Append(diskRules, e.Expr)
		out.Return(in.Op, Told{})
	case step:
		out.SetTimer(step{}, untilNext(in.Now, a.Params.Step))
		for i := range a.rules {
			a.rules[i].Open = true
		}
		a.attempts = 0
		a.round++
		a.evaluateRules(out)
	case late:
		a.mirror = (a.mirror + 1) % len(a.Of('a'))
		if a.attempts < len(a.Of('a')) {
			a.evaluateRules(out)
		}
	case Signal:
		if e.Round == a.round {
			a.handleSignal(e, in.Now, out)
		}
	}
}

// evaluateRules sends each unevaluated rule to the current mirror.
func (a *alert) evaluateRules(out *engine.Out) {
	open := false
	for i, r := range a.rules {
		if r.Open {
			open = true
			to := a.Of('a')[a.mirror]
			out.Send(to, Evaluate{i, r.Expr, a.round})
		}
	}
	if open {
		a.attempts++
		out.SetTimer(late{}, mirrorTimeout)
	}
}

func (a *alert) handleSignal(s Signal, now engine.Time, out *engine.Out) {
	if !a.rules[s.Rule].Open {
		return // another mirror has already responded
	}
	r := &a.rules[s.Rule]
	r.Open = false
	if s.On && !r.Firing {
		r.Alarms = append(r.Alarms, now)
		out.Note("% fires an alert, because %.", a.ID, r.Expr.condition())
		out.Chapter("An alert fires")
		out.Remember(alertFired, r.Expr.condition(), 0)
	} else if !s.On && r.Firing {
		out.Note("% resolves an alert, because the rule on % is no longer true.", a.ID, r.Expr.metric())
		out.Chapter("The alert resolves")
		out.Remember(alertResolved, r.Expr.metric(), 0)
	}
	r.Firing = s.On
	for i := range a.rules {
		if a.rules[i].Open {
			return
		}
	}
	out.CancelTimer(late{})
}
