package check

import (
	"fmt"
	"slices"

	"quorumlab/protocols/internal/trace"
)

// diverged compares the read with another node's that differs, and says whether that node's messages got through after
// its last addition. It leaves out nodes that use a service, which need no messages from each other.
func (c *wrongCounter) diverged() explanation {
	other := c.dissenter()
	if other == nil || len(c.keys) > 0 {
		return explanation{}
	}
	facts, since, after := []trace.Citation{c.citeOther(other)}, 0, ""
	if adds := effective(c.addsAt[other.Node]); len(adds) > 0 {
		last := adds[len(adds)-1]
		facts, since, after = append(facts, citeAdd(last)), c.arrival(last), " after its last addition"
	}
	reader := c.read.Node
	hint := fmt.Sprintf("%s and %s disagree", other.Node, reader)
	if c.rightRead(other.Node) != nil {
		hint = fmt.Sprintf("%s is right and %s is not", other.Node, reader)
	}
	arrived, losses := c.lastUpdate(other.Node, since), c.lossesToReader()
	if arrived == nil {
		hint += fmt.Sprintf(", and no message with a count from %s reached %s%s. ", other.Node, reader, after)
		return because(hint+"Check that every addition gets to every node, directly or through others.", facts...)
	}
	hint += fmt.Sprintf(", although a message from %s reached %s%s. ", other.Node, reader, after)
	facts = append(facts, landed(arrived.ID, "%s receives %s from %s: %s.",
		reader, showType(arrived), other.Node, showFields(arrived)))
	if len(losses) > 0 {
		hint += fmt.Sprintf("Check how %s merges it, and that later messages make up for the %d that were lost.",
			reader, len(losses))
		return because(hint, append(facts, citeLoss(c.run, losses[len(losses)-1]))...)
	}
	return because(hint+fmt.Sprintf("No message to %s was lost, so check what they carry and how it merges them.", reader),
		facts...)
}

// dissenter returns another node's final read that differs from the wrong one, or nil. It prefers a right one, and then
// one whose node took an addition.
func (c *wrongCounter) dissenter() *trace.Op {
	for _, reads := range [][]*trace.Op{c.right, c.finals} {
		others := slices.DeleteFunc(slices.Clone(reads), func(read *trace.Op) bool {
			return read.Node == c.read.Node || trace.JSON(read.Out["value"]) == trace.JSON(c.read.Out["value"])
		})
		if len(others) > 0 {
			adder := slices.IndexFunc(others, func(read *trace.Op) bool { return len(effective(c.addsAt[read.Node])) > 0 })
			return others[max(0, adder)]
		}
	}
	return nil
}

// rightRead returns a right final read of a node, or nil.
func (c *wrongCounter) rightRead(node string) *trace.Op {
	if i := slices.IndexFunc(c.right, func(read *trace.Op) bool { return read.Node == node }); i >= 0 {
		return c.right[i]
	}
	return nil
}

func (c *wrongCounter) citeOther(read *trace.Op) trace.Citation {
	if slices.Contains(c.right, read) {
		return sent(read.Response, "%s's final read returns %s, which is right.", read.Node, show(read.Out["value"]))
	}
	return sent(read.Response, "%s's final read returns %s, which is wrong too.", read.Node, show(read.Out["value"]))
}

// lastUpdate returns the last message with numbers that a node sent in a step or later, and that arrived in time for the
// read, or nil.
func (c *wrongCounter) lastUpdate(from string, step int) (last *trace.Message) {
	for m := range internalMessages(c.run, step) {
		if m.From == from && c.reachesRead(m) && hasNumbers(m) {
			last = m
		}
	}
	return last
}

func (c *wrongCounter) lossesToReader() (losses []*trace.Message) {
	for m := range internalMessages(c.run, 0) {
		if m.To == c.read.Node && wasLost(m) {
			losses = append(losses, m)
		}
	}
	return losses
}

// reachesRead reports whether the node of the read had received a message when it responded.
func (c *wrongCounter) reachesRead(m *trace.Message) bool {
	return m.To == c.read.Node && deliveredBy(m, c.departure(c.read))
}

func hasNumbers(m *trace.Message) bool { return mentions(m.Body, func(int64) bool { return true }) }
