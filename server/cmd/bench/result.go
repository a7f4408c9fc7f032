package main

import "math"

// A result is one row of the report.
type result struct {
	name  string
	value float64 // NaN if the benchmark did not report it
	unit  string
	goal  float64   // 0 for none; a missed goal is marked, and fails only if it is required
	gate  tolerance // zero for a result that is only printed

	required       bool // the goal must be met
	higherIsBetter bool
	mayBeZero      bool // otherwise, zero means that nothing was measured
}

// A tolerance is how much worse than its baseline a result may be: by a factor, and then by an amount in its unit.
type tolerance struct{ factor, slack float64 }

// Absolute times depend on the machine, so they have no tolerance and are never gated.
var (
	ratioGate   = tolerance{factor: 1.35} // ratios of CPU time vary by about 10%, and so does the run that was recorded
	noisyGate   = tolerance{factor: 1.6}  // elapsed times, and how a room batches its writes, also vary with the machine's load
	memoryGate  = tolerance{factor: 1.15} // depends on when the collector runs
	countGate   = tolerance{factor: 1.03}
	requestGate = tolerance{factor: 1, slack: 2} // a request may start just before or after the page is live
	shiftGate   = tolerance{factor: 1, slack: 0.001}
	scalingGate = tolerance{factor: 1.4, slack: 2} // the numerator is a single run, often of a few milliseconds
)

func (r result) gated() bool { return r.gate != tolerance{} }

// valid reports whether the value is a measurement.
func (r result) valid() bool {
	return !math.IsInf(r.value, 0) && (r.value > 0 || r.value == 0 && r.mayBeZero)
}

func (r result) worseThan(limit float64) bool {
	if r.higherIsBetter {
		return r.value < limit
	}
	return r.value > limit
}

func (r result) missesGoal() bool { return r.goal != 0 && r.worseThan(r.goal) }

// limit is the worst value that is not a regression from a baseline.
func (r result) limit(baseline float64) float64 {
	if r.higherIsBetter {
		return baseline/r.gate.factor - r.gate.slack
	}
	return baseline*r.gate.factor + r.gate.slack
}

// longestTask is the result for the longest task on a page's main thread. Browsers report only those above 50 ms.
func longestTask(name string, ms float64) result {
	return result{name: name + ": longest task", value: ms, unit: "ms", goal: 50, mayBeZero: true}
}
