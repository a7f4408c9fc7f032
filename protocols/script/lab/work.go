package lab

import "quorumlab/protocols/search"

// AssignedWork is the [Grading.WorkMax] of a submission to an assignment. It allows a search that uses up its whole budget, and is about
// 50 times what the slowest built-in reference solution needs.
const AssignedWork = 3 * search.WorkBudget / 2

// TooMuchWork says why a grading stopped at its [Grading.WorkMax].
const TooMuchWork = "it exceeded the limit on the work of one submission"

// eventWork is about what simulating one event costs besides the program's work, in the units of [engine.RunBudget].
const eventWork = 300

// work is what the run has cost so far.
func (s *run) work() int64 {
	w := s.runner.Recording().Head()
	return w.Work() + eventWork*int64(w.Count())
}

// Work is what the finished runs and all searches have cost so far, in the units of [engine.RunBudget]. Unlike time, it is the same on
// every machine.
func (g *Grading) Work() int64 { return g.work }

// Exhausted reports whether the grading has stopped at its [Grading.WorkMax]. The unfinished checks are then pending.
func (g *Grading) Exhausted() bool { return g.WorkMax > 0 && g.work > g.WorkMax }
