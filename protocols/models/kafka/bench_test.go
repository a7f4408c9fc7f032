package kafka

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// BenchmarkBacklog runs 10 consumers on a backlog of 10,000 records. Together they process 1,000 per second.
func BenchmarkBacklog(b *testing.B) {
	p := defaults()
	p.Partitions, p.AutoOffsetReset = 12, resetEarliest
	events := 0
	for b.Loop() {
		w, err := sim.New(&Protocol, sim.Options{Seed: 1, Counts: map[byte]int{'g': 10}, Params: p, Check: true})
		if err != nil {
			b.Fatal(err)
		}
		if err := w.Apply(sim.Load{To: []engine.NodeID{engine.ID('c', 1)}, Event: Send{Value: "m%", Key: "k%"}, Every: engine.Exactly(200 * engine.Microsecond), Count: 10_000}); err != nil {
			b.Fatal(err)
		}
		w.Run(engine.Time(30 * engine.Second))
		if e := w.Ending(); e != nil {
			b.Fatal(e.Text)
		}
		events += int(w.Count())
	}
	b.ReportMetric(float64(events)/b.Elapsed().Seconds(), "events/s")
}
