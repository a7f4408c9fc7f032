package fleet

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/kit/crowd"
	"quorumlab/protocols/kit/lives"
	"quorumlab/protocols/kit/pick"
)

// A Caller keeps a list of instances and calls them round robin. It is embedded in a node's state; the zero value has an empty list.
type Caller struct {
	id      engine.NodeID
	list    []engine.NodeID // sorted
	turn    pick.RoundRobin
	called  int
	calls   map[int]call // in flight
	failed  int          // calls that timed out or were refused
	looked  int
	lookups map[int]engine.OpID // in flight
}

type call struct {
	Op engine.OpID
	To engine.NodeID
}

// Patience is the timeout of a call to an instance.
const Patience = engine.Second

// Step handles the Call command and the responses and timeouts that follow. It returns false if the engine must handle the input.
func (c *Caller) Step(id engine.NodeID, in engine.Input, out *engine.Out) (done bool) {
	c.id = id
	switch e := in.Event.(type) {
	case engine.Start:
		c.called = lives.Begin(e, out)
		c.looked = c.called
		return false
	case Call:
		c.call(in.Op, out)
	case Response:
		if pending, is := c.calls[e.Call]; is {
			delete(c.calls, e.Call)
			out.CancelTimer(patience(e))
			out.Return(pending.Op, Answer{in.From})
		}
		out.Stays()
	case patience:
		pending := c.calls[e.Call]
		delete(c.calls, e.Call)
		c.failed++
		out.NoteOne(crowd.Round(c.failed), "%'s call to % times out. Failed calls so far: %.", id, pending.To, c.failed)
		out.Return(pending.Op, NoAnswer{})
	case engine.Closed:
		if in.From.Letter() != Instance {
			return false
		}
		c.disconnected(in.From, out)
	case lookupTimeout:
		out.Note("%'s lookup times out.", id)
		out.Return(c.lookups[e.Lookup], NoAnswer{})
		delete(c.lookups, e.Lookup)
	default:
		return false
	}
	return true
}

func (c *Caller) call(op engine.OpID, out *engine.Out) {
	if len(c.list) == 0 {
		out.Aside("%'s call fails: its instance list is empty.", c.id)
		out.Return(op, NoInstance{})
		return
	}
	if c.calls == nil {
		c.calls = map[int]call{}
	}
	c.called++
	to := c.list[c.turn.Next(len(c.list))]
	c.calls[c.called] = call{op, to}
	out.Send(to, Request{c.called})
	out.SetTimer(patience{c.called}, Patience)
}

// disconnected fails the calls in flight to an instance whose process has exited.
func (c *Caller) disconnected(instance engine.NodeID, out *engine.Out) {
	for _, id := range sortedKeys(c.calls) {
		if failed := c.calls[id]; failed.To == instance {
			delete(c.calls, id)
			out.CancelTimer(patience{id})
			c.failed++
			out.NoteOne(crowd.Round(c.failed), "%'s call to % fails: connection refused. Failed calls so far: %.", c.id, instance, c.failed)
			out.Return(failed.Op, NoAnswer{})
		}
	}
}

// OpenLookups returns the IDs of the lookups that wait for a server, oldest first.
func (c *Caller) OpenLookups() []int { return sortedKeys(c.lookups) }

func sortedKeys[V any](m map[int]V) (ids []int) {
	for id := range m { // order: sorted below
		ids = append(ids, id)
	}
	order.Sort(len(ids), func(i, j int) bool { return ids[i] < ids[j] }, func(i, j int) { ids[i], ids[j] = ids[j], ids[i] })
	return ids
}

// Began returns the base of this incarnation's ID range, so that the node can number its other requests from it.
func (c *Caller) Began() int { return lives.Began(c.called) }

// List returns the sorted instance list. The result must not be modified.
func (c *Caller) List() []engine.NodeID { return c.list }

// Learn replaces the instance list. The argument may be in any order.
func (c *Caller) Learn(id engine.NodeID, list []engine.NodeID, out *engine.Out) {
	list = slices.Clone(list)
	order.Numbers(list)
	if slices.Equal(list, c.list) {
		return
	}
	for _, old := range c.list {
		if !slices.Contains(list, old) {
			out.Chapter("% delists %", c.id, old)
			break
		}
	}
	if out.Explains() {
		rememberAdded("delisted", list, c.list, out)
		rememberAdded("listed", c.list, list, out)
	}
	c.list = list
	if len(list) == 0 {
		out.Note("%'s instance list is now empty.", id)
	} else {
		out.Note("% updates its instance list: %.", id, names(list))
	}
}

// rememberAdded remembers the instances that are in to but not in from, for the engine's answer.
func rememberAdded(topic string, from, to []engine.NodeID, out *engine.Out) {
	for _, id := range to {
		if !slices.Contains(from, id) {
			out.Remember(topic, id.String(), 0)
		}
	}
}

// Ask starts a lookup that needs a server and returns its ID. The lookup ends with NoAnswer unless Found is called before the timeout.
func (c *Caller) Ask(op engine.OpID, patience engine.Duration, out *engine.Out) (lookup int) {
	if c.lookups == nil {
		c.lookups = map[int]engine.OpID{}
	}
	c.looked++
	c.lookups[c.looked] = op
	out.SetTimer(lookupTimeout{c.looked}, patience)
	return c.looked
}

// Found completes a lookup with the sorted list that a server returned. A late response is ignored.
func (c *Caller) Found(lookup int, list []engine.NodeID, out *engine.Out) {
	if op, is := c.lookups[lookup]; is {
		delete(c.lookups, lookup)
		out.CancelTimer(lookupTimeout{lookup})
		c.Tell(op, list, out)
	}
}

// Tell completes a lookup immediately with the addresses of the given instances.
func (c *Caller) Tell(op engine.OpID, list []engine.NodeID, out *engine.Out) {
	at := make([]string, len(list))
	for i, instance := range list {
		at[i] = Address(instance)
	}
	switch len(list) {
	case 0:
		out.Note("%'s lookup returns no instances.", c.id)
	case 1, 2, 3:
		out.Note("%'s lookup returns %.", c.id, strings.Join(at, ", "))
	default:
		out.Note("%'s lookup returns % instances: %.", c.id, len(list), names(list))
	}
	out.Return(op, Found{at})
}

func (c *Caller) caller() *Caller { return c }

// View draws a caller and its list. instances holds every instance in the cluster.
func (c *Caller) View(v *engine.View, instances []engine.NodeID) {
	v.Tier(0)
	v.Status(Calling)
	v.Tally("% in list", len(c.list))
	v.Field("calls", lives.Count(c.called))
	v.Field("failed calls", c.failed)
	Show(v, Lists, instances, func(id engine.NodeID) (engine.Mark, bool) {
		return engine.Committed, slices.Contains(c.list, id)
	})
}

func names(list []engine.NodeID) string {
	return strings.ReplaceAll(string(engine.AppendIDs(nil, list, ' ')), " ", ", ")
}
