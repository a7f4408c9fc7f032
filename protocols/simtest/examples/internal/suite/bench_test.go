package suite

import (
	"regexp"
	"testing"
	"time"
)

func BenchmarkHTTP(b *testing.B) { speed(b, "saga", "TestOrders", 200) }
func BenchmarkRaft(b *testing.B) { speed(b, "raftkv", "TestStore", 50) }

func BenchmarkExactHTTP(b *testing.B) { speed(b, "saga", "TestOrders", 50, "-simtest.exact") }
func BenchmarkExactRaft(b *testing.B) { speed(b, "raftkv", "TestStore", 10, "-simtest.exact") }

// speed reports simulated seconds per CPU second of the test and all its child processes. It subtracts a run of one
// seed, which has the same cost for compiling in exact mode and for saving a recording.
func speed(b *testing.B, pkg, test string, seeds int, args ...string) {
	p := build(b, pkg)
	measure := func(seeds int) (simulated, cpu time.Duration) {
		r := p.pass(b, test, append(args, runs(seeds))...)
		summary := regexp.MustCompile(`(\S+) simulated`).FindStringSubmatch(r.output)
		if summary == nil {
			b.Fatalf("no simulated time in:\n%s", r.output)
		}
		simulated, err := time.ParseDuration(summary[1])
		if err != nil {
			b.Fatal(err)
		}
		return simulated, r.cpu
	}
	measure(1) // fills the caches
	firstSimulated, firstCPU := measure(1)
	for b.Loop() {
		simulated, cpu := measure(1 + seeds)
		b.ReportMetric(float64(simulated-firstSimulated)/float64(cpu-firstCPU), "sim-s/cpu-s")
	}
}
