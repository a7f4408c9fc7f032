package check

import (
	"slices"

	"quorumlab/protocols/internal/trace"
)

// asIndefinite returns additions with a copy in place of each that failed, whose outcome is unknown.
func asIndefinite(adds []*trace.Op) []*trace.Op {
	adds = slices.Clone(adds)
	for i, add := range adds {
		if add.Outcome == trace.Fail {
			adds[i] = new(*add)
			adds[i].Outcome = trace.Info
		}
	}
	return adds
}

// rejectedButAdded blames the additions that got a definite error, if the read would be right with all of them.
func (c *wrongCounter) rejectedButAdded() explanation {
	rejected := keepOps(c.adds, func(add *trace.Op) bool { return add.Outcome == trace.Fail && delta(add) != 0 })
	if len(rejected) == 0 || !c.sums.has(c.value-total(rejected)) {
		return explanation{}
	}
	add := rejected[0]
	return because("The read includes the additions that were rejected. If one may take effect, return the indefinite error 0 or 13.",
		sent(add.Response, "%s rejects an addition of %d with %s.", add.Node, delta(add), showError(add.Out)))
}
