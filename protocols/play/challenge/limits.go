package challenge

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/history"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// isLimit reports whether a goal is a limit: one that is only ever true so far, and must therefore still be true at the deadline.
// Any other goal asks for something to happen, which later events can't undo. start is the world in which the player takes over.
func isLimit(e *scenario.Expect, start *sim.World) bool {
	if e.Goal == nil {
		return e.Not // not violated
	}
	name, _, _ := strings.Cut(e.Goal.Text, " ")
	switch {
	case e.Goal.Share || slices.Contains([]string{"p50", "p95", "p99", "mean", "rate"}, name):
		return true
	case isConsistencyModel(name) && !e.Lasting:
		return !e.Not
	}
	// An upper bound or a denial that is false at the start asks for a change, as "leaders = 0" does.
	ok, _ := e.Judge(start)
	return e.MetBy(0) && (ok || e.Goal.Unjudged(start) != "")
}

func isConsistencyModel(name string) bool {
	return slices.Contains([]history.Consistency{history.Linearizability, history.SequentialConsistency, history.CausalPlus,
		history.Causal, history.ReadYourWrites, history.MonotonicReads, history.MonotonicWrites, history.WritesFollowReads,
		history.ReadsConverged}, history.Consistency(name))
}

// DecidedAtDeadline reports whether an attempt can be won only once its run is over, because the rules say judge or have a limit.
func (c *Challenge) DecidedAtDeadline() bool { return c.Rules.Judge || slices.Contains(c.limits, true) }

// Achieved returns the challenge that remains once a run has made all goals true together. Only the limits are still checked:
// the other goals count as true from then on. With the rule judge, nothing is achieved early, and it returns c.
func (c *Challenge) Achieved() *Challenge {
	if c.Rules.Judge || c.achieved {
		return c
	}
	rest := *c
	rest.achieved = true
	return &rest
}

// settled reports whether goal i has been achieved and can't be undone.
func (c *Challenge) settled(i int) bool { return c.achieved && !c.limits[i] }

// counts reports whether goal i is true now or settled.
func (c *Challenge) counts(i int, w *sim.World) bool {
	if c.settled(i) {
		return true
	}
	ok, _ := c.Rules.Goals[i].Expect.Judge(w)
	return ok
}

// Told describes the rules for display. Unlike [Rules.Told] it names the limits, which depend on the starting scenario.
func (c *Challenge) Told() Told {
	t := c.Rules.Told(c.Start.Cluster.Protocol)
	for i, limit := range c.limits {
		if limit {
			t.Besides = append(t.Besides, "The goal “"+t.Reach[i]+"” must still be true when the run ends.")
		}
	}
	return t
}

// awaited says what a win still requires, given that goal i is true. allTrue is whether the other goals are true as well.
func (c *Challenge) awaited(i int, allTrue bool) string {
	switch {
	case c.Rules.Judge || c.limits[i]:
		return ". It must also be true at the deadline"
	case !allTrue && !c.achieved:
		return ". The other goals must be true at the same time"
	case c.DecidedAtDeadline():
		return ". The attempt is decided at the deadline"
	case c.Rules.Seeds > 0:
		return ". The attempt must also pass with " + say.Count(c.Rules.Seeds, "other seed", "other seeds")
	}
	return ""
}
