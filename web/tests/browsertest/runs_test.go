package browsertest

import (
	"testing"
)

// BenchmarkRunModel measures the queries that one frame makes of a long run. make bench-web holds them to 16 ms.
func BenchmarkRunModel(b *testing.B) {
	p := open(b, "/healthz", sight{width: 800, height: 600, theme: "light"})
	for range b.N {
		b.ReportMetric(get[float64](p, script(b, "../modeltest/runs.ts", "runs")+`; runs.queryTime()`), "query-ms")
	}
}
