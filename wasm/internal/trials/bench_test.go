package trials_test

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/rpc"
	"quorumlab/protocols/play/challenge"
	"quorumlab/protocols/scenario"
)

// A service that gets 500 calls per second for 10 s. The user configures its queue.
const (
	busy   = "cluster rpc service=1 transport=http deadline=1s workers=12 queue=9 takes=20ms latency=1ms seed=1\nload c1 get every=exp(2ms) until=10000ms\n"
	served = "goal success c1 >= 99%\ngoal p99 c1 <= 200ms\njudge\nbudget set=1\nwith set queue=0..10000\nwithin 10s\nseeds 200\n"
)

// BenchmarkTwoHundredSeeds measures how long one worker takes to check settings on 200 seeds.
func BenchmarkTwoHundredSeeds(b *testing.B) {
	start, err := scenario.Parse(busy, func(string) *engine.Protocol { return &rpc.Protocol })
	if err != nil {
		b.Fatal(err)
	}
	rules, err := challenge.Parse(&rpc.Protocol, served)
	if err != nil {
		b.Fatal(err)
	}
	c, err := challenge.New(start, rules)
	if err != nil {
		b.Fatal(err)
	}
	acts, err := c.Actions("set queue=100")
	if err != nil {
		b.Fatal(err)
	}
	for b.Loop() {
		t, err := c.JudgeSeeds(acts, 1, 200)
		if err != nil {
			b.Fatal(err)
		}
		for !t.Step(1 << 20) {
		}
		if v := t.Verdict(); !v.Reached {
			b.Fatalf("after %d seeds: %s", v.Passed, v.Text)
		}
	}
	b.ReportMetric(b.Elapsed().Seconds()/float64(b.N), "200-seeds-s")
}
