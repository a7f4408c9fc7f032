package check

import (
	"fmt"
	"slices"

	"quorumlab/protocols/internal/trace"
)

// A casAttempt is a cas that tries to change a count.
type casAttempt struct {
	*serviceCall
	key    *serviceKey
	change int64
}

func (a casAttempt) succeeded() bool { return a.response.Type != "error" }

// casMiscounted finds a node whose successful cas requests do not add up to its additions, and an addition that shows why.
func (c *wrongCounter) casMiscounted() explanation {
	for _, node := range c.run.Nodes {
		attempts := c.casAttempts(node)
		var applied int64
		for _, a := range attempts {
			if a.succeeded() {
				applied += a.change
			}
		}
		if len(attempts) == 0 || possibleSums(c.addsAt[node]).has(applied) {
			continue
		}
		for i, add := range c.addsAt[node] {
			if add.Outcome != trace.OK || delta(add) == 0 {
				continue
			}
			if why := c.casOfAdd(i, add, attempts); why.hint != "" {
				return why
			}
		}
	}
	return explanation{}
}

// casAttempts returns a node's attempts, in order of sending.
func (c *wrongCounter) casAttempts(node string) (attempts []casAttempt) {
	for _, key := range c.keys {
		for _, call := range slices.Concat(key.writes, key.rejected) {
			if call.node() != node || call.request.Type != "cas" {
				continue
			}
			from := call.from
			if call.current == nil && call.response.Type != "error" {
				from = absent // it created the key
			}
			if change, counts := increase(from, call.value); counts {
				attempts = append(attempts, casAttempt{call, key, change})
			}
		}
	}
	slices.SortFunc(attempts, func(a, b casAttempt) int { return a.request.ID - b.request.ID })
	return attempts
}

// casOfAdd explains an addition, at an index of its node's, if its cas never succeeded or succeeded twice.
func (c *wrongCounter) casOfAdd(index int, add *trace.Op, attempts []casAttempt) explanation {
	var applied, rejected []casAttempt
	for _, a := range c.attemptsFor(index, add, attempts) {
		if a.succeeded() {
			applied = append(applied, a)
		} else {
			rejected = append(rejected, a)
		}
	}
	switch {
	case len(applied) == 0 && len(rejected) > 0:
		last := rejected[len(rejected)-1]
		fails := sent(last.response.ID, "The cas fails, because %s holds %s.", last.key, shorten(last.held()))
		if last.held() == last.from {
			fails.Text = fmt.Sprintf("The cas fails, because %s compares with a stale value.", last.key.service)
		}
		return explanation{
			fmt.Sprintf("%s acknowledged an addition although its cas failed. "+
				"After a failed cas, read again and retry until one succeeds.", add.Node),
			[]trace.Citation{
				sent(last.request.ID, "%s tries to add %d with a cas from %s to %s.",
					add.Node, delta(add), last.from, last.value),
				fails,
				sent(add.Response, "%s acknowledges the addition of %d, which no successful cas applies.",
					add.Node, delta(add)),
			},
		}
	case len(applied) > 1 && !c.overlapsTwin(index, add):
		a, b := applied[0], applied[1]
		return explanation{
			fmt.Sprintf("%s applied one addition twice. Retry a cas only when it has definitely failed.", add.Node),
			[]trace.Citation{
				landed(add.Request, "%s receives one addition of %d.", add.Node, delta(add)),
				landed(a.request.ID, "Its cas changes %s from %s to %s.", a.key, a.from, a.value),
				landed(b.request.ID, "A second cas adds %d again, from %s to %s.", delta(add), b.from, b.value),
			},
		}
	}
	return explanation{}
}

// attemptsFor returns the attempts that can belong to an addition. They have its delta, and are sent after its arrival.
// A node can acknowledge first, so they can follow the response, until the next addition of the same delta arrives.
func (c *wrongCounter) attemptsFor(index int, add *trace.Op, attempts []casAttempt) (own []casAttempt) {
	end := len(c.run.Steps)
	later := c.addsAt[add.Node][index+1:]
	if i := slices.IndexFunc(later, func(next *trace.Op) bool { return delta(next) == delta(add) }); i >= 0 {
		end = max(c.departure(add), c.arrival(later[i])-1)
	}
	first, _ := slices.BinarySearchFunc(attempts, c.arrival(add), func(a casAttempt, step int) int {
		return a.request.Sent - step
	})
	for _, a := range attempts[first:] {
		if a.request.Sent > end {
			break
		}
		if a.change == delta(add) {
			own = append(own, a)
		}
	}
	return own
}

// overlapsTwin reports whether a node handled another addition of the same delta at the same time.
func (c *wrongCounter) overlapsTwin(index int, add *trace.Op) bool {
	adds := c.addsAt[add.Node]
	return slices.ContainsFunc(adds[max(0, index-recentMax):min(len(adds), index+recentMax)], func(other *trace.Op) bool {
		overlaps := c.arrival(other) <= c.departure(add) && c.arrival(add) <= c.departure(other)
		return other != add && overlaps && delta(other) == delta(add)
	})
}
