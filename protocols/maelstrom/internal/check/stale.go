package check

import (
	"slices"

	"quorumlab/protocols/internal/trace"
)

// onlyStale finds stale reads of a service that account for the whole error of the final read.
func (c *wrongCounter) onlyStale() explanation {
	var missed int64
	for _, key := range c.keys {
		if read := staleRead(c.run, key, c.read); read != nil {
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
		read := staleRead(c.run, key, c.read)
		if read == nil {
			continue
		}
		write, older := read.current, "gets the older value "+shorten(read.value)
		if read.value == absent {
			older = "is told that it does not exist"
		}
		return explanation{staleHint(key), []trace.Citation{
			landed(write.request.ID, "%s sets %s to %s.", write.node(), key, shorten(write.value)),
			sent(read.response.ID, "%s then reads that key and %s: a stale read.", read.node(), older),
		}}
	}
	return explanation{}
}

func staleHint(key *serviceKey) string {
	if key.service == trace.LWWKV {
		return "lww-kv has replicas that never merge, so a read can miss any write. Use seq-kv or lin-kv."
	}
	return "seq-kv can return an old value to a node that has not written since. " +
		"Write a new value to any key before reading, or confirm the value with a cas."
}

// staleRead returns a stale read of a key that a node made for a client's successful read, or as its last before that.
// Otherwise it returns nil.
func staleRead(run *trace.Run, key *serviceKey, op *trace.Op) *serviceCall {
	arrival, departure := run.Message(op.Request).Landed, run.Message(op.Response).Sent
	seen := false
	for _, read := range slices.Backward(key.reads) {
		received := deliveredBy(read.response, departure)
		if read.node() != op.Node || !received {
			continue
		}
		if seen && read.request.Sent < arrival {
			break
		}
		if read.current != nil && differ(read.value, read.held()) {
			return read
		}
		seen = true
	}
	return nil
}
