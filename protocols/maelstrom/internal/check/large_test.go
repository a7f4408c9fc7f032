package check_test

import (
	"fmt"
	"testing"
	"time"

	"quorumlab/protocols/internal/trace"
	"quorumlab/protocols/maelstrom/internal/check"
	"quorumlab/protocols/maelstrom/internal/cluster"
	"quorumlab/protocols/maelstrom/internal/workload"
)

// BenchmarkLargeFailures checks and explains runs of the size of the largest challenges.
func BenchmarkLargeFailures(b *testing.B) {
	echoing := func(n *toy) { // each node relays each new value to all others
		s := pushOnce(n)
		n.on("gossip", func(m toyMessage) {
			if s.add(m.Body.Values...) {
				n.sendAll(n.peers, gossip(m.Body.Values...))
			}
		})
	}
	unexplained := func(n *toy) { // no cause fits, so all are tried
		counts := serveCounts(n, func(_, own int) { n.sendAll(n.peers, trace.Object{"type": "total", "value": own}) })
		counts["phantom"] = -1
	}
	for _, bug := range []toyBug{
		{name: "broadcast", workload: "broadcast", program: echoing, nodes: 25, rate: 100, nemesis: "partition"},
		{name: "gossiped counter", workload: "g-counter", program: unexplained, nodes: 45, rate: 1500},
		{name: "stored counter", workload: "g-counter", program: serveStored("seq-kv", true, writeSum), nodes: 3, rate: 1500},
		{name: "IDs", workload: "unique-ids", program: serveIDs(func(_ *toy, _ toyMessage, n int) any { return n }), nodes: 3, rate: 1500},
	} {
		b.Run(bug.name, func(b *testing.B) {
			c := cluster.Config{
				Config: workload.Config{Name: bug.workload, Topology: "total", Concurrency: 2 * bug.nodes},
				Module: bug.program, Seed: 1, TimeLimit: 20 * time.Second, Rate: bug.rate, MessagesMax: 1_000_000,
				LatencyDist: "constant", Nemesis: []string{bug.nemesis}, NemesisInterval: time.Second,
			}
			for i := range bug.nodes {
				c.Nodes = append(c.Nodes, fmt.Sprint("n", i))
			}
			run, err := cluster.Run(b.Context(), c)
			if err != nil {
				b.Fatal(err)
			}
			b.ReportAllocs()
			for b.Loop() {
				if len(check.Run(run, check.Options{}).Findings) == 0 {
					b.Fatal("the wrong node passed")
				}
			}
			b.ReportMetric(float64(len(run.Messages)), "messages")
			b.ReportMetric(float64(len(run.Ops)), "operations")
		})
	}
}
