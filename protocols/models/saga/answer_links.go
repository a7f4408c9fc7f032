package saga

import "quorumlab/protocols/engine"

// This file finds what keeps an order's messages from getting through, in the present state of the nodes and links.

// caller returns the service whose message makes another one act on a new order.
func (r *report) caller(step Step) Step {
	switch {
	case !r.choreographed():
		return Ordering
	case step == Ordering:
		return Shipping
	}
	return step - 1
}

// sender returns the service that has the message which an order's awaited service needs.
func (r *report) sender(p *progress, awaited Step) Step {
	if r.choreographed() && p.rejecter() != 0 {
		return awaited + 1
	}
	return r.caller(awaited)
}

func (r *report) runs(id engine.NodeID) bool { return r.Links.Passes(id, id) }

// An obstruction is a service that an order needs and can't use. The zero value stands for none.
type obstruction struct {
	service Step
	clause  string // "Shipping is down"
	claims  []engine.Claim
}

// absence returns the obstruction if a service is not running, or exchanges no message with any other.
func (r *report) absence(step Step) obstruction {
	is := func(condition string, claims ...engine.Claim) obstruction {
		return obstruction{step, step.subject() + " " + condition, claims}
	}
	switch m := r.Member(step.at()); {
	case m.ID == 0:
		return is("has been removed")
	case m.Down:
		return is("is down")
	case m.Paused:
		return is("is paused")
	case !r.runs(m.ID):
		return is("is in manual mode")
	}
	var claims []engine.Claim
	for other := Ordering; other <= Shipping; other++ {
		switch a, b := step.at(), other.at(); {
		case other == step || !r.runs(b):
		case r.Links.Passes(a, b) || r.Links.Passes(b, a):
			return obstruction{}
		default:
			claims = append(claims, r.unreachable(a, b))
		}
	}
	if len(claims) < 2 { // of two running services, neither is the one that is cut off
		return obstruction{}
	}
	if len(claims) == 2 {
		return is("is cut off from every other running service", claims...)
	}
	return is("is cut off from every other service", claims...)
}

// obstruction returns what keeps one service from making another act. An orchestrator also needs the response, but an event's
// reader acts whether or not its Ack arrives.
func (r *report) obstruction(from, to Step) obstruction {
	switch {
	case !r.runs(to.at()) && (r.choreographed() || r.runs(from.at())):
		return r.absence(to)
	case !r.runs(from.at()):
		return r.absence(from)
	}
	there, back := r.Links.Passes(from.at(), to.at()), r.Links.Passes(to.at(), from.at())
	if there && (back || r.choreographed()) {
		return obstruction{}
	}
	for _, step := range [...]Step{from, to} {
		if o := r.absence(step); o.service != 0 {
			return o
		}
	}
	o := obstruction{to, from.subject() + " can't reach " + to.subject(), []engine.Claim{r.unreachable(from.at(), to.at())}}
	if there {
		o.clause = to.subject() + " can't reach " + from.subject()
	}
	return o
}
