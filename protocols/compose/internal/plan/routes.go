package plan

import (
	"slices"

	"quorumlab/protocols/compose/internal/design"
)

// A Reach lists the calls that a visitors' route leads to, also through services and queues.
type Reach struct {
	Calls    []*Step
	Required []*Step // those that hold the visitor's key, and that each confirmed request must make
	Watched  []Place // where it looks for keys under which another route stores its request's ID
}

// Lasts reports whether the route has lasting effects.
func (r *Reach) Lasts() bool { return slices.ContainsFunc(r.Calls, changesLastingData) }

// IgnoresKeys reports whether the route has lasting effects, none of which is stored under its key.
func (r *Reach) IgnoresKeys() bool {
	byKey := func(s *Step) bool { return changesLastingData(s) && s.ByKey && s.Part.Kind.Consumer == "" }
	return r.Lasts() && !slices.ContainsFunc(r.Calls, byKey)
}

// traceRoutes sets the Reach of the visitors' routes. The steps must have their KeyUse.
func (p *Plan) traceRoutes() {
	for _, service := range p.Services {
		for _, h := range service.Routes {
			if service.Visitors {
				h.Reach = new(Reach)
				h.Reach.add(h, approach{required: true})
			}
		}
	}
}

// An approach says how a route gets to a step.
type approach struct {
	required  bool    // each confirmed request gets there, and $key is still the visitor's
	consumers []*Step // the queues' handlers that it has passed through, which it must not enter again
}

// optional returns the approach to a step that a confirmed request may skip, or may reach with another key.
func (a approach) optional() approach { return approach{consumers: a.consumers} }

// add records the calls that a step leads to.
func (r *Reach) add(s *Step, via approach) {
	switch s.Verb {
	case design.Ask:
		r.add(s.Service.Route(s.Route.Value), via)
	case design.Call:
		r.addCall(s, via)
	case design.Missing, design.Above, design.Each:
		via = via.optional()
	}
	for _, inner := range s.Body {
		r.add(inner, via)
	}
	for _, inner := range s.Else {
		r.add(inner, via.optional())
	}
}

// addCall records a call, and follows it to the consumers of its part.
func (r *Reach) addCall(s *Step, via approach) {
	if via.required && s.Holds() && s.Hold != IfGranted && !slices.Contains(r.Required, s) {
		r.Required = append(r.Required, s)
	}
	if slices.Contains(r.Calls, s) {
		return
	}
	r.Calls = append(r.Calls, s)
	if s.Place.Key != "$key" {
		via = via.optional()
	}
	for _, sub := range s.Part.Subscriptions {
		if !slices.Contains(via.consumers, sub.Handler) {
			r.add(sub.Handler, approach{required: via.required, consumers: append(slices.Clip(via.consumers), sub.Handler)})
		}
	}
}
