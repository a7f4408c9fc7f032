package zuul

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

const panelFilters = "filters"

func panels() []engine.Panel {
	return []engine.Panel{
		{Name: "served", Label: "success rate", Kind: engine.ChartPanel, Legend: "percentage of requests that succeeded, for each group of clients", Every: engine.Second / 2,
			Curves: &engine.Curves{{Name: "c1", Of: "success c1"}, {Name: "c2", Of: "success c2"}, {Name: "c3", Of: "success c3"}}},
		{Name: panelFilters, Kind: engine.WaterfallPanel, Legend: "one request's path through the filters, in ms"},
	}
}

func statuses() []engine.Status {
	return []engine.Status{
		{Name: "calm", Label: "healthy", Shape: engine.Circle, Means: "admits all requests", AtOnce: true},
		{Name: "shedding", Shape: engine.Octagon, Means: "rejects the least important requests", AtOnce: true},
		{Name: "serving", Shape: engine.Circle, Means: "an origin that can accept more requests", AtOnce: true},
		{Name: "overloaded", Shape: engine.Diamond, Means: "an origin whose queue keeps requests waiting", AtOnce: true},
		{Name: "full", Shape: engine.Octagon, Means: "an origin whose queue is full", AtOnce: true},
		{Name: "calling", Label: "clients", Shape: engine.Pill, Means: "clients that send requests", AtOnce: true},
	}
}

func kinds() []engine.Kind {
	return []engine.Kind{
		{Name: "Request", Intent: engine.Ask, Means: "an HTTP request from a client", Bulk: true},
		{Name: "Response", Intent: engine.Yes, Means: "an HTTP response: 200 or an error", Bulk: true},
		{Name: "Connect", Intent: engine.Ask, Means: "opens a connection to an origin", Bulk: true},
		{Name: "Connected", Intent: engine.Yes, Means: "the connection is established", Bulk: true},
		{Name: "ProxyRequest", Intent: engine.Ask, Means: "a request proxied to an origin", Bulk: true},
		{Name: "ProxyResponse", Intent: engine.Yes, Means: "the origin's response", Bulk: true},
		{Name: "Closed", Intent: engine.Tell, Means: "the connection was reset or refused, or has timed out", Bulk: true},
		{Name: "Register", Intent: engine.Tell, Means: "announces a new origin to a gateway (service discovery)"},
	}
}

// View draws a gateway and its requests in flight.
func (g *gateway) View(v *engine.View) {
	v.Tier(1)
	v.Status("calm")
	pressure := g.Params.pressure(g.inFlight)
	if pressure > 0 {
		v.Status("shedding")
	}
	v.Tally("% of % in flight", g.inFlight, g.Params.Capacity)
	if v.Brief() {
		return
	}
	v.Field("requests", lives.Count(g.lastID))
	v.Field("requests shed", g.refused)
	v.Fieldf("admits", "priorities up to %", priorityThreshold(pressure))
	for i := range g.connections {
		v.Fieldf("connections to "+g.origins[i].String(), "% open, % busy", g.connections[i].Open, g.connections[i].Busy)
	}
	g.trace.view(v)
}

// View draws an origin and its queue.
func (o *origin) View(v *engine.View) {
	v.Tier(2)
	v.Status("serving")
	waiting := len(o.station.Queue())
	if waiting > 0 {
		v.Tally("% queued", waiting)
		if waiting >= o.Params.Queue {
			v.Status("full")
		} else if o.load().Overloaded() {
			v.Status("overloaded")
		}
	}
	v.Field("busy workers", o.station.Busy())
	v.Field("queued requests", waiting)
}
