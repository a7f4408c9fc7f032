package check

import (
	"slices"

	"quorumlab/protocols/maelstrom/internal/trace"
)

// onlyStale finds stale reads of a service that account for the whole error of the final read.
func (c *wrongCounter) onlyStale() explanation {
	var missed int64
	for _, key := range c.keys {
		if read := c.staleRead(key); read != nil {
			change, _ := increase(read.value, read.held())
			missed += change
		}
	}
	if !c.sums.has(c.value + missed) {
		return explanation{}
	}
	return c.stale()
}

// stale finds a stale read of a service behind the final read.
func (c *wrongCounter) stale() explanation {
	for _, key := range c.keys {
		read := c.staleRead(key)
		if read == nil {
			continue
		}
		hint := "seq-kv can return an old value to a node that has not written since. " +
			"Write a new value to any key before reading, or confirm the value with a cas."
		if key.service == trace.LWWKV {
			hint = "lww-kv has replicas that never merge, so a read can miss any write. Keep the counter in seq-kv or lin-kv."
		}
		write := read.current
		return explanation{hint, []trace.Citation{
			landed(write.request.ID, "%s sets %s to %s.", write.node(), key, shorten(write.value)),
			sent(read.response.ID, "%s later, %s reads that key and gets %s: a stale read.",
				showTime(sentAt(c.run, read.response)-sentAt(c.run, write.response)), read.node(), shorten(read.value)),
		}}
	}
	return explanation{}
}

// staleRead returns a stale read of a key that the node made for its final read, or as its last before that. Otherwise it returns nil.
func (c *wrongCounter) staleRead(key *serviceKey) *serviceCall {
	seen := false
	for _, read := range slices.Backward(key.reads) {
		received := read.response.Fate == trace.Delivered && read.response.Landed <= c.departure(c.read)
		if read.node() != c.read.Node || !received {
			continue
		}
		if seen && read.request.Sent < c.arrival(c.read) {
			break
		}
		if read.current != nil && differ(read.value, read.held()) {
			return read
		}
		seen = true
	}
	return nil
}
