package stack

import "quorumlab/protocols/engine"

// A cache holds pages in memory until their TTL expires.
type cache struct {
	engine.Config[Params]
	pages map[string]int // units sold, by item
}

func (c *cache) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		c.pages = map[string]int{}
	case Get:
		if sold, has := c.pages[e.Item]; has {
			out.Remember(cacheHit, e.Item, int64(sold))
			out.Send(in.From, Yes{e.Call, sold})
		} else {
			out.Send(in.From, No{e.Call})
		}
	case Remember:
		c.pages[e.Item] = e.Sold
		out.SetTimer(expire{e.Item}, c.Params.CacheTTL)
	case expire:
		delete(c.pages, e.Item)
	}
}
