package swim

import (
	"flag"
	"math"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/sim"
)

// full is set by make sweep, which uses enough runs to match the published numbers. The default is 10% of the runs and a wider tolerance.
var full = flag.Bool("full", false, "check the published numbers with the full number of runs")

// The cluster sizes and timeouts come from memberlist's TestUtil_SuspicionTimeout, with the multiplier of DefaultLANConfig.
func TestTheSuspicionTimeoutMatchesMemberlist(t *testing.T) {
	p := defaults()
	for members, want := range map[int]engine.Duration{5: 4000, 10: 4000, 50: 6792, 100: 8000, 500: 10792, 1000: 12000} {
		if got := p.minSuspicion(members); got != want*engine.Millisecond {
			t.Errorf("%d members: a suspicion lasts %v, want %vms", members, got, int(want))
		}
	}
}

// The numbers come from memberlist's TestSuspicion_remainingSuspicionTime.
func TestConfirmationsShortenASuspicionAsInMemberlist(t *testing.T) {
	s := suspicion{Wanted: 3, Least: 2 * engine.Second, Most: 30 * engine.Second}
	for confirmed, want := range []engine.Duration{30_000, 16_000, 7810, 2000} {
		if got := s.after(confirmed); got != want*engine.Millisecond {
			t.Errorf("%d confirmations: the suspicion lasts %v, want %vms", confirmed, got, int(want))
		}
	}
}

// Das, Gupta, Motivala, 2002, section 3.1: the expected number of periods until some member probes a failed one tends to e/(e−1) as the
// group grows. In a group of n it is 1/(1−(1−1/(n−1))^(n−1)).
func TestFailureDetectionTakesAsManyPeriodsAsPublished(t *testing.T) {
	runs, within := 3000, .03
	if !*full {
		runs, within = runs/10, .1
	}
	for members, published := range map[int]float64{10: 1.53, 50: 1.57} {
		periods := 0
		for seed := range runs {
			periods += periodsUntilSuspected(t, uint64(seed+1), members)
		}
		if got := float64(periods) / float64(runs); math.Abs(got/published-1) > within {
			t.Errorf("%d members: detected after %.3f periods, the published value is %.2f ±%.0f%%", members, got, published, 100*within)
		}
	}
}

// periodsUntilSuspected counts whole periods from the crash to the first unanswered ping, which becomes a suspicion one period later.
func periodsUntilSuspected(t *testing.T, seed uint64, members int) int {
	t.Helper()
	p := params(func(p *Params) { p.Targets, p.IndirectChecks, p.PushPullInterval = random, 0, 0 })
	w, err := sim.New(&Protocol, sim.Options{Seed: seed, Counts: map[byte]int{'n': members}, Params: p, NoTrace: true,
		Settings: sim.Settings{Latency: engine.Exactly(engine.Microsecond)}})
	if err != nil {
		t.Fatal(err)
	}
	w.Run(engine.Time(1500 * engine.Millisecond))
	scenariotest.Do(t, w, "crash n1")
	for at := w.Now(); ; {
		w.Run(w.Now() + engine.Time(p.ProbeInterval))
		for _, m := range engine.Each[*Member](w.Global()) {
			if m.StateOf(engine.ID('n', 1)) != Alive {
				return int(engine.Duration(w.Now()-at)/p.ProbeInterval) - 1
			}
		}
	}
}
