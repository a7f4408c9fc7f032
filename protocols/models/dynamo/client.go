package dynamo

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/kit/hashring"
	"quorumlab/protocols/kit/lives"
	"quorumlab/protocols/kit/version"
)

// A client has one operation in flight at a time. On a timeout it resends the request, with the same ID, to another node.
type client struct {
	coordinator // coordinates the client's own reads, with coordinator=client

	count   int         // ID of the latest request
	op      engine.OpID // the operation in flight; 0 if none
	command any         // its Get or Put
	to      engine.NodeID
	tries   int
	keys    []*keyState // sorted by key
	probes  bool        // the handoff timer is set
}

// A keyState is what a client last read of a key, updated by its own writes.
type keyState struct {
	Key    string
	Past   Past          // the context of its next put
	Writes []version.Dot // the puts that created those versions
	Puts   int           // number of puts issued
}

type (
	retry struct{}
	poll  struct{}
)

const (
	retryAfter = engine.Second
	triesMax   = 5
	pollEvery  = 10 * engine.Second // §6.4
)

func (c *client) Step(in engine.Input, out *engine.Out) {
	c.markUp(in.From)
	switch e := in.Event.(type) {
	case engine.Start:
		c.start(e, out)
	case Get:
		c.startOp(in.Op, e, e.At, out)
	case Put:
		c.startOp(in.Op, e, e.At, out)
	case retry:
		c.retryOp(out)
	case PutOk:
		if c.awaits(e.Req) {
			c.wrote(e.Version)
			c.end(Done{}, out)
		}
	case GetOk:
		if c.awaits(e.Req) {
			c.read(e.Objects, out)
		}
	case UnavailableMsg:
		if !c.awaits(e.Req) {
			return
		}
		if e.Begun || c.isPut() && c.tries > 1 {
			c.end(TimedOut{}, out)
		} else {
			c.end(Unavailable{}, out)
		}
	case Versions:
		if c.recordResponse(in.From, e.Req, e.Found) {
			c.checkQuorum(e.Req, out)
		}
	case slow:
		c.handleTimeout(Request(e), out)
	case handoff:
		c.probe(out)
	case poll:
		c.poll(out)
	case Gossip:
		if members := mergeMembers(c.members, e.Members); !slices.Equal(members, c.members) {
			c.members, c.ring = members, place(members, &c.Params)
		}
	}
}

func (c *client) start(e engine.Start, out *engine.Out) {
	c.count = lives.Begin(e, out)
	c.members = founders(&c.Birth)
	c.ring = place(c.members, &c.Params)
	switch {
	case c.Params.Coordinator != byClient:
	case c.Joining || e.Restart: // it doesn't know the ring yet
		c.poll(out)
	default:
		out.SetTimer(poll{}, pollEvery)
	}
}

// poll fetches the ring membership from a random node.
func (c *client) poll(out *engine.Out) {
	nodes := c.Of('n')
	out.Send(nodes[out.Choose(len(nodes))], Gossip{})
	out.SetTimer(poll{}, pollEvery)
}

// probe checks whether the nodes that failed to respond to a read have recovered, as a node does (§4.8.3).
func (c *client) probe(out *engine.Out) {
	c.probes = false
	out.Broadcast(c.down, Gossip{})
	c.scheduleProbe(out)
}

func (c *client) scheduleProbe(out *engine.Out) {
	if len(c.down) > 0 && !c.probes {
		c.probes = true
		out.SetTimer(handoff{}, c.Params.Handoff)
	}
}

func (c *client) awaits(r Request) bool { return c.op != 0 && r.N == c.count }

func (c *client) isPut() bool {
	_, is := c.command.(Put)
	return is
}

// keyState returns the client's state for a key, creating it if necessary.
func (c *client) keyState(key string) *keyState {
	i, has := slices.BinarySearchFunc(c.keys, key, func(k *keyState, key string) int { return strings.Compare(k.Key, key) })
	if !has {
		c.keys = order.Insert(c.keys, i, &keyState{Key: key, Puts: lives.Began(c.count)})
	}
	return c.keys[i]
}

func (c *client) startOp(op engine.OpID, what any, at engine.NodeID, out *engine.Out) {
	if at != 0 && at.Letter() != 'n' {
		out.Return(op, NoNode{})
		return
	}
	c.count++
	c.op, c.command, c.to, c.tries = op, what, 0, 0
	c.ask(out)
}

// ask sends the current command to a coordinator, or directly to the replicas for a client-coordinated read.
func (c *client) ask(out *engine.Out) {
	c.tries++
	req := Request{c.ID, c.count}
	switch e := c.command.(type) {
	case Put:
		k := c.keyState(e.Key)
		if c.tries == 1 {
			k.Puts++
		}
		write := version.Dot{Node: c.ID, N: k.Puts}
		c.to = c.next(e.At, e.Key, out)
		out.Observe(Asked{e.Key, write, k.Writes})
		out.Send(c.to, PutMsg{Req: req, Key: e.Key, Value: e.Value, Write: write, Past: k.Past})
	case Get:
		if c.Params.Coordinator == byClient {
			c.coordinate(req, e.Key, out)
			break
		}
		c.to = c.next(e.At, e.Key, out)
		out.Send(c.to, GetMsg{req, e.Key})
	}
	out.SetTimer(retry{}, retryAfter)
}

// next picks the coordinator: the node named in the command, the first in the preference list, or a random one as a load balancer would. It
// avoids unreachable nodes while others remain.
func (c *client) next(at engine.NodeID, key string, out *engine.Out) engine.NodeID {
	if at != 0 && c.tries == 1 {
		return at
	}
	nodes := slices.DeleteFunc(c.Of('n'), c.isDown)
	if len(nodes) == 0 {
		nodes, c.down = c.Of('n'), nil
	}
	if c.Params.Coordinator == byClient {
		if first := c.ring.prefer(hashring.MD5(key), 1, c.isDown); len(first) > 0 {
			return first[0]
		}
	}
	return nodes[out.Choose(len(nodes))]
}

func (c *client) retryOp(out *engine.Out) {
	if c.tries == triesMax {
		out.Note("% gives up after % attempts without a response.", c.ID, triesMax)
		c.end(TimedOut{}, out)
		return
	}
	out.Note("% gets no response within %, so it retries on another node.", c.ID, retryAfter)
	c.markDown(c.to)
	c.ask(out)
}

// wrote makes the acknowledged version the context of the next put.
func (c *client) wrote(v Version) {
	k := c.keyState(c.command.(Put).Key)
	k.Past = Past{}.including(&v)
	k.Writes = []version.Dot{v.Write}
}

// read makes the versions that were read the context of the next put, and completes the get.
func (c *client) read(found []Version, out *engine.Out) {
	k := c.keyState(c.command.(Get).Key)
	k.Past, k.Writes = Past{}, nil
	var values []string
	for i := range found {
		k.Past = k.Past.including(&found[i])
		k.Writes = append(k.Writes, found[i].Write)
		values = append(values, found[i].Value)
	}
	c.end(Objects{values}, out)
}

func (c *client) end(result any, out *engine.Out) {
	out.CancelTimer(retry{})
	out.Return(c.op, result)
	c.op, c.command = 0, nil
}

// coordinate sends a read directly to the key's replicas.
func (c *client) coordinate(req Request, key string, out *engine.Out) {
	if i := c.find(req); i >= 0 {
		return // the previous attempt is still running
	}
	c.begin(request{Req: req, By: c.ID, Key: key, Slots: c.slots(key)}, out)
	c.scheduleProbe(out)
}

func (c *client) checkQuorum(req Request, out *engine.Out) {
	r := &c.requests[c.find(req)]
	if !r.Told && r.heard() >= c.needs(r) {
		r.Told = true
		if c.awaits(req) {
			r.rememberQuorum(out)
			c.read(r.found(), out)
		}
	}
	if r.heard() == len(r.Slots) {
		c.coordinator.end(req, out)
	}
}

func (c *client) handleTimeout(req Request, out *engine.Out) {
	i := c.find(req)
	if i < 0 {
		return
	}
	_, over := c.replaceUnresponsive(&c.requests[i], out)
	c.scheduleProbe(out)
	if !over {
		return
	}
	if told := c.requests[i].Told; c.Params.Strict && !told && c.awaits(req) {
		c.end(Unavailable{}, out)
	}
	c.coordinator.end(req, out)
}
