package eureka

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/kit/fleet"
)

// A caller fetches the registry periodically and uses its local cache in between.
type caller struct {
	engine.Config[Params]
	fleet.Caller
	client
	stale bool // its last fetch failed
}

func (c *caller) Step(in engine.Input, out *engine.Out) {
	if c.Caller.Step(c.ID, in, out) {
		return
	}
	switch e := in.Event.(type) {
	case engine.Start:
		c.request = c.Began()
		out.SetTimerIn(refresh{}, engine.Between(0, c.Params.RegistryFetch))
		c.ask(&c.Birth, fetchAll, out)
	case refresh:
		out.SetTimer(refresh{}, c.Params.RegistryFetch)
		c.refresh(out)
		out.Stays()
	case fleet.Lookup:
		c.Tell(in.Op, c.List(), out)
		out.Stays()
	case Applications:
		if c.fetched(e.Request, out) {
			c.Learn(c.ID, e.Instances, out)
		}
	case Delta:
		if c.fetched(e.Request, out) {
			c.apply(e, out)
		}
	case Status:
		if c.inFlight && e.Request == c.request {
			c.fail(out)
		}
	case timeout:
		c.fail(out)
	}
}

// refresh fetches a delta, or the full registry if the cache is empty.
func (c *caller) refresh(out *engine.Out) {
	if len(c.List()) == 0 {
		c.ask(&c.Birth, fetchAll, out)
	} else {
		c.ask(&c.Birth, fetchNew, out)
	}
}

func (c *caller) fetched(request int, out *engine.Out) bool {
	if !c.answered(request, out) {
		out.Aside("% ignores a late response.", c.ID)
		out.Stays()
		return false
	}
	if c.stale {
		out.Note("% can fetch the registry again, from %.", c.ID, c.server)
		c.stale = false
	}
	return true
}

// apply applies a delta. If the resulting instance count differs from the server's, the caller fetches the full registry.
func (c *caller) apply(d Delta, out *engine.Out) {
	list := slices.Clone(c.List())
	for _, change := range d.Changes {
		list = slices.DeleteFunc(list, func(id engine.NodeID) bool { return id == change.Instance })
		if !change.Gone {
			list = append(list, change.Instance)
		}
	}
	c.Learn(c.ID, list, out)
	if len(list) != d.Count {
		out.Note("% has % after the delta, but the server reports %. It fetches the full registry.", c.ID, say.Count(len(list), "instance", "instances"), d.Count)
		c.ask(&c.Birth, fetchAll, out)
	}
}

func (c *caller) fail(out *engine.Out) {
	if !c.failed(&c.Birth, out) && !c.stale {
		out.Note("% cannot fetch the registry from any server. It keeps using its cached list.", c.ID)
		c.stale = true
	}
}

// View draws the caller with its list.
func (c *caller) View(v *engine.View) {
	c.Caller.View(v, c.Of(fleet.Instance))
	c.client.view(v)
	v.Field("stale", c.stale)
}
