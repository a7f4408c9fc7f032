package check

import (
	"fmt"

	"quorumlab/protocols/internal/trace"
)

// forgottenInKill finds that the read lacks exactly what killed nodes had acknowledged, or exactly what preceded its
// own node's kill.
func (c *wrongCounter) forgottenInKill() explanation {
	var all, own []*trace.Op
	ownKill := c.kills[c.read.Node]
	for _, node := range c.run.Nodes {
		all = append(all, effective(c.arrivedBy(node, c.kills[node]))...)
		own = append(own, effective(c.arrivedBy(node, ownKill))...)
	}
	const advice = "A restarted node must recover its count, from storage or from other nodes."
	if c.lacksExactly(all) {
		return explanation{
			"The read lacks exactly the additions that nodes acknowledged before they were killed. " + advice,
			[]trace.Citation{citeAdd(all[0]), citeRestart(c.run, all[0].Node, c.kills[all[0].Node])},
		}
	}
	if c.lacksExactly(own) {
		return explanation{
			fmt.Sprintf("The read lacks exactly the additions from before %s was killed. %s", c.read.Node, advice),
			[]trace.Citation{citeAdd(own[0]), citeRestart(c.run, c.read.Node, ownKill)},
		}
	}
	return explanation{}
}

// afterKill finds a node that was killed after it acknowledged an addition. That is only a possible cause.
func (c *wrongCounter) afterKill() explanation {
	for _, node := range append([]string{c.read.Node}, c.run.Nodes...) {
		kill := c.kills[node]
		if adds := effective(c.arrivedBy(node, kill)); len(adds) > 0 {
			return explanation{
				fmt.Sprintf("%s was killed after it had acknowledged %s. Check that its count survives a restart, "+
					"and that its later additions build on that count.", node, showCount(len(adds), "addition")),
				[]trace.Citation{citeAdd(adds[len(adds)-1]), citeRestart(c.run, node, kill)},
			}
		}
	}
	return explanation{}
}

// lastKills returns the step in which each node was last killed, or never.
func lastKills(run *trace.Run) map[string]int {
	kills := map[string]int{}
	for _, node := range run.Nodes {
		kills[node] = never
	}
	for i, step := range run.Steps {
		if step.Fault != nil && step.Fault.Verb == "crash" {
			kills[step.Fault.Groups[0][0]] = i
		}
	}
	return kills
}
