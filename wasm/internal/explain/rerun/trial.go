package rerun

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/wasm/internal/explain/story"
)

const (
	// evidenceMin is at how many wide shifts the unchanged settings must have the trouble, before a candidate can be said to prevent it.
	evidenceMin = 5
	// patience is how many wide shifts a search tries for each of those. A rarer trouble gets no evidence.
	patience = 10
	// margin is how many wide shifts a candidate must survive for each one that the evidence took. A setting without effect then passes
	// once in (1+margin)^evidenceMin = 243 times at most, however rare the trouble is.
	margin = 2

	// Every candidate must survive some shifts, even one that restores the guarantee: the same harm can have a second cause.
	shiftsMin, shiftsMinRestored = 12, 6
	// Each further change in the run can be such a cause, so a candidate without that proof must survive more, for up to changesMax.
	shiftsPerChange, changesMax = 3, 8
)

// A trial tests one candidate: first in the reader's own run, and then at the shifts.
type trial struct {
	first   *story.Findings // at the end of the reader's own run
	bearing bearing
	lasts   bool // it has also helped when that run went on, so the trouble was not just delayed

	samples  []sample // at each shift so far; none is a relapse
	compared int      // how many of the search's controls it has needed
}

// A sample is the result of a shifted run.
type sample struct {
	troubled bool   // it has the original's trouble
	harm     string // its worst kind of harm, or ""
	lost     []int  // see [Search.lostFaults]
	unclear  bool   // something could hide that trouble: the run has ended early, or has another outage
}

// A ruling is the state of a trial.
type ruling uint8

const (
	undecided ruling = iota
	accepted
	rejected
)

// try continues the trial of the first candidate, by at most one rerun.
func (s *Search) try(budget *int) ruling {
	t, least := &s.trial, shiftsMin+shiftsPerChange*min(changesMax, max(0, len(s.faults.Changes)-1))
	if t.bearing == restores {
		least = shiftsMinRestored
	}
	switch {
	case !t.lasts:
		return s.tryOwnRun(budget)
	case s.Found != nil && t.leavesHarm(): // it is no better
		return rejected
	case s.candidates[0].origin == fromBug:
		return accepted
	case t.bearing == unknown && !canSample(s.controls) && troubled(s.controls) < evidenceMin: // an earlier trial has shown that
		return rejected
	case len(t.samples) < least:
		return s.tryShift(budget)
	case t.bearing == restores, t.bearing == named && t.intact() >= evidenceMin:
		return accepted
	case s.evidence() < evidenceMin:
		return s.compare(budget)
	case len(t.samples) < nearShifts+margin*t.compared:
		return s.tryShift(budget)
	}
	return accepted
}

// tryOwnRun applies the same faults at the same times, and then lets that run go on.
func (s *Search) tryOwnRun(budget *int) ruling {
	t, fix := &s.trial, &s.candidates[0]
	after, ruling := s.play(s.original, fix.Settings, budget)
	if after == nil {
		return ruling
	}
	s.tried = true
	if !s.helps(after) {
		return rejected
	}
	if t.first != nil {
		t.lasts, s.run = true, nil
		return undecided
	}
	t.first, t.bearing = after, s.bearingOf(fix, after)
	if s.evades(fix, s.run.variation, after) || t.bearing == unrelated && fix.origin != fromBug {
		return rejected
	}
	s.run.extend()
	return undecided
}

// tryShift runs the candidate at its next shift. Every shift counts, and not only those at which the unchanged settings have the
// trouble: a setting that only moves the timing has it at the others. Up to a quarter may be unclear, since the moment can cause that.
func (s *Search) tryShift(budget *int) ruling {
	t := &s.trial
	after, ruling := s.play(s.shifted(len(t.samples)), s.candidates[0].Settings, budget)
	switch {
	case after == nil:
		return ruling
	case s.recurs(after) || after.Violated():
		return rejected
	}
	t.samples = append(t.samples, s.finish(after))
	if unclear := count(t.samples, func(x sample) bool { return x.unclear }); 4*unclear > max(shiftsMin, len(t.samples)) {
		return rejected
	}
	return undecided
}

// compare gives the trial one more control, and runs that unless an earlier trial has.
func (s *Search) compare(budget *int) ruling {
	t := &s.trial
	if t.compared == len(s.controls) {
		if !canSample(s.controls) {
			return rejected
		}
		after, ruling := s.play(s.shifted(nearShifts+t.compared), "", budget)
		if after == nil {
			return ruling
		}
		s.controls = append(s.controls, s.finish(after))
	}
	t.compared++
	return undecided
}

// canSample reports whether more controls are worth their time.
func canSample(controls []sample) bool {
	return len(controls) < patience*min(evidenceMin, troubled(controls)+1)
}

func troubled(samples []sample) int {
	return count(samples, func(x sample) bool { return x.troubled })
}

func count(samples []sample, matches func(sample) bool) (n int) {
	for _, x := range samples {
		if matches(x) {
			n++
		}
	}
	return n
}

// evidence counts the trial's controls that have the trouble. It leaves out those at which the candidate's run was spared a fault that
// the control had, or is unclear.
func (s *Search) evidence() (n int) {
	for i, control := range s.controls[:s.trial.compared] {
		var x sample
		if nearShifts+i < len(s.trial.samples) {
			x = s.trial.samples[nearShifts+i]
		}
		spared := slices.ContainsFunc(x.lost, func(fault int) bool { return !slices.Contains(control.lost, fault) })
		if control.troubled && !spared && !x.unclear {
			n++
		}
	}
	return n
}

// leavesHarm reports whether any of the trial's runs has harm of another kind than the original's.
func (t *trial) leavesHarm() bool {
	return t.first.Worst() != nil || slices.ContainsFunc(t.samples, func(x sample) bool { return x.harm != "" })
}

// intact counts the trial's shifted runs that had every fault, and a clear result.
func (t *trial) intact() int {
	return count(t.samples, func(x sample) bool { return len(x.lost) == 0 && !x.unclear })
}

// shifted returns the original at shift i.
func (s *Search) shifted(i int) *Original {
	return shiftAt(&s.original.Script.Cluster, i).of(s.original, s.faults)
}

// play starts a rerun unless one is in progress, and continues it. It returns its findings once it has them. Settings that the cluster
// refuses are rejected.
func (s *Search) play(o *Original, settings string, budget *int) (*story.Findings, ruling) {
	if s.run != nil {
		return s.run.findings(budget), undecided
	}
	*budget -= setupCost
	v, err := begin(o, settings, s.bounds, true)
	if err != nil {
		return nil, rejected
	}
	s.run = &examined{variation: v}
	return nil, undecided
}

// finish ends the rerun in progress, which has these findings.
func (s *Search) finish(f *story.Findings) sample {
	x := sample{troubled: s.recurs(f), lost: s.lostFaults(s.run.variation), unclear: f.Ending != nil}
	if worst := f.Worst(); worst != nil {
		x.harm = worst.Kind.Title()
	}
	if !s.before.Harmed() && f.Verdict() >= max(s.before.Verdict(), engine.Degraded) {
		x.unclear = true
	}
	s.run = nil
	return x
}
