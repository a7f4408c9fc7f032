package eureka

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/sim"
)

func TestThresholdsAreAsPublished(t *testing.T) {
	p := defaults()
	for _, c := range []struct{ instances, threshold, limit int }{{10, 17, 2}, {100, 170, 15}, {3, 5, 1}, {1, 1, 1}} {
		if got := p.threshold(c.instances); got != c.threshold {
			t.Errorf("%d instances: the threshold is %d renewals per minute, the published value is %d", c.instances, got, c.threshold)
		}
		if got := p.limit(c.instances); got != c.limit {
			t.Errorf("%d instances: a sweep may evict %d, the published value is %d", c.instances, got, c.limit)
		}
	}
}

// Eureka uses floating-point arithmetic: int(n * (60.0 / 30) * 0.85).
func TestThresholdsMatchEurekasFloatingPointArithmetic(t *testing.T) {
	p := defaults()
	fraction := .85
	for n := range 10_000 {
		if want := int(float64(n) * (60. / 30) * fraction); p.threshold(n) != want {
			t.Fatalf("%d instances: the threshold is %d, Eureka's is %d", n, p.threshold(n), want)
		}
		if want := n - int(float64(n)*fraction); p.limit(n) != want {
			t.Fatalf("%d instances: a sweep may evict %d, Eureka's limit is %d", n, p.limit(n), want)
		}
	}
}

// When 2 of 10 instances die and leases last as documented, 1 sweep in 8 runs before a full minute of missed renewals has been counted.
// Eureka's actual leases are so long that this never happens.
func TestEvictionPrecedesSelfPreservationOnlyWithoutTheLeaseBug(t *testing.T) {
	const trials = 120
	for _, bug := range []bool{true, false} {
		evicted := 0
		for seed := range trials {
			p := defaults()
			p.LeaseBug = bug
			w, err := sim.New(&Protocol, sim.Options{Seed: uint64(seed + 1), Counts: map[byte]int{'n': 1}, Params: p, NoTrace: true})
			if err != nil {
				t.Fatal(err)
			}
			w.Run(engine.Time(2*engine.Minute) + engine.Time(seed%60)*engine.Time(engine.Second))
			scenariotest.Do(t, w, "crash i1", "crash i2")
			w.Run(engine.Time(8 * engine.Minute))
			words, _ := engine.Words("evicted")
			goal, err := sim.ParseGoal(&Protocol, words)
			if err != nil {
				t.Fatal(err)
			}
			if goal.Value(w) > 0 {
				evicted++
			}
		}
		if least, most := 5, 25; bug && evicted > 0 || !bug && (evicted < least || evicted > most) {
			t.Errorf("lease-bug=%t: an instance was evicted in %d of %d runs", bug, evicted, trials)
		}
	}
}
