package check

import (
	"fmt"
	"slices"

	"quorumlab/protocols/internal/trace"
)

// A wrongCounter is a final read that no subset of the unknown additions explains.
type wrongCounter struct {
	run   *trace.Run
	read  *trace.Op
	value int64
	sums  sums

	finals, right []*trace.Op // the final reads that succeeded, and those of them that have a possible value

	adds   []*trace.Op            // all of them, in order of their calls
	addsAt map[string][]*trace.Op // by node: those that were delivered and did not fail, in order of arrival
	keys   []*serviceKey
	kills  map[string]int // by node: the step in which it was last killed
}

// checkCounter checks g-counter and pn-counter.
func checkCounter(run *trace.Run, o Options) []trace.Finding {
	adds := opsWhere(run, func(op *trace.Op) bool { return op.Type() == "add" })
	if o.Maelstrom { // its client takes every error for an indefinite one
		return checkFinalCounts(run, o, asIndefinite(adds))
	}
	return append(checkFinalCounts(run, o, adds), checkEarlyCounts(run, adds)...)
}

// checkFinalCounts requires that every final read is the sum of the acknowledged additions and of a subset of the unknown ones.
func checkFinalCounts(run *trace.Run, o Options, adds []*trace.Op) []trace.Finding {
	finals := keepOps(succeeded(run, "read"), isFinal)
	possible := possibleSums(adds)
	var right, wrong []*trace.Op
	for _, read := range finals {
		if value, fits := trace.Int(read.Out["value"]); fits && possible.has(value) {
			right = append(right, read)
		} else {
			wrong = append(wrong, read)
		}
	}
	switch {
	case len(finals) == 0 && !o.Maelstrom:
		return []trace.Finding{noFinalRead()}
	case len(wrong) == 0 && len(succeeded(run, "add")) == 0:
		return []trace.Finding{nothingChecked("no addition was acknowledged", runLonger)}
	case len(wrong) == 0:
		return nil
	}
	read, why := whyWrongCounter(wrongCounter{run: run, sums: possible, adds: adds, finals: finals, right: right}, wrong)
	value := show(read.Out["value"])
	text := fmt.Sprintf("%s's final read is %s, but the acknowledged additions sum to %d",
		read.Node, value, possible.acknowledged)
	if possible.unknown > 0 {
		text += fmt.Sprintf(", and no subset of the %d with an unknown outcome makes up the difference", possible.unknown)
	}
	text += " (" + showSplit(right, wrong) + ")"
	final := sent(read.Response, "%s's final read returns %s, but the acknowledged additions sum to %d.",
		read.Node, value, possible.acknowledged)
	why.citations = append([]trace.Citation{final}, why.citations...)
	if len(why.citations) == 1 {
		why.citations = append(why.citations, counterFacts(run, read, finals)...)
	}
	return []trace.Finding{why.explain(run, trace.Finding{Kind: "wrong counter", Text: text})}
}

// showSplit says whose final reads are right and wrong. A node with several clients can be both.
func showSplit(right, wrong []*trace.Op) string {
	if len(right) == 0 {
		return fmt.Sprintf("%d of %s wrong", len(wrong), showCount(len(wrong), "final read"))
	}
	return fmt.Sprintf("final reads are right on %s, and wrong on %s", showList(nodesOf(right)), showList(nodesOf(wrong)))
}

// nodesOf returns the nodes of some operations, each once.
func nodesOf(ops []*trace.Op) (nodes []string) {
	for _, op := range ops {
		if !slices.Contains(nodes, op.Node) {
			nodes = append(nodes, op.Node)
		}
	}
	return nodes
}

// explainedReadsMax is how many wrong final reads are tried in search of one with a clear cause.
const explainedReadsMax = 3

// whyWrongCounter returns one of the wrong final reads, with its cause if the messages show one.
func whyWrongCounter(c wrongCounter, wrong []*trace.Op) (*trace.Op, explanation) {
	if wrong[0].Response == 0 {
		return wrong[0], explanation{}
	}
	c.keys, c.kills = serviceKeys(c.run), lastKills(c.run)
	c.addsAt = map[string][]*trace.Op{}
	for _, add := range c.adds {
		if add.Outcome != trace.Fail && c.run.Message(add.Request).Fate == trace.Delivered {
			c.addsAt[add.Node] = append(c.addsAt[add.Node], add)
		}
	}
	for _, adds := range c.addsAt {
		slices.SortFunc(adds, func(a, b *trace.Op) int { return c.arrival(a) - c.arrival(b) })
	}
	// A cause that accounts for the whole difference comes before those that are only possible.
	causes := []func() explanation{
		c.onlyStale, c.overwritten, c.reordered, c.casMiscounted, c.stale,
		c.forgottenInKill, c.deltasLost, c.neverSent, c.peaksKept, c.decrementsIgnored, c.totalsMerged,
		c.countedTwice, c.afterKill, c.rejectedButAdded, c.diverged,
	}
	for _, cause := range causes {
		for _, read := range wrong[:min(len(wrong), explainedReadsMax)] {
			value, fits := trace.Int(read.Out["value"])
			if !fits {
				continue
			}
			c.read, c.value = read, value
			if why := cause(); why.hint != "" {
				return read, why
			}
		}
	}
	return wrong[0], explanation{}
}

// counterFacts cites the last acknowledged addition, and a final read that differs from a wrong one.
func counterFacts(run *trace.Run, read *trace.Op, finals []*trace.Op) (facts []trace.Citation) {
	if adds := succeeded(run, "add"); len(adds) > 0 {
		last := adds[len(adds)-1]
		facts = append(facts, sent(last.Response, "%s acknowledges the last addition, of %d.", last.Node, delta(last)))
	}
	for _, other := range finals {
		if trace.JSON(other.Out["value"]) != trace.JSON(read.Out["value"]) {
			return append(facts, sent(other.Response, "%s's final read returns %s.", other.Node, show(other.Out["value"])))
		}
	}
	return facts
}

// arrival returns the step in which an operation's request, which was delivered, reached its node.
func (c *wrongCounter) arrival(op *trace.Op) int { return c.run.Message(op.Request).Landed }

// departure returns the step in which an operation's response was sent, or one after the last if it timed out.
func (c *wrongCounter) departure(op *trace.Op) int {
	if op.Response == 0 {
		return len(c.run.Steps)
	}
	return c.run.Message(op.Response).Sent
}

// arrivedBy returns the additions that a node had received by a step.
func (c *wrongCounter) arrivedBy(node string, step int) []*trace.Op {
	n, _ := slices.BinarySearchFunc(c.addsAt[node], step+1, func(add *trace.Op, step int) int { return c.arrival(add) - step })
	return c.addsAt[node][:n]
}

// lacksExactly reports whether the read would be right with some more acknowledged additions.
func (c *wrongCounter) lacksExactly(adds []*trace.Op) bool { return c.sums.has(c.value + total(adds)) }

// effective returns the additions that were acknowledged and change the counter.
func effective(adds []*trace.Op) []*trace.Op {
	return slices.DeleteFunc(slices.Clone(adds), func(add *trace.Op) bool { return add.Outcome != trace.OK || delta(add) == 0 })
}

func citeAdd(add *trace.Op) trace.Citation {
	return sent(add.Response, "%s acknowledges an addition of %d.", add.Node, delta(add))
}
