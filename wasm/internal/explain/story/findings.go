package story

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/history"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// checkSteps is how many steps of the linearizability checker take as long as one event.
const checkSteps = 100

// Findings are the checks and measures of a run at one moment.
type Findings struct {
	Score  Score
	Harms  []sim.HarmCount
	Lapses []sim.Lapse
	Ending *sim.Ending
	// Answer is the protocol's own, or nil.
	Answer *engine.Answer

	// Waivers are the settings under which invariants are not guaranteed, whether or not those were violated.
	Waivers []string
	// Waived are the names of those invariants.
	Waived []string
	// Anomaly is the first operation whose result is not linearizable, where the protocol guarantees that; otherwise nil.
	Anomaly *sim.Op
	// Undecided is the number of decide actions whose decision has not come up.
	Undecided int

	unserved     *unserved                       // keeps a run that its engine calls good from being so
	clients      map[engine.NodeID]engine.Moment // those that run, and the action since which they do, if any
	probed       int                             // events that it took to look for that
	overruled    []sim.Decide
	unsettled    []sim.HarmCount // the kinds of harm that Harms lacks
	unchecked    int             // invariants
	event        sim.EventID
	operations   int
	complete     bool
	end          engine.Time      // if complete
	checker      *history.Judging // nil once it has finished
	checked      []sim.Op
	linearizable bool
}

// Examine measures a world whose run goes on.
func Examine(w *sim.World) *Findings {
	f := measure(w)
	if w.Protocol().Answer == nil {
		f.Harms = w.Harms()
		return f
	}
	harms := f.audit(w)
	f.Answer = AnswerOf(w, harms)
	f.checkService(w)
	return f
}

func measure(w *sim.World) *Findings {
	ops := w.OpsSoFar()
	return &Findings{Score: ScoreOf(ops), Lapses: w.Lapses(), Ending: w.Ending(), operations: len(ops)}
}

func (f *Findings) audit(w *sim.World) []sim.HarmCount {
	harms := w.AllHarms()
	released := min(len(harms), len(sim.HarmKinds()))
	f.Harms, f.unsettled = harms[:released], harms[released:]
	return harms
}

// ExamineEnd measures a world whose run is over at a time. That includes linearizability, for which the caller must call
// [Findings.Check].
func ExamineEnd(w *sim.World, end engine.Time) *Findings {
	f := measure(w)
	f.complete, f.end, f.Score.Stuck = true, end, stuckAt(w, end)
	harms := f.audit(w)
	f.Answer = answerFrom(w, w.FinalSnapshot(harms, end), harms)
	f.checkService(w)
	f.Undecided, f.overruled = len(w.Undecided()), w.Overruled()
	for _, state := range w.Judge() {
		if state.Unchecked != "" {
			f.unchecked++
		}
		if state.Because != "" {
			f.Waivers, f.Waived = append(f.Waivers, state.Because), append(f.Waived, state.Name)
		}
	}
	if w.Promised() && scenario.EmptyHistory(w.Ops()) == "" {
		ops, seen := w.History()
		f.checked, f.checker = ops, history.BeginOrder(w.Protocol().Model, seen)
	}
	return f
}

// Check continues the linearizability check for about as long as some events take, and reports whether it has finished.
func (f *Findings) Check(events int) bool {
	if f.checker != nil && f.checker.Step(max(1, events)*checkSteps) {
		found := f.checker.Finding()
		if found.Verdict == history.Not {
			anomaly := f.checked[found.Answer]
			f.Anomaly = &anomaly
		}
		f.linearizable = found.Verdict == history.Linearizable
		f.checker, f.checked = nil, nil
	}
	return f.checker == nil
}

// Worst returns the worst kind of harm that was found, or nil.
func (f *Findings) Worst() *sim.HarmCount {
	if i := slices.IndexFunc(f.Harms, func(h sim.HarmCount) bool { return len(h.Found) > 0 }); i >= 0 {
		return &f.Harms[i]
	}
	return nil
}

// Verdict returns the protocol's verdict, unless the checks or the history show a worse one. Without one, failed or waiting operations
// make a run degraded.
func (f *Findings) Verdict() engine.Verdict {
	switch {
	case f.unserved != nil:
		return max(f.floor(), engine.Degraded)
	case f.concluded():
		return max(f.floor(), f.Answer.Verdict)
	case f.Score.trouble() != "":
		return max(f.floor(), engine.Degraded)
	}
	return f.floor()
}

// Label returns the verdict in one or two words.
func (f *Findings) Label() string {
	if f.adequate() {
		return f.Answer.Label
	}
	if f.unserved != nil && !f.Harmed() {
		return "Not served"
	}
	return [...]string{"Healthy", "Degraded", "Broken"}[f.Verdict()]
}

// adequate reports whether the engine's words cover what the checks have found.
func (f *Findings) adequate() bool {
	panicked := f.stopped() && f.Ending.Name == "engine"
	return f.concluded() && f.Answer.Verdict == f.Verdict() && !panicked
}

// A gist is what two runs with the same outcome have in common. The verdict alone is too coarse, since every outage is amber.
type gist struct {
	verdict engine.Verdict
	label   string
	wrong   string // what a card in general words reports
}

func (f *Findings) gist() gist {
	g := gist{verdict: f.Verdict(), label: f.Label()}
	switch worst := f.Worst(); {
	case f.Ending != nil && !f.Harmed():
		g.wrong = "limit"
	case f.adequate():
	case worst != nil:
		g.wrong = worst.Kind.String()
	case f.stopped():
		g.wrong = f.Ending.Name
	case f.Anomaly == nil && len(f.Lapses) > 0:
		g.wrong = f.Lapses[0].Name
	}
	return g
}

// Trouble says why a run without harm is not good, as a clause. It returns "" if the run is good.
func (f *Findings) Trouble() string {
	switch {
	case f.Verdict() == engine.Good:
		return ""
	case f.unserved != nil:
		return f.unserved.title()
	case f.concluded():
		return f.Answer.Title
	}
	return f.Score.trouble()
}

// Harmed reports whether the checks have found any harm or violation.
func (f *Findings) Harmed() bool { return f.floor() != engine.Good }

// floor returns the best verdict that the checks allow.
func (f *Findings) floor() engine.Verdict {
	if f.Violated() || len(f.Lapses) > 0 {
		return engine.Broken
	}
	if worst := f.Worst(); worst != nil {
		return verdictOf(worst.Kind)
	}
	return engine.Good
}

func (f *Findings) concluded() bool { return f.Answer != nil && f.Answer.Title != "" }

// Violated reports whether a guaranteed invariant, or guaranteed linearizability, was violated.
func (f *Findings) Violated() bool { return f.stopped() || f.Anomaly != nil }

// stopped reports whether a violation ended the run.
func (f *Findings) stopped() bool { return f.Ending != nil && f.Ending.Reason == sim.Violation }
