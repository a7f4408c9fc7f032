package conformance

import (
	"slices"

	"quorumlab/protocols/engine"
)

// A Verdict is the outcome of one comparison.
type Verdict string

// The verdicts. Unobserved never counts as agreement.
const (
	Agrees     Verdict = "agrees"
	Differs    Verdict = "differs"
	Unobserved Verdict = "unobserved"
)

// The errors of the runner's measurements, in wall-clock time.
const (
	pollingError = 150 * engine.Millisecond
	latencyError = 30 * engine.Millisecond
)

// Judge compares the simulator's value with those of the real runs, which ran scale times slower than simulated time.
func (c Check) Judge(real []string, scale int) Verdict {
	switch {
	case len(real) == 0:
		return Unobserved
	case c.isDuration():
		if c.near(c.Simulator, real, scale) {
			return Agrees
		}
	case !slices.ContainsFunc(real, func(v string) bool { return !c.sameOutcome(v, scale) }):
		return Agrees
	}
	return Differs
}

// Reproduces reports whether a new real value is consistent with the recorded ones.
func (c Check) Reproduces(value string, recorded []string, scale int) bool {
	switch {
	case slices.Contains(recorded, value):
		return true
	case c.isDuration():
		return c.near(value, slices.DeleteFunc(slices.Clone(recorded), func(v string) bool { return v == Never }), scale)
	case c.expect != nil:
		return slices.ContainsFunc(recorded, func(v string) bool { return c.sameOutcome(v, scale) == c.sameOutcome(value, scale) })
	}
	return false
}

func (c Check) isDuration() bool { return c.Kind == Time || c.Kind == Latency }

// sameOutcome reports whether one real value gives the simulator's result, or its verdict on an expect line.
func (c Check) sameOutcome(value string, scale int) bool {
	if c.expect == nil || c.Goal == nil {
		return value == c.Simulator
	}
	v, ok := parseGoal(c.Goal, value)
	return ok && (c.expect.MetBy(v) == c.met || c.Goal.Timed && c.near(c.Simulator, []string{value}, scale))
}

// near reports whether a duration lies within the tolerance around the range of some others. It is false if any is Never.
func (c Check) near(value string, others []string, scale int) bool {
	d, ok := ParseDuration(value)
	if !ok || len(others) == 0 {
		return false
	}
	times := make([]engine.Duration, len(others))
	for i, other := range others {
		if times[i], ok = ParseDuration(other); !ok {
			return false
		}
	}
	slack := latencyError
	if c.Kind == Time {
		slack = pollingError
	}
	slack /= engine.Duration(max(1, scale))
	return d >= slices.Min(times)*3/4-slack && d <= slices.Max(times)*5/4+slack
}
