package rerun

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/sandbox"
	"quorumlab/wasm/internal/story"
)

// setupCost is how many events take as long as starting or examining a run.
const setupCost = 250

// A Fix is a change to the cluster line.
type Fix struct {
	Settings string // in scenario syntax
	Label    string // with the real system's names

	origin origin
	says   string // what its trial showed
}

// Guessed reports whether nothing but its rerun suggests the fix.
func (f *Fix) Guessed() bool { return f.origin == fromChoices }

// An origin says what suggests a fix.
type origin uint8

const (
	fromBug         origin = iota // it switches the injected bugs off
	fromDeclaration               // the sandbox or a guarantee names it
	fromPart                      // it is the part of a declared fix that a guarantee names
	fromChoices                   // nothing does: it is one of a setting's choices
)

// A Search tries changes to a run's settings, one after another, until the same faults get a better verdict.
type Search struct {
	Found *Fix

	original   *Original
	before     *story.Findings
	bounds     scenario.Bounds
	candidates []Fix // the first is being tried

	trial   *variation
	settled bool // the trial was harmless at its end, and is running on to show that the harm was not just delayed
	after   *story.Findings
	left    []string // what is still wrong in the trial, as clauses
	remains string   // why its verdict is not good, at the original's end
	tried   bool     // a trial has run to its end
}

// NewSearch starts a search for a run whose end has these findings. If nothing is wrong there, it has no candidates.
func NewSearch(o *Original, f *story.Findings, bounds scenario.Bounds) *Search {
	s := &Search{original: o, before: f, bounds: bounds}
	switch {
	case f.Harmed():
		s.propose()
	case f.Verdict() != engine.Good: // any other setting would shorten an outage only by changing when the fault strikes
		for _, settings := range sandbox.Of(o.Script.Cluster.Protocol).Fixes {
			s.add(settings, fromDeclaration)
		}
	}
	return s
}

// propose lists the candidates, most promising first.
func (s *Search) propose() {
	cluster := &s.original.Script.Cluster
	var off []string
	for _, bug := range sandbox.Bugs(cluster) {
		off = append(off, bug.Name+"=false")
	}
	if len(off) > 0 {
		s.candidates = []Fix{{Settings: strings.Join(off, " "), Label: "without the bug"}}
	}
	box := sandbox.Of(cluster.Protocol)
	var blamed []string
	for _, l := range s.before.Lapses {
		blamed = append(blamed, l.Because)
	}
	for _, settings := range box.Fixes { // first those that change the setting that the outcome names
		if len(blamed) > 0 && sharesKey(s.changes(settings), blamed[0]) {
			all := strings.Fields(s.changes(settings))
			if part := slices.DeleteFunc(slices.Clone(all), func(one string) bool { return !sharesKey(one, blamed[0]) }); len(part) < len(all) {
				s.add(strings.Join(part, " "), fromPart) // so that the others don't share the blame
			}
			s.add(settings, fromDeclaration)
		}
	}
	for _, settings := range box.Fixes {
		s.add(settings, fromDeclaration)
	}
	if len(blamed) > 0 && !strings.Contains(blamed[0], "=") {
		return // no setting gives the guarantee, so any other would help only by changing the timing
	}
	defaults, _ := engine.Describe(cluster.Protocol.Params)
	for _, setting := range strings.Fields(strings.Join(append(blamed, s.before.Waivers...), " ")) {
		key, _, _ := strings.Cut(setting, "=")
		if i := engine.FieldIndex(defaults, key); i >= 0 {
			f := &defaults[i]
			values := []string{f.Value}
			if f.Type == "bool" {
				values = []string{"true", "false"}
			}
			for _, value := range values {
				s.add(f.Name+"="+engine.Quote(value), fromDeclaration)
			}
			for _, value := range f.OneOf {
				s.add(f.Name+"="+engine.Quote(value), fromChoices)
			}
		}
	}
	for _, setting := range box.Settings {
		// Another node count would only make the faults miss. A sandbox declares those that add fault tolerance.
		if setting.Size || setting.Param == "nodes" || slices.ContainsFunc(cluster.Protocol.Roles, func(r engine.Role) bool { return r.Name == setting.Param }) {
			continue
		}
		for _, choice := range setting.Choices {
			s.add(setting.Param+"="+engine.Quote(choice), fromChoices)
		}
	}
}

// sharesKey reports whether two lists of settings have a key in common.
func sharesKey(a, b string) bool {
	return slices.ContainsFunc(strings.Fields(a), func(setting string) bool {
		key, _, _ := strings.Cut(setting, "=")
		return strings.Contains(" "+b, " "+key+"=")
	})
}

// changes returns those of some settings that differ from the original's.
func (s *Search) changes(settings string) string {
	cluster := &s.original.Script.Cluster
	words, _ := engine.Words(settings)
	var changes []string
	for _, w := range words {
		if cluster.Setting(w.Key) != w.Value {
			changes = append(changes, w.Key+"="+engine.Quote(w.Value))
		}
	}
	return strings.Join(changes, " ")
}

// add proposes settings, unless they change nothing or have been proposed already.
func (s *Search) add(settings string, from origin) {
	settings = s.changes(settings)
	proposed := func(f Fix) bool { return f.Settings == settings && (f.origin != fromPart || from != fromDeclaration) }
	if settings != "" && !slices.ContainsFunc(s.candidates, proposed) {
		s.candidates = append(s.candidates, Fix{Settings: settings, Label: sandbox.RealNames(s.original.Script.Cluster.Protocol, settings), origin: from})
	}
}

// Step continues the search for about a budget of events, and reports whether it has finished.
func (s *Search) Step(budget int) bool {
	for s.Found == nil && len(s.candidates) > 0 {
		if budget <= 0 {
			return false
		}
		works, decided := s.try(&budget)
		if !decided {
			continue
		}
		if works {
			s.Found = &s.candidates[0]
			s.Found.says = s.describe(s.Found)
		}
		s.candidates, s.trial, s.settled, s.after, s.left = s.candidates[1:], nil, false, nil, nil
	}
	return true
}

// try continues the trial of the first candidate.
func (s *Search) try(budget *int) (works, decided bool) {
	if s.trial == nil {
		*budget -= setupCost
		var err error
		s.trial, err = begin(s.original, s.candidates[0].Settings, s.bounds, true)
		return false, err != nil
	}
	v := s.trial
	if s.after == nil {
		margin := engine.Time(sandbox.Settle(v.world.Protocol()))
		if !v.act(budget) || !s.settled && !v.finish(budget) || s.settled && !v.run(v.take.Until+margin, budget) {
			return false, false
		}
		*budget -= setupCost + len(v.world.Ops())/8
		s.after = story.ExamineEnd(v.world, v.end(s.settled))
	}
	if !s.after.Check(*budget) {
		*budget = 0
		return false, false
	}
	harmless := s.harmless(s.after) && s.after.Verdict() < s.before.Verdict()
	if s.tried = true; !s.settled {
		s.left, s.remains = harmsOf(s.after), s.after.Trouble()
	}
	if s.settled || !harmless {
		return harmless, true
	}
	rejected := s.evades(&s.candidates[0], s.after)
	s.settled, s.after = true, nil
	return false, rejected
}

// evades reports whether a trial is harmless only because it avoids the test: it ends early, escapes a fault or a decision,
// acknowledges nothing, or trades one harm for another.
func (s *Search) evades(fix *Fix, after *story.Findings) bool {
	switch {
	case after.Ending != nil || s.trial.skipped || after.Undecided > s.before.Undecided:
		return true
	case fix.origin == fromBug: // in a counterexample, withholding the acknowledgment may be the correct behavior
		return false
	case s.before.Score.Acknowledged > 0 && after.Score.Acknowledged == 0:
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
	return len(s.trial.dropped) > 0 || sharesKey(fix.Settings, strings.Join(after.Waivers, " "))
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
