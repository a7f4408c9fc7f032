package sharding

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/search"
)

// The two accounts are on different shards, and a transfer runs concurrently with a sum.
func TestASnapshotSumNeverSeesHalfOfAnAtomicTransfer(t *testing.T) {
	c1, c2 := engine.ID('c', 1), engine.ID('c', 2)
	asked := []engine.Asked{{To: c1, Event: Put{"acc/ann", "50"}}, {To: c1, Event: Transfer{"acc/ann", "acc/zoe", 10}}, {To: c2, Event: Sum{"acc"}}}
	for _, c := range []struct {
		transfers, sums string
		consistent      bool
	}{{atomic, atMoment, true}, {atomic, each, false}, {plain, atMoment, false}, {plain, each, false}} {
		p := Protocol.Explore.Params.(Params)
		p.Borders, p.Transfers, p.Sums, p.Via = []string{"acc/g"}, c.transfers, c.sums, viaRouter
		s, err := search.New(&Protocol, search.Options{Params: p, Commands: asked, Faults: &engine.Faults{Crashes: 1, Timeouts: engine.NoTimeouts}})
		if err != nil {
			t.Fatal(err)
		}
		s.Run(t.Context())
		r := s.Result()
		t.Logf("transfers=%s sums=%s: %d states, %.1f s", c.transfers, c.sums, r.Distinct, r.Seconds)
		if v := r.Violation; c.consistent && (v != nil || !r.Exhausted) || !c.consistent && (v == nil || v.Name != "linearizable") {
			t.Errorf("transfers=%s sums=%s: found %+v, exhausted: %v", c.transfers, c.sums, v, r.Exhausted)
		}
	}
}
