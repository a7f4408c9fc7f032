package memcached

import (
	"strconv"

	"quorumlab/protocols/engine"
)

// leasePause is how long a fetch waits for a lease holder before it looks again.
const leasePause = 20 * engine.Millisecond

// defaultKey is the key of a fetch that names none.
const defaultKey = "key"

// fetchedValue is what a fetch recomputes after a miss.
func fetchedValue(op engine.OpID) string { return "v" + strconv.Itoa(int(op)) }

// A fetch is a cache-aside read in progress.
type fetch struct {
	Key   string
	TTL   engine.Duration
	Lease int
	Value string // once it is recomputed

	Recomputing bool
	Bypass      bool // the server did not answer, so the value is not stored
}

type (
	leaseRetry struct{ Op engine.OpID }
	recomputed struct{ Op engine.OpID }
)

func (c *client) startFetch(op engine.OpID, f Fetch, out *engine.Out) {
	if f.Key == "" {
		f.Key = defaultKey
	}
	if f.Keys > 0 {
		f.Key += strconv.Itoa(1 + out.Choose(f.Keys))
	}
	c.fetches[op] = &fetch{Key: f.Key, TTL: f.TTL}
	c.lookUp(op, out)
}

func (c *client) lookUp(op engine.OpID, out *engine.Out) {
	var command any = Get{c.fetches[op].Key}
	if c.Params.Leases {
		command = LeaseGet{c.fetches[op].Key}
	}
	c.send(op, requestFor(command, &c.Params), out)
}

func (c *client) continueFetch(op engine.OpID, result any, out *engine.Out) {
	f := c.fetches[op]
	reply, _ := result.(Reply)
	refused, _ := result.(Refused)
	switch {
	case f.Value != "":
		c.endFetch(op, Reply{Status: Hit, Value: f.Value}, out)
	case reply.Status == Hit || refused.Status == ClientError:
		c.endFetch(op, result, out)
	case refused.Status == Wait:
		out.Remember(waited, f.Key, int64(op))
		out.SetTimer(leaseRetry{op}, leasePause)
	default:
		f.Lease, f.Bypass, f.Recomputing = reply.Token, reply.Status == "", true
		c.recomputes++
		if out.Explains() {
			c.narrateMiss(f.Key, out)
			if out.Remember(queried, f.Key, int64(op)); f.Bypass {
				out.Remember(bypassed, f.Key, int64(c.serverFor(f.Key).Index()))
			}
		}
		out.Work(recomputed{op}, c.Params.Recompute)
	}
}

// fill stores a value that has been recomputed.
func (c *client) fill(op engine.OpID, out *engine.Out) {
	f := c.fetches[op]
	f.Recomputing, f.Value = false, fetchedValue(op)
	if out.Explains() {
		c.narrateFill(f.Key, out)
	}
	switch {
	case f.Bypass:
		c.continueFetch(op, nil, out)
	case f.Lease != 0:
		c.send(op, requestFor(LeaseSet{Key: f.Key, Value: f.Value, Token: f.Lease, TTL: f.TTL}, &c.Params), out)
	default:
		c.send(op, requestFor(Set{Key: f.Key, Value: f.Value, TTL: f.TTL}, &c.Params), out)
	}
}

func (c *client) endFetch(op engine.OpID, result any, out *engine.Out) {
	delete(c.fetches, op)
	out.Return(op, result)
}

// recomputing counts the recomputations in progress for a key, or for all keys if it is "".
func (c *client) recomputing(key string) (n int) {
	for _, f := range c.fetches { // order: a count
		if f.Recomputing && (key == "" || key == f.Key) {
			n++
		}
	}
	return n
}
