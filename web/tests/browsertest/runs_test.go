package browsertest

import (
	"testing"
)

// BenchmarkRunModel measures the queries that one frame makes of a long run. make bench-web holds them to 16 ms.
func BenchmarkRunModel(b *testing.B) {
	p := open(b, "/healthz", sight{width: 800, height: 600, theme: "light"})
	for range b.N {
		b.ReportMetric(get[float64](p, script(b, "runs.ts", "runs")+`; runs.queryTime()`), "query-ms")
	}
}

// TestThePagesModelOfARun checks what runs.ts promises, each promise a test of its own.
func TestThePagesModelOfARun(t *testing.T) {
	t.Parallel()
	p := open(t, "/healthz", sight{width: 800, height: 600, theme: "light"})
	found := get[map[string][]string](p, script(t, "runs.ts", "runs")+`; runs.found()`)
	if len(found) == 0 {
		t.Fatal("nothing was promised")
	}
	for promise, faults := range found {
		t.Run(promise, func(t *testing.T) {
			for _, f := range faults {
				t.Error(f)
			}
		})
	}
}
