package etcd

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/fleet"
)

// A caller lists all instances once and then watches from that revision. A Lookup command always queries a server.
type caller struct {
	engine.Config[Params]
	fleet.Caller
	client
	next     int  // the first revision that it has not seen; 0 if it has no list yet
	watching bool // it believes that its watch is established
	stale    bool // it lost its watch and is using its cached list
}

func (c *caller) Step(in engine.Input, out *engine.Out) {
	if c.Caller.Step(c.ID, in, out) {
		return
	}
	if done, reconnected := c.client.step(&c.Birth, &c.Params, in, out); done {
		if c.watching && c.dialing != 0 {
			out.Note("% loses its watch stream and keeps using its cached list.", c.ID)
			c.watching, c.stale = false, true
		}
		if reconnected {
			c.resume(out)
			for _, lookup := range c.OpenLookups() { // clientv3 retries reads
				c.lookup(lookup, out)
			}
		}
		return
	}
	if r, is := in.Event.(RangeResponse); in.From.Letter() == fleet.Server && in.From != c.server && !(is && r.Lookup != 0) {
		return // from an abandoned connection
	}
	switch e := in.Event.(type) {
	case engine.Start:
		c.connect(&c.Birth, &c.Params, out)
	case fleet.Lookup:
		c.lookup(c.Ask(in.Op, c.Params.CommandTimeout, out), out)
	case RangeResponse:
		c.read(&e, out)
	case WatchCreated:
		c.created(e, out)
	case WatchResponse:
		c.changed(&e, out)
	case Compacted:
		out.Note("% cannot resume its watch, because the revision has been compacted. It lists all instances again.", c.ID)
		out.Chapter("% lists again", c.ID)
		c.next = 0
		c.resume(out)
	case timeout:
		c.connect(&c.Birth, &c.Params, out)
	}
}

func (c *caller) lookup(id int, out *engine.Out) {
	out.Send(c.server, Range{fleet.Path, c.Params.Consistency == serializable, id})
}

// resume restarts the watch where it left off, or lists all instances first if there is no list.
func (c *caller) resume(out *engine.Out) {
	c.watching = false
	c.startRequest(&c.Params, out)
	switch {
	case c.next == 0:
		out.Send(c.server, Range{Prefix: fleet.Path})
	case c.Params.ForgetsRevision:
		out.Send(c.server, Watch{Prefix: fleet.Path})
	default:
		out.Send(c.server, Watch{fleet.Path, c.next})
	}
}

// read handles a RangeResponse, for a lookup or for the initial list.
func (c *caller) read(r *RangeResponse, out *engine.Out) {
	list := make([]engine.NodeID, len(r.Keys))
	for i, kv := range r.Keys {
		list[i] = instanceOf(kv.Key)
	}
	if r.Lookup != 0 {
		c.Found(r.Lookup, list, out)
		return
	}
	if c.next != 0 || !c.inFlight {
		return
	}
	c.next = r.Revision + 1
	c.Learn(c.ID, list, out)
	c.observe(out)
	c.resume(out)
}

func isInstanceKey(key string) bool { return strings.HasPrefix(key, fleet.Path) }

func instanceOf(key string) engine.NodeID {
	id, err := engine.ParseID(strings.TrimPrefix(key, fleet.Path+"/"))
	if err != nil {
		panic(err)
	}
	return id
}

// created handles a watch's confirmation. With the bug forgets-revision, the watch starts after the server's current revision.
func (c *caller) created(w WatchCreated, out *engine.Out) {
	c.giveUp(out)
	c.watching, c.heard = true, 0
	if c.stale {
		out.Note("% resumes its watch on % from revision %.", c.ID, c.server, c.next)
		out.Chapter("A watch resumes")
		c.stale = false
	}
	if c.Params.ForgetsRevision {
		c.next = w.Revision + 1
		c.observe(out)
	}
}

// changed applies a watch's events. TCP would not allow a gap in the responses, so a gap restarts the watch.
func (c *caller) changed(r *WatchResponse, out *engine.Out) {
	if !c.watching || r.No <= c.heard {
		return
	}
	if r.No > c.heard+1 {
		c.resume(out)
		return
	}
	c.heard = r.No
	list := append([]engine.NodeID(nil), c.List()...)
	for _, e := range r.Events {
		if e.Revision < c.next {
			continue
		}
		list = without(list, instanceOf(e.Key))
		if !e.Deleted {
			list = append(list, instanceOf(e.Key))
		}
	}
	c.next = r.Events[len(r.Events)-1].Revision + 1
	c.Learn(c.ID, list, out)
	c.observe(out)
}

func without(list []engine.NodeID, id engine.NodeID) []engine.NodeID {
	rest := list[:0]
	for _, x := range list {
		if x != id {
			rest = append(rest, x)
		}
	}
	return rest
}

func (c *caller) observe(out *engine.Out) { out.Observe(Knows{c.next - 1, c.List()}) }

// View draws the caller with its list.
func (c *caller) View(v *engine.View) {
	c.Caller.View(v, c.Of(fleet.Instance))
	v.Field("server", c.server)
	if c.next > 0 {
		v.Field("revision", c.next-1)
	}
	if !c.watching {
		v.Field("watch", "not established")
	}
}
