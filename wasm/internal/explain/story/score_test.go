package story_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/explain/story"
)

func TestP99IsTheNearestRankOfAcknowledgedOperations(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for _, n := range []int{1, 2, 99, 100, 101, 199, 200, 201, 1000, 100_000} {
		for _, open := range []int{0, 1, 350} {
			ops := make([]sim.Op, open)
			var latencies []engine.Duration
			for range n {
				latency := engine.Duration(r.IntN(1_000_000))
				latencies = append(latencies, latency)
				ops = append(ops, sim.Op{Out: "ok", Return: 1, CallAt: 7, ReturnAt: 7 + engine.Time(latency)})
			}
			slices.Sort(latencies)
			want := story.Score{Sent: n + open, Acknowledged: n, P99: latencies[(99*n+99)/100-1]}
			if got := story.ScoreOf(ops); got != want {
				t.Errorf("got %+v, want %+v", got, want)
			}
		}
	}
}
