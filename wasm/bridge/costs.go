package bridge

import (
	"quorumlab/protocols/analysis/cost"
	"quorumlab/wasm/internal/schema"
)

// Costs tells what the branch shown has cost by event k, when it is t.
func (s *session) Costs(r *schema.Request) (*schema.CostsResponse, error) {
	k, t, err := momentOf(r.Args)
	if err != nil {
		return nil, err
	}
	c := cost.Of(s.rec.Head(), s.rec.Trace(), k, t)
	out := schema.Costs{Messages: c.Messages, Bytes: c.Bytes, Asked: c.Asked, Answered: c.Answered, Refused: c.Refused,
		Median: c.Median, Longest: c.Longest}
	if !c.Locked.None {
		out.Locked = &c.Locked.Longest
	}
	if !c.Exposed.None {
		out.Exposed = &c.Exposed.Longest
	}
	if !c.Leaderless.None {
		out.Leaderless = &c.Leaderless.Longest
	}
	return &schema.CostsResponse{Costs: out}, nil
}
