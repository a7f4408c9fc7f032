package voldemort

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/kit/lives"
	"quorumlab/protocols/kit/version"
)

// A client routes requests directly to a key's replicas and increments vector clocks itself. It has one operation in flight at a time.
type client struct {
	engine.Config[Params]
	detector
	ring     placement
	no       int // ID of the latest request
	requests []request

	op      engine.OpID // the operation in flight; 0 if none
	command any         // its Get, Put or Delete
	tries   int
	unsure  bool        // an earlier attempt of the put went to a server that did not respond
	keys    []*keyState // sorted by key

	wentBack int // number of non-monotonic reads
}

// A keyState is a client's record of one key. Puts numbers its writes; the other fields serve only goals and views.
type keyState struct {
	Key      string
	Done     version.Context // its acknowledged puts
	Gone     version.Context // the puts that it deleted, with their causal history
	Vanished []version.Dot   // puts that it had seen before a read found nothing
	Last     Version         // the last version that it read or wrote
	Puts     int             // number of puts issued
}

func (c *client) Step(in engine.Input, out *engine.Out) {
	c.now = in.Now
	switch e := in.Event.(type) {
	case engine.Start:
		c.no = lives.Begin(e, out)
		c.servers = c.Of('n')
		c.ring = place(c.servers, c.Params.Partitions)
	case Get, Put, Delete:
		c.op, c.command, c.tries, c.unsure = in.Op, e, 0, false
		if put, is := e.(Put); is {
			c.keyState(put.Key).Puts++
		}
		c.try(out)
	case Found:
		c.handleResponse(in.From, e.No, answer{Found: e.Versions}, out)
	case Stored:
		c.handleResponse(in.From, e.No, answer{}, out)
	case Obsolete:
		c.handleResponse(in.From, e.No, answer{Obsolete: true}, out)
	case Deleted:
		c.handleResponse(in.From, e.No, answer{Any: e.Any}, out)
	case timeout:
		c.handleTimeout(e, out)
	case engine.Closed:
		out.NoteOne(!c.isDown(in.From), "% marks % unavailable: the connection was closed or refused.", c.ID, in.From)
		c.handleClosed(in.From, out)
	case recheck:
		c.recheck(out)
	case Verified:
		if c.markUp(in.From) {
			out.Note("% marks % available again: it responded to a probe.", c.ID, in.From)
			out.Chapter("% marks % available", c.ID, in.From)
		}
	}
}

// at returns the index of a key's state, or where to insert it.
func (c *client) at(key string) (at int, has bool) {
	return slices.BinarySearchFunc(c.keys, key, func(k *keyState, key string) int { return strings.Compare(k.Key, key) })
}

func (c *client) keyState(key string) *keyState {
	at, has := c.at(key)
	if !has {
		c.keys = order.Insert(c.keys, at, &keyState{Key: key, Puts: lives.Began(c.no)})
	}
	return c.keys[at]
}

func (c *client) key() string {
	switch e := c.command.(type) {
	case Get:
		return e.Key
	case Put:
		return e.Key
	case Delete:
		return e.Key
	}
	return ""
}

// try starts an attempt. Every operation starts with a read, which gives a put the vector clock to increment.
func (c *client) try(out *engine.Out) {
	c.tries++
	c.begin(request{Does: reads, Key: c.key()}, out)
}

// read continues the operation with the result of its initial read.
func (c *client) read(found []Version, out *engine.Out) {
	if len(found) > 1 && c.Params.Resolver == byTime {
		was := found
		found = resolve(found)
		if out.Explains() {
			out.Note("% resolves the concurrent versions % by timestamp and picks the latest, %.", c.ID, listed(values(was)), found[0].Value)
		}
	}
	k := c.keyState(c.key())
	var seen Version // the merge of all versions found
	for i := range found {
		seen.Clock = seen.Clock.Merge(found[i].Clock)
		seen.Saw = seen.Saw.Merge(found[i].Saw).With(found[i].Write)
		seen.Write = found[i].Write
	}
	switch e := c.command.(type) {
	case Get:
		switch last := k.Last; {
		case len(found) == 0 && last.Clock != nil:
			k.Vanished = append(k.Vanished, last.Write)
		case len(found) > 0 && last.Clock.Covers(seen.Clock) && !last.Clock.Equal(seen.Clock):
			c.wentBack++
			out.Note("% has read an older version than it saw before: a non-monotonic read.", c.ID)
		}
		k.Last = seen
		c.end(Versioned{values(found)}, out)
	case Put:
		v := Version{Value: e.Value, Clock: seen.Clock, Write: version.Dot{Node: c.ID, N: k.Puts}, Saw: seen.Saw}
		if c.Params.Resolver == byTime {
			v.At = c.now
		}
		c.begin(request{Does: puts, Key: e.Key, What: Slop{Version: v}}, out)
	case Delete:
		if len(found) == 0 {
			c.end(Missing{}, out)
			return
		}
		k.Gone = k.Gone.Merge(seen.Saw)
		out.Observe(Deletes(e))
		c.begin(request{Does: deletes, Key: e.Key, What: Slop{Delete: true, Version: Version{Clock: seen.Clock}}}, out)
	}
}

// wrote completes a successful put or delete.
func (c *client) wrote(r *request, got int, out *engine.Out) {
	k := c.keyState(r.Key)
	if r.Does == deletes {
		out.NoteOne(few(r.No), "%'s delete of % completes on % of %.", c.ID, r.Key, got, replicaCount(len(r.Slots)))
		k.Last = Version{}
		for i := range r.Slots {
			if r.Slots[i].Answer.Any {
				c.end(Done{}, out)
				return
			}
		}
		if r.count(replied) < len(r.Slots) { // the others may have the key, and still get the delete or its slop
			c.end(InsufficientOperationalNodes{len(r.Slots), r.count(replied)}, out)
			return
		}
		c.end(Missing{}, out)
		return
	}
	v := r.What.Version
	out.NoteOne(few(r.No), "%'s put of % succeeds on % of %.", c.ID, v.Value, got, replicaCount(len(r.Slots)))
	k.Last, k.Done = v, k.Done.With(v.Write)
	out.Observe(Acked{r.Key, v.Write, v.Value, c.required(r)})
	c.end(Done{}, out)
}

func replicaCount(n int) string { return say.Count(n, "replica", "replicas") }

// handleObsolete retries a put that the master rejected as obsolete, up to maxAttempts in total.
func (c *client) handleObsolete(master engine.NodeID, out *engine.Out) {
	if c.tries == maxAttempts {
		out.Note("% gives up after % attempts: % has rejected its put as obsolete again.", c.ID, maxAttempts, master)
		if c.unsure {
			c.end(InsufficientOperationalNodes{Required: 1}, out)
			return
		}
		c.end(ObsoleteVersion{}, out)
		return
	}
	out.Remember(obsoleteTopic, master.String(), int64(c.op))
	out.Note("% gets ObsoleteVersionException because another write came first. It rereads the key and retries.", c.ID)
	c.try(out)
}

func (c *client) end(result any, out *engine.Out) {
	out.Return(c.op, result)
	c.op, c.command = 0, nil
}

// TCPOptions implements engine.Dialer. A request that times out takes its pooled connection with it.
func (c *client) TCPOptions(engine.NodeID) engine.TCPOptions {
	return engine.TCPOptions{Pooled: true, GiveUpAfter: max(c.Params.ConnectionTimeout, c.Params.RoutingTimeout)}
}
