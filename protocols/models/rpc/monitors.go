package rpc

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

// Facts that nodes report to the monitors. For a service's downstream call, Job is the job that caused it.
type (
	Charged struct {
		Of   engine.NodeID
		Call int `id:"true"`
	}
	// Forwarded records that a service passed on a charge without a key, as a call of its own. Of and OfCall identify the incoming call.
	Forwarded struct {
		Call   int `id:"true"`
		Of     engine.NodeID
		OfCall int `id:"true"`
	}
	Attempted struct {
		Call int `id:"true"`
		Job  int
	}
	Expired struct {
		Call int `id:"true"`
		Job  int
	}
	Started struct{} // a new incarnation starts, with its own job IDs
)

func monitors() []engine.Monitor {
	return []engine.Monitor{
		{Name: "once", Title: "A call is charged at most once, even if it is retried",
			Counterpart: engine.Counterpart{Counter: "duplicate-writes",
				OnlyCounter:   "This covers only charges. A retried update can take effect twice too.",
				OnlyInvariant: "After a service restarts, the counter can’t tell a repeated charge from one that an identical call asked for."},
			Guaranteed: engine.Unless(keysNotDurable),
			New:        func() engine.Observer { return &once{} }},
		{Name: "within", Title: "A node sends no attempt after it sees the deadline expire", New: func() engine.Observer { return &within{Over: map[engine.NodeID]map[Expired]bool{}} }},
	}
}

func keysNotDurable(p Params) string {
	if p.Keys == onDisk {
		return ""
	}
	return "keys=" + p.Keys
}

// once tracks the client calls that were charged, and the client call behind each forwarded call.
type once struct {
	Charged table[bool]
	Origin  table[Key]
}

func (o *once) origin(of engine.NodeID, call int) Key {
	if first, forwarded := o.Origin.get(Key{Of: of, Call: call}); forwarded {
		return first
	}
	return Key{Of: of, Call: call}
}

func (o *once) Observe(at engine.NodeID, fact any) error {
	switch f := fact.(type) {
	case Forwarded:
		o.Origin.add(Key{Of: at, Call: f.Call}, o.origin(f.Of, f.OfCall))
	case Charged:
		if c := o.origin(f.Of, f.Call); !o.Charged.add(c, true) {
			return engine.Violated("%v charged twice for call %d from %v", at, lives.Count(c.Call), c.Of)
		}
	}
	return nil
}

// within tracks the calls and jobs whose deadlines have expired.
type within struct {
	Over map[engine.NodeID]map[Expired]bool
}

func (w *within) Observe(at engine.NodeID, fact any) error {
	switch f := fact.(type) {
	case Started:
		w.Over[at] = map[Expired]bool{}
	case Expired:
		w.Over[at][f] = true
	case Attempted:
		if w.Over[at][Expired{f.Call, 0}] || f.Job > 0 && w.Over[at][Expired{0, f.Job}] {
			return engine.Violated("%v sent call %d after the original call's deadline had expired", at, lives.Count(f.Call))
		}
	}
	return nil
}

// oneAnswer checks that every operation is either in flight or has completed exactly once.
func oneAnswer(g *engine.Global) error {
	for id, c := range engine.Changed[*clientPool](g) {
		if open := len(c.pages) + len(c.calls) - c.paged; c.completed+open != c.started {
			return engine.Violated("%v's calls don't add up: %d made, %d completed and %d in flight", id, c.started, c.completed, open)
		}
	}
	return nil
}
