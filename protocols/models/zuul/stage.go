package zuul

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/serving"
)

const (
	maxPoolMeters = 4   // with more origins, the connection pools are a table
	askLookback   = 200 // how many operations are searched for a client's latest request
)

// stage draws each gateway as a frame around its filter chain, between the clients and the origins.
func stage(s *engine.Scene) {
	var clients []*engine.Card
	for _, v := range engine.Each[*visitors](&s.Global) {
		clients = append(clients, v.draw(s))
	}
	for _, o := range engine.Each[*origin](&s.Global) {
		o.draw(s).In(s.Group("Origins"))
	}
	for _, g := range engine.Each[*gateway](&s.Global) {
		g.draw(s, clients)
	}
	serving.OutcomeLegend(s, "shed or failed")
}

func (v *visitors) draw(s *engine.Scene) *engine.Card {
	c := s.Card(v.ID, "Clients", engine.UsersIcon, 0)
	c.Activity("", "idle")
	for op := range s.Recent(askLookback) {
		if ask, ok := op.In.(Ask); ok && op.Client == v.ID {
			c.Activity("", "% priority %", ask.Path, ask.Priority)
			break
		}
	}
	serving.Outcomes(s, c, v.ID, v.InFlight(), 0)
	return c
}

func (o *origin) load() serving.Load {
	return serving.Load{Busy: o.station.Busy(), Workers: o.Params.Workers, Queued: len(o.station.Queue()), Limit: o.Params.Queue}
}

func (o *origin) draw(s *engine.Scene) *engine.Card {
	load := o.load()
	c := load.Show(s.Card(o.ID, "Origin", engine.ServerIcon, 2))
	serving.Healthy(c, s.Member(o.ID))
	serving.Usage(c, "workers", load.Busy, load.Workers)
	return c
}

// paths lists the routes that lead to an origin.
func (p *Params) paths(origin engine.NodeID) string {
	var paths []string
	for _, r := range p.Routes {
		if r.Origin == origin {
			paths = append(paths, engine.Plain(r.Path))
		}
	}
	return strings.Join(paths, " ")
}

func (g *gateway) draw(s *engine.Scene, clients []*engine.Card) {
	frame := s.Card(g.ID, "Gateway", engine.ProxyIcon, 1)
	inbound := frame.Part("inbound", "Inbound filters", engine.BreakerIcon, 0)
	g.drawShedding(inbound)
	proxy := frame.Part("endpoint", "Endpoint filter", engine.ProxyIcon, 1)
	g.drawPools(s, proxy)
	outbound := frame.Part("outbound", "Outbound filters", engine.EyeIcon, 1)
	outbound.Fact("responses", "%", g.answered)
	if g.Params.FilterTakes > 0 { // a single request can be followed through the chain
		inbound.Status("", "")
		proxy.Status("", "")
		outbound.Status("", "")
		if r := g.requests[g.trace.Request]; r != nil && r.Filter < filters {
			at := [filters]*engine.Card{inbound, inbound, inbound, proxy, outbound}[r.Filter]
			at.Activity(engine.Double, "%", [filters]string{"prioritizing", "admitting", "routing", "proxying", "recording"}[r.Filter])
		}
	}
	for _, c := range clients {
		s.Link(c.End, inbound.End, engine.BulkLink, "")
	}
	s.Link(inbound.End, proxy.End, engine.BulkLink, "")
	s.Link(proxy.End, outbound.End, engine.DataLink, "")
	if s.Thumbnail == nil && len(clients) > 0 {
		s.Thumbnail = []engine.End{inbound.End, clients[len(clients)-1].End}
	}
}

func (g *gateway) drawShedding(c *engine.Card) {
	p := &g.Params
	load := c.Meter("in flight", g.inFlight, p.Capacity)
	load.Limit, load.Label = int(int64(p.Capacity)*int64(p.ShedFrom)/1_000_000), "sheds from "+p.ShedFrom.String()
	c.Facts().Chars = len("priority ≤ 99")
	switch lowest := priorityThreshold(p.pressure(g.inFlight)); lowest {
	case 100:
		c.Fact("admits", "everything")
	case 0:
		c.Fact("admits", "nothing").Mark, load.Mark = engine.Undone, engine.Undone
	default:
		c.Fact("admits", "priority ≤ %", lowest).Mark, load.Mark = engine.Doubtful, engine.Doubtful
	}
	serving.Failures(c, "shed (429)", g.refused)
}

// drawPools shows the use of each origin's connection pool, and links the card to the origins.
func (g *gateway) drawPools(s *engine.Scene, c *engine.Card) {
	var table *engine.Widget
	if origins := len(s.OfRole("origin")); origins > maxPoolMeters {
		table = c.Table(origins, engine.Column{Name: "pool", Chars: 4}, engine.Column{Name: "in use", Chars: 6})
	}
	for id, o := range engine.Each[*origin](&s.Global) {
		var pool connections
		if i := slices.Index(g.origins, id); i >= 0 {
			pool = g.connections[i]
		}
		used := pool.Busy + pool.Opening
		if table != nil {
			table.Row(id.String(), engine.Sprint("%", used))
		} else {
			serving.Usage(c, engine.Sprint("% connections", id), used, g.Params.MaxConnections)
		}
		switch link := s.Link(c.End, engine.At(id), engine.DataLink, g.Params.paths(id)); {
		case pool.Tripped:
			link.State = engine.BlockedLink
		case pool.Failures > 0 || used >= g.Params.MaxConnections || used > 0 && serving.Unresponsive(s, id) || s.Member(id).Slow && o.load().Overloaded():
			link.State = engine.FailingLink
		case link.Label == "":
			link.State = engine.IdleLink
		}
	}
}
