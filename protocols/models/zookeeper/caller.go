package zookeeper

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/fleet"
)

// A caller keeps a list of instances and a one-time watch on them.
type caller struct {
	engine.Config[Params]
	fleet.Caller
	handle
	reads    bool // a read of its list is in flight
	told     int  // watch events received
	watching bool // its watch is set and has not fired since the last read
	as       Zxid // the last change that its list includes
}

func (c *caller) Step(in engine.Input, out *engine.Out) {
	if c.Caller.Step(c.ID, in, out) {
		return
	}
	switch c.step(&c.Birth, &c.Params, in, out) {
	case connected:
		c.read(out)
	case disconnected:
		c.watching = false
		return
	}
	switch e := in.Event.(type) {
	case fleet.Lookup:
		c.lookup(in.Op, out)
	case idle:
		if c.connected && c.reads {
			c.read(out)
		}
	case WatchedEvent:
		c.told++
		c.watching = false
		out.NoteOne(c.told == 1, "%'s one-time watch fires. It reads the instances again and sets a new watch.", c.ID)
		c.read(out)
	case reply: // the response to a sync; a ping's has Xid 0
		if e.Xid > 0 {
			out.Send(in.From, getChildren{Xid: e.Xid, Path: instances})
		}
	case children:
		c.found(in.From, e, out)
	}
}

// read requests the instance list and sets a watch.
func (c *caller) read(out *engine.Out) {
	c.reads = true
	out.Send(c.server, getChildren{Path: instances, Watch: !c.Params.WatchLater})
}

// lookup queries the server that the caller is connected to.
func (c *caller) lookup(op engine.OpID, out *engine.Out) {
	no := c.Ask(op, c.Params.session()*2/3, out)
	switch {
	case !c.connected:
		out.Note("% cannot send its lookup: it is not connected to a server that has a quorum.", c.ID)
	case c.Params.Sync:
		out.Send(c.server, sync{no})
	default:
		out.Send(c.server, getChildren{Xid: no, Path: instances})
	}
}

func (c *caller) found(from engine.NodeID, e children, out *engine.Out) {
	var all []engine.NodeID
	for _, name := range e.Names {
		if id, ok := fleet.InstanceAt(name); ok {
			all = append(all, id)
		}
	}
	slices.Sort(all)
	if e.Xid > 0 {
		out.Observe(Read{c.watching, c.as, e.Changed})
		c.Found(e.Xid, all, out)
		return
	}
	c.reads, c.watching, c.as = false, !c.Params.WatchLater, e.Changed
	c.Learn(c.ID, all, out)
	if c.Params.WatchLater {
		out.Send(from, exists{instances, e.Changed})
	}
}

// View draws a caller with its list.
func (c *caller) View(v *engine.View) {
	c.Caller.View(v, c.Of(fleet.Instance))
	c.view(v)
}
