package bridge

import (
	"quorumlab/protocols/analysis/causality"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/convert"
	"quorumlab/wasm/internal/schema"
)

const (
	clocksMax = 1 << 23 // total entries in a run's vector clocks: 32 MB
	clocksLen = 2000    // events per response
)

// orderTo returns the happened-before order of the current branch, up to at least event k. The order is cached and extended.
func (s *session) orderTo(k sim.EventID) (*causality.Order, error) {
	if nodes := len(s.rec.Head().Global().IDs); int(k)*nodes > clocksMax {
		return nil, say.Errorf("too many events to compute vector clocks for %d nodes: %d (limit %d)", nodes, k, clocksMax/nodes)
	}
	if s.order == nil {
		s.order = &causality.Order{}
	}
	s.order.To(s.rec.Trace(), k)
	return s.order, nil
}

// twoEvents reads the arguments K L.
func twoEvents(args []string) (k, l sim.EventID, err error) {
	if k, err = eventOf(args, 0); err == nil {
		l, err = eventOf(args, 1)
	}
	return k, l, err
}

// Clocks returns the logical clocks of the events in (after, k].
func (s *session) Clocks(r *schema.Request) (*schema.ClocksResponse, error) {
	after, k, err := twoEvents(r.Args)
	if err != nil {
		return nil, err
	}
	k = min(k, sim.EventID(s.rec.Trace().Len()), after+clocksLen)
	o, err := s.orderTo(k)
	if err != nil {
		return nil, err
	}
	out := &schema.ClocksResponse{Nodes: convert.IDs(s.rec.Head().Global().IDs[:o.Nodes()])}
	for i := after + 1; i <= k; i++ {
		if o.Has(i) {
			out.Clocks = append(out.Clocks, schema.EventClock{K: i, Lamport: int(o.Lamport(i)), Vector: o.Vector(i)})
		}
	}
	return out, nil
}

// Way returns a causal path from event a to event b.
func (s *session) Way(r *schema.Request) (*schema.WayResponse, error) {
	a, b, err := twoEvents(r.Args)
	if err != nil {
		return nil, err
	}
	o, err := s.orderTo(min(b, sim.EventID(s.rec.Trace().Len())))
	if err != nil {
		return nil, err
	}
	return &schema.WayResponse{Way: o.Way(a, b)}, nil
}
