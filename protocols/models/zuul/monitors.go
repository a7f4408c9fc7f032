package zuul

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/kit/lives"
)

// Facts that gateways report to the monitors.
type (
	// Judged records the decision to admit or shed a request.
	Judged struct {
		Request  int `id:"true"`
		Priority int
		Pressure int // in thousandths
		In       bool
	}
	// Answered records that the gateway has responded to a request that it shed.
	Answered struct {
		Request int `id:"true"`
	}
	// Started records that a gateway has started, with no requests in flight.
	Started struct{}
)

func monitors() []engine.Monitor {
	return []engine.Monitor{
		{Name: "order", Title: "At equal load, less important requests are shed first",
			New: func() engine.Observer { return &shedOrder{At: map[int]priorityBounds{}} }},
		{Name: "pressure falls", Title: "The gateway never retries a request that it shed",
			New: func() engine.Observer { return &shedRequests{Open: map[shedRequest]bool{}} }},
	}
}

// shedOrder checks the order of shedding at each overload level.
type shedOrder struct{ At map[int]priorityBounds }

// A priorityBounds holds the least important priority admitted and the most important one shed; 0 for none.
type priorityBounds struct{ In, Refused int }

func (r *shedOrder) Observe(at engine.NodeID, fact any) error {
	j, is := fact.(Judged)
	if !is || j.Pressure == 0 || j.Pressure == full {
		return nil
	}
	k := r.At[j.Pressure]
	if j.In {
		k.In = max(k.In, j.Priority)
	} else if k.Refused == 0 || j.Priority < k.Refused {
		k.Refused = j.Priority
	}
	r.At[j.Pressure] = k
	if k.Refused > 0 && k.Refused < k.In {
		return engine.Violated("at an overload level of %d/1000, priority %d was admitted but the more important priority %d was shed (detected at %v)", j.Pressure, k.In, k.Refused, at)
	}
	return nil
}

// shedRequests tracks the requests that were shed and are still awaiting their response.
type shedRequests struct{ Open map[shedRequest]bool }

type shedRequest struct {
	By      engine.NodeID
	Request int `id:"true"`
}

func (r *shedRequests) Observe(at engine.NodeID, fact any) error {
	switch f := fact.(type) {
	case Started:
		for open := range r.Open { // order: each entry is handled independently
			if open.By == at {
				delete(r.Open, open)
			}
		}
	case Judged:
		this := shedRequest{at, f.Request}
		if r.Open[this] {
			return engine.Violated("%v retried request %d after shedding it", at, lives.Count(f.Request))
		}
		if !f.In {
			r.Open[this] = true
		}
	case Answered:
		delete(r.Open, shedRequest{at, f.Request})
	}
	return nil
}

func invariants() []engine.Invariant {
	return []engine.Invariant{{Name: "one endpoint", Title: "Each request runs exactly one endpoint filter", Check: func(g *engine.Global) error {
		for id, n := range engine.Changed[*gateway](g) {
			if n.endpoints != n.answered {
				return engine.Violated("%v has completed %s but run %s", id, say.Count(n.answered, "request", "requests"), say.Count(n.endpoints, "endpoint filter", "endpoint filters"))
			}
		}
		return nil
	}, Says: func(g *engine.Global) string {
		answered := 0
		for _, n := range engine.Each[*gateway](g) {
			answered += n.answered
		}
		return say.Count(answered, "request completed", "requests completed")
	}}}
}
