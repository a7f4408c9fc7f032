package journal

import "testing"

// Each author waits for its acknowledgement, as a room's participants do together.
func BenchmarkAppendOfManyAuthors(b *testing.B) {
	j := open(b, Config{})
	e := entry("deliver n3 n1.482")
	b.SetParallelism(32) // authors a processor
	b.RunParallel(func(p *testing.PB) {
		for p.Next() {
			mustAppend(b, j, "a", e)
		}
	})
	b.ReportMetric(float64(b.N)/float64(j.db.(*sqlite).commits), "entries/message")
}
