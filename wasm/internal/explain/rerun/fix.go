package rerun

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/explain/faults"
	"quorumlab/wasm/internal/explain/sandbox"
	"quorumlab/wasm/internal/explain/story"
)

const (
	setupCost = 250 // events that take as long as starting or examining a run
	// searchEventsMax is the work after which a search starts no further rerun. It counts events, so that every machine finds the same fix.
	searchEventsMax = 2_000_000
)

// A Fix is a change to the cluster line.
type Fix struct {
	Settings string // in scenario syntax
	Label    string // with the real system's names

	origin   origin
	answered bool   // the engine names it for this very outcome
	says     string // what its trial showed
}

func (f *Fix) includes(part *Fix) bool {
	own := strings.Fields(f.Settings)
	return !slices.ContainsFunc(strings.Fields(part.Settings), func(setting string) bool { return !slices.Contains(own, setting) })
}

// An origin says what suggests a fix.
type origin uint8

const (
	fromBug         origin = iota // it switches the injected bugs off
	fromDeclaration               // the sandbox or a guarantee names it
	fromPart                      // it is the part of a declared fix that a guarantee names
	fromChoices                   // nothing does: it is one of a setting's choices
)

// A Search tries changes to a run's settings, one after another, until one passes its trial.
//
// A fix must keep every fault, so that a smaller cluster can't escape a partition. It must be a setting of the real system, and not of
// the simulator, apart from a declared order=fifo, and must still hold after another Settle. A setting's other choices are tried only
// after harm, and not if they could help only by changing the timing, as after an outage.
type Search struct {
	Found *Fix

	original   *Original
	faults     *faults.Run
	before     *story.Findings
	bounds     scenario.Bounds
	candidates []Fix // the first is being tried

	trial    trial     // of that candidate
	controls []sample  // the unchanged settings at each wide shift so far, which all trials share
	run      *examined // the rerun in progress, or nil between two
	tried    bool      // a rerun has run to its end, and no candidate was left out
	spent    int       // events
}

// NewSearch starts a search for a run whose end has these findings. If nothing is wrong there, only the engine's answer can
// name a candidate.
func NewSearch(o *Original, f *story.Findings, bounds scenario.Bounds) *Search {
	s := &Search{original: o, before: f, bounds: bounds}
	s.faults = faults.Of(o.Script.Cluster.Protocol, o.Actions, o.Marks)
	if f.Harmed() {
		s.propose()
		return s
	}
	s.proposeAnswered()
	if f.Verdict() != engine.Good { // any other setting would shorten an outage only by changing when the fault strikes
		for _, settings := range sandbox.Of(o.Script.Cluster.Protocol).Fixes {
			s.add(settings, fromDeclaration)
		}
	}
	return s
}

// Step continues the search for about a budget of events, and reports whether it has finished.
func (s *Search) Step(budget int) bool {
	for len(s.candidates) > 0 {
		if budget <= 0 {
			return false
		}
		if s.run == nil && s.spent > searchEventsMax {
			s.candidates, s.tried = nil, false
			break
		}
		had := budget
		ruling := s.try(&budget)
		s.spent += had - budget
		if ruling != undecided {
			s.conclude(ruling)
		}
	}
	return true
}

// conclude ends the trial of the first candidate. After a fix that leaves other harm, the search goes on with the candidates that add
// settings to it, as idempotence removes the duplicates that acks=all can cause.
func (s *Search) conclude(r ruling) {
	fix, rest := s.candidates[0], s.candidates[1:]
	if r == accepted {
		s.Found = &fix
		fix.says = s.describe()
		rest = slices.DeleteFunc(rest, func(other Fix) bool { return !s.trial.leavesHarm() || !other.includes(&fix) })
	}
	s.candidates, s.trial, s.run = rest, trial{}, nil
}

// helps reports whether a rerun is free of the original's trouble, and has a better verdict. After a good verdict, it must be good with
// another label.
func (s *Search) helps(after *story.Findings) bool {
	if s.before.Verdict() == engine.Good {
		return after.Verdict() == engine.Good && after.Label() != s.before.Label()
	}
	return s.harmless(after) && (after.Verdict() < s.before.Verdict() || s.softens(after))
}

// softens reports whether a fix that the engine names for the outcome leaves only a lesser kind of harm, as when consumers repeat records
// instead of skipping them. It removes the cause, so it is better advice than a guess that happens to avoid both.
func (s *Search) softens(after *story.Findings) bool {
	was, left := s.before.Worst(), after.Worst()
	return s.candidates[0].answered && was != nil && left != nil && left.Kind > was.Kind
}

// recurs reports whether a rerun has the original's own trouble. Harm of another kind doesn't count: it may be there either way.
func (s *Search) recurs(f *story.Findings) bool {
	switch worst := s.before.Worst(); {
	case worst != nil:
		return len(f.Harms[worst.Kind].Found) > 0
	case s.before.Violated():
		return f.Violated()
	case s.before.Harmed():
		return slices.ContainsFunc(f.Lapses, func(l sim.Lapse) bool { return l.Name == s.before.Lapses[0].Name })
	}
	return f.Verdict() == s.before.Verdict() && f.Label() == s.before.Label()
}

// lostFaults returns the indexes of the original's faults and repairs that a rerun has had to drop or weaken. An action on one message
// is dropped if the rerun has no such message, and cut links separate nothing once the cluster has more nodes.
func (s *Search) lostFaults(v *variation) (lost []int) {
	grown := len(v.added()) > 0
	for i, c := range s.faults.Changes {
		cutsSeveralLinks := c.Mark == nil && len(c.Lines) > 1 && strings.HasPrefix(c.Lines[0], "cut ")
		dropped := slices.ContainsFunc(v.dropped, func(d Dropped) bool { return slices.Contains(c.Actions, d.action) })
		if dropped || grown && cutsSeveralLinks {
			lost = append(lost, i)
		}
	}
	return lost
}

// evades reports whether a rerun is harmless only because it avoids the test: it ends early, escapes a fault or a decision,
// acknowledges nothing, or trades one harm for another.
func (s *Search) evades(fix *Fix, v *variation, after *story.Findings) bool {
	switch {
	case after.Ending != nil || v.skipped || after.Undecided > s.before.Undecided:
		return true
	case fix.origin == fromBug: // in a counterexample, withholding the acknowledgment may be the correct behavior
		return false
	case len(s.lostFaults(v)) > 0, s.before.Score.Acknowledged > 0 && after.Score.Acknowledged == 0:
		return true
	case fix.origin == fromDeclaration:
		return false
	case fix.origin == fromPart: // without the guarantee, it may work only by luck
		return slices.Contains(after.Waived, s.before.Lapses[0].Name)
	}
	for i := range after.Harms {
		if len(after.Harms[i].Found) > len(s.before.Harms[i].Found) {
			return true
		}
	}
	return len(v.dropped) > 0 || sharesKey(fix.Settings, strings.Join(after.Waivers, " "))
}

// harmless reports whether a trial is free of the original's worst harm, and violates nothing new.
func (s *Search) harmless(after *story.Findings) bool {
	worst := s.before.Worst()
	if after.Violated() || worst != nil && (len(after.Harms[worst.Kind].Found) > 0 || after.Harms[worst.Kind].Unmeasured != "") {
		return false
	}
	for _, l := range after.Lapses {
		i := slices.IndexFunc(s.before.Lapses, func(old sim.Lapse) bool { return old.Name == l.Name })
		if i < 0 || i == 0 && worst == nil && !s.before.Violated() {
			return false
		}
	}
	return true
}
