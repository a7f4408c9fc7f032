package conformance

import (
	"errors"
	"fmt"
	"slices"
)

// ErrOutdated means that a scenario's lines, or the values that they compare, differ from those in its record.
var ErrOutdated = errors.New("the scenario or its run has changed since it was recorded")

// NewBranch returns the results of a plan before any real run: every comparison is unobserved.
func NewBranch(plan *Plan) Branch {
	b := Branch{Name: plan.Branch, Cluster: plan.Cluster.String()}
	for _, step := range plan.Steps {
		line := Line{Text: step.Line}
		for _, c := range step.Checks {
			line.Comparisons = append(line.Comparisons, Comparison{Kind: c.Kind, Subject: c.Subject, Simulator: c.Simulator, Verdict: Unobserved})
		}
		b.Lines = append(b.Lines, line)
	}
	return b
}

// Matches returns an error that wraps ErrOutdated unless the record has exactly the lines and comparisons of the plans.
func (r *Record) Matches(plans []*Plan) error {
	if len(plans) != len(r.Branches) {
		return fmt.Errorf("%w: it has %d branches, not %d", ErrOutdated, len(plans), len(r.Branches))
	}
	for i, plan := range plans {
		want, got := NewBranch(plan), r.Branches[i]
		if want.Name != got.Name || want.Cluster != got.Cluster || len(want.Lines) != len(got.Lines) {
			return fmt.Errorf("%w: branch %s has other lines", ErrOutdated, want.Name)
		}
		for j, line := range want.Lines {
			if line.Text != got.Lines[j].Text || !slices.EqualFunc(line.Comparisons, got.Lines[j].Comparisons, Comparison.SameSubject) {
				return fmt.Errorf("%w: at %q in branch %s", ErrOutdated, line.Text, want.Name)
			}
		}
	}
	return nil
}

// SameSubject reports whether two comparisons of a line are about the same value.
func (c Comparison) SameSubject(other Comparison) bool {
	return c.Kind == other.Kind && c.Subject == other.Subject
}

// Update replaces the record's simulated values with those of the plans, and judges them against the real ones. It returns an error
// for each difference that has no reason, for each reason without a difference, and for each accepted difference whose simulated value
// has moved, because its reason may not hold any more.
func (r *Record) Update(plans []*Plan) []error {
	if err := r.Matches(plans); err != nil {
		return []error{err}
	}
	var problems []error
	for i, plan := range plans {
		for j, step := range plan.Steps {
			for k, check := range step.Checks {
				if err := r.Branches[i].Lines[j].Comparisons[k].update(check, r.Scale); err != nil {
					problems = append(problems, fmt.Errorf("branch %s, %q: %w", plan.Branch, step.Line, err))
				}
			}
		}
	}
	return problems
}

func (c *Comparison) update(check Check, scale int) error {
	was := c.Simulator
	c.Simulator, c.Verdict = check.Simulator, check.Judge(c.Real, scale)
	switch {
	case c.Verdict == Differs && c.Reason == "":
		return fmt.Errorf("%s is %s in the simulator, but %s on real servers; fix the engine, or give a reason", c.Label(), c.Simulator, c.Range())
	case c.Verdict != Differs && c.Reason != "":
		return fmt.Errorf("%s has a reason, but its verdict is %q; remove the reason", c.Label(), c.Verdict)
	case c.Verdict == Differs && was != c.Simulator && !check.near(c.Simulator, []string{was}, scale):
		return fmt.Errorf("%s changed from %s to %s in the simulator; check that its reason still holds", c.Label(), was, c.Simulator)
	}
	return nil
}
