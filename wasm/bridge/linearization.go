package bridge

import (
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/history"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/explain/phrase"
	"quorumlab/wasm/internal/schema"
)

// historyAt returns the consistency model and the client history up to the event in the first argument.
func (s *session) historyAt(args []string) (*engine.Model, []sim.Op, []history.Op, error) {
	k, err := eventOf(args, 0)
	if err != nil {
		return nil, nil, nil, err
	}
	w, err := s.rec.Seek(k)
	if err != nil {
		return nil, nil, nil, err
	}
	m := w.Protocol().Model
	if m == nil {
		return nil, nil, nil, say.Errorf("%s has no consistency model to check histories against", w.Protocol().Name)
	}
	ops, seen := w.History()
	return m, ops, seen, nil
}

// Follow returns whether the given order of operations is a valid linearization.
func (s *session) Follow(r *schema.Request) (*schema.FollowResponse, error) {
	m, ops, seen, err := s.historyAt(r.Args)
	if err != nil {
		return nil, err
	}
	order, err := orderOf(r.Args[1:], ops, seen)
	if err != nil {
		return nil, err
	}
	var check schema.OrderCheck
	if wrong, would := history.Follow(m, seen, order); wrong >= 0 {
		if check.Op = int(ops[wrong].ID); would != nil {
			check.Would = new(phrase.Result(would))
		}
	}
	return &schema.FollowResponse{Follow: check}, nil
}

// orderOf parses operation IDs. Every completed operation must appear exactly once, and the order must respect real time.
func orderOf(args []string, ops []sim.Op, seen []history.Op) ([]int, error) {
	places := map[string]int{} // history indexes of the operations not yet ordered
	for i := range ops {
		places[strconv.Itoa(int(ops[i].ID))] = i
	}
	order := make([]int, 0, len(args))
	for _, a := range args {
		i, ok := places[a]
		if !ok {
			return nil, say.Errorf("follow: unknown or repeated operation %s", engine.Quote(a))
		}
		delete(places, a)
		order = append(order, i)
	}
	for i := range ops {
		id := strconv.Itoa(int(ops[i].ID))
		if _, left := places[id]; left && seen[i].Out != nil {
			return nil, say.Errorf("follow: operation %s has returned, so the order must include it", id)
		}
	}
	if late, before, ok := history.Late(seen, order); ok {
		return nil, say.Errorf("follow: operation %d returned before operation %d was called, so it must come first", ops[late].ID, ops[before].ID)
	}
	return order, nil
}

// Order returns a linearization, or a minimal set of operations that has none.
func (s *session) Order(r *schema.Request) (*schema.OrderResponse, error) {
	m, ops, seen, err := s.historyAt(r.Args)
	if err != nil {
		return nil, err
	}
	if s.judge(m, ops, seen); s.verdict.judge != nil {
		return &schema.OrderResponse{Order: schema.Linearization{Judging: true}}, nil
	}
	f := &s.verdict.found
	order, places := schema.Linearization{Verdict: schema.Linearizability(f.Verdict)}, f.Order
	switch f.Verdict {
	case history.Unknown:
		order.Says = f.Unjudged()
	case history.Not:
		order.Op, places = int(ops[f.Answer].ID), f.Least(m)
	}
	order.Ops = opIDs(ops, places)
	return &schema.OrderResponse{Order: order}, nil
}

// opIDs returns the IDs of the operations at these indexes.
func opIDs(ops []sim.Op, places []int) []int {
	return schema.Map(places, func(i int) int { return int(ops[i].ID) })
}
