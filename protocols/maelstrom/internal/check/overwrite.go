package check

import (
	"fmt"
	"slices"

	"quorumlab/protocols/internal/trace"
)

// The methods in this file find updates of a counter that were lost in a service.

// overwritten finds the first write that replaced a value which its sender had not seen. It prefers writes that
// certainly took effect.
func (c *wrongCounter) overwritten() explanation {
	certain := func(write *serviceCall) bool { return !write.maybeIgnored && !write.current.maybeIgnored }
	if why := c.firstOverwrite(certain); why.hint != "" {
		return why
	}
	return c.firstOverwrite(func(*serviceCall) bool { return true })
}

func (c *wrongCounter) firstOverwrite(considered func(write *serviceCall) bool) explanation {
	var found explanation
	earliest := len(c.run.Steps)
	for _, key := range c.keys {
		if len(key.reads) == 0 {
			continue // nodes write to keys that they never read, to make seq-kv catch up
		}
		for _, write := range key.writes {
			if write.request.Landed > earliest {
				break
			}
			if write.request.Type != "write" || write.current == nil || !considered(write) {
				continue
			}
			if why := c.overwrites(key, write); why.hint != "" {
				found, earliest = why, write.request.Landed
			}
		}
	}
	return found
}

// overwrites explains a write if it loses the update before it.
func (c *wrongCounter) overwrites(key *serviceKey, write *serviceCall) explanation {
	victim := write.current
	if !differ(victim.held(), victim.value) {
		return explanation{}
	}
	node, lost, value := write.node(), shorten(victim.value), shorten(write.value)
	e := explanation{citations: []trace.Citation{landed(victim.request.ID, "%s writes %s to %s.", victim.node(), lost, key)}}
	if basis := c.basis(key, write); basis != nil {
		if !differ(basis.value, victim.value) {
			return explanation{}
		}
		e.hint = "Two read-then-write updates of one key overlapped, and the second erased the first. " +
			"Use cas, and retry when it fails."
		if basis.request.Landed > victim.request.Landed {
			e.hint = fmt.Sprintf("%s returned a stale value, and the write based on it erased an update. "+
				"Use cas, and retry when it fails.", key.service)
		}
		reads := sent(basis.response.ID, "%s reads %s from %s.", node, shorten(basis.value), key)
		if basis.value == absent {
			reads.Text = fmt.Sprintf("%s reads %s, and is told that it does not exist.", node, key)
		}
		e.citations = append(e.citations, reads,
			landed(write.request.ID, "%s writes %s, based on its read. This overwrites the %s, which that read did not see.",
				node, value, lost))
		return e
	}
	kill := findFault(c.run, "crash", node, victim.request.Sent, write.request.Sent)
	remembers := victim.node() == node && kill == never
	hasRead := slices.ContainsFunc(recentReads(key, write), func(read *serviceCall) bool { return read.value == victim.value })
	if remembers || hasRead {
		return explanation{}
	}
	e.hint = fmt.Sprintf("%s overwrote a value that it had not read. "+
		"Update a shared key with cas, or give each node its own key.", node)
	if kill != never {
		e.hint = fmt.Sprintf("After its restart, %s overwrote the stored value without having read it. "+
			"Recover the count before writing.", node)
		e.citations = append(e.citations, citeRestart(c.run, node, kill))
	}
	e.citations = append(e.citations, landed(write.request.ID, "%s overwrites it with %s, without having read the %s.",
		node, value, lost))
	return e
}

// differ reports whether two values of a key stand for different counts.
func differ(a, b string) bool {
	change, counts := increase(a, b)
	return a != b && (!counts || change != 0)
}

// recentMax bounds the searches for the reads and additions behind a write.
const recentMax = 64

// recentReads returns the last reads of a key that the sender of a write had the results of, the latest first.
func recentReads(key *serviceKey, write *serviceCall) (reads []*serviceCall) {
	n, _ := slices.BinarySearchFunc(key.reads, write.request.Sent, func(read *serviceCall, step int) int {
		return read.response.Sent - step
	})
	for _, read := range slices.Backward(key.reads[max(0, n-recentMax):n]) {
		if read.node() == write.node() && deliveredBy(read.response, write.request.Sent) {
			reads = append(reads, read)
		}
	}
	return reads
}

// basis returns the read from which a write's value was computed, or nil. That is the read that caused the write, or
// else the latest one that the write exceeds by the delta of an addition in progress.
func (c *wrongCounter) basis(key *serviceKey, write *serviceCall) *serviceCall {
	reads := recentReads(key, write)
	if i := slices.IndexFunc(reads, func(read *serviceCall) bool { return read.response.ID == write.request.Cause }); i >= 0 {
		return reads[i]
	}
	adds := c.arrivedBy(write.node(), write.request.Sent)
	for _, read := range reads {
		change, counts := increase(read.value, write.value)
		if counts && slices.ContainsFunc(adds[max(0, len(adds)-recentMax):], func(add *trace.Op) bool {
			during := c.arrival(add) <= read.request.Sent && write.request.Sent <= c.departure(add)
			return during && delta(add) == change
		}) {
			return read
		}
	}
	return nil
}

// reordered finds a key whose last write overwrote one that its node had sent later.
func (c *wrongCounter) reordered() explanation {
	for _, key := range c.keys {
		if len(key.writes) == 0 || len(key.reads) == 0 {
			continue
		}
		older := key.writes[len(key.writes)-1]
		newer := older
		for _, write := range key.writes {
			if write.node() == older.node() && write.request.ID > newer.request.ID {
				newer = write
			}
		}
		if older.request.Type == "write" && differ(older.value, newer.value) {
			return explanation{
				fmt.Sprintf("%s had two writes of one key in flight, and the older arrived last. "+
					"Wait for each write, or use cas.", older.node()),
				[]trace.Citation{
					sent(older.request.ID, "%s sends a write of %s to %s.", older.node(), shorten(older.value), key),
					landed(newer.request.ID, "A later write, of %s, arrives first.", shorten(newer.value)),
					landed(older.request.ID, "The write of %s arrives, and overwrites the newer value.",
						shorten(older.value)),
				},
			}
		}
	}
	return explanation{}
}
