package rpc

import (
	"testing"

	"quorumlab/protocols/engine"
)

// BenchmarkSeeds measures a typical lesson workload: 200 seeds of 10 s at 500 calls per second, evaluated at the end.
func BenchmarkSeeds(b *testing.B) {
	events := 0
	for b.Loop() {
		for seed := range uint64(200) {
			p := withDeadline(func(p *Params) { p.Workers = 9 })
			w := run(b, 1, p, engine.Exactly(engine.Millisecond), seed+1, `load c1 get every="exp(2ms)" until=10s`)
			measure(b, w, "p99 c1")
			events += int(w.Count())
		}
	}
	b.ReportMetric(float64(events)/b.Elapsed().Seconds()/1e6, "Mevents/s")
}
