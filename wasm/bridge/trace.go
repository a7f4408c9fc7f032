package bridge

import (
	"math"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/convert"
	"quorumlab/wasm/internal/schema"
)

// These requests read the trace of the current branch.

func (s *session) Past(r *schema.Request) (*schema.PastResponse, error) {
	k, err := eventOf(r.Args, 0)
	if err != nil {
		return nil, err
	}
	return &schema.PastResponse{Events: s.events(int(k), min(int(k)+min(s.budget, toldMax), s.told))}, nil
}

func (s *session) Count(r *schema.Request) (*schema.CountResponse, error) {
	t, err := numberOf(r.Args, 0)
	place := int64(math.MaxInt)
	if err == nil && len(r.Args) > 1 {
		place, err = numberOf(r.Args, 1)
	}
	if err != nil {
		return nil, err
	}
	return &schema.CountResponse{Count: s.rec.CountTo(sim.Position{At: engine.Time(t), Place: int(place)})}, nil
}

func (s *session) Why(r *schema.Request) (*schema.WhyResponse, error) {
	k, err := eventOf(r.Args, 0)
	if err != nil {
		return nil, err
	}
	var causes []sim.EventID
	for trace := s.rec.Trace(); k > 0 && int(k) <= trace.Len(); k = trace.Event(k).Cause {
		causes = append(causes, k)
	}
	return &schema.WhyResponse{Why: causes}, nil
}

func (s *session) Replay(r *schema.Request) (*schema.Replay, error) {
	k, err := eventOf(r.Args, 0)
	if err != nil {
		return nil, err
	}
	w, err := s.rec.Replay(k)
	if err != nil {
		return nil, err
	}
	return &schema.Replay{Events: w.Count(), Hash: convert.Hash(w.Hash())}, nil
}
