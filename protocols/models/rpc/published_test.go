package rpc

import (
	"flag"
	"fmt"
	"math"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/backoff"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/sim"
)

// full is set by make sweep. Without it, the tests use 10% of the samples and wider tolerances.
var full = flag.Bool("full", false, "check the published numbers with full sample sizes")

// sampleSize returns how many of all calls or seeds to use, and the factor by which to widen the tolerance.
func sampleSize(all int) (now int, toleranceFactor float64) {
	if *full {
		return all, 1
	}
	return all / 10, 3
}

// run applies the scenario lines to a new cluster and runs it until it is idle.
func run(t testing.TB, services int, p Params, latency engine.Dist, seed uint64, lines ...string) *sim.World {
	t.Helper()
	o := sim.Options{NoTrace: true, Params: p, Seed: seed, Counts: map[byte]int{'n': services}}
	o.Settings.Latency, o.Settings.Limit = latency, 10_000_000
	o.Settings.Order = "any" // each visitor has its own connection
	w, err := sim.New(&Protocol, o)
	if err != nil {
		t.Fatal(err)
	}
	scenariotest.Do(t, w, lines...)
	for !w.Idle() && w.Next(engine.Time(engine.Hour)) {
	}
	if e := w.Ending(); e != nil {
		t.Fatal(e.Text)
	}
	return w
}

func measure(t testing.TB, w *sim.World, goal string) float64 {
	t.Helper()
	words, err := engine.Words(goal)
	if err != nil {
		t.Fatal(err)
	}
	g, err := sim.ParseGoal(&Protocol, words)
	if err != nil {
		t.Fatal(err)
	}
	return float64(g.Value(w))
}

// near checks that got is within a relative tolerance of the published value.
func near(t *testing.T, what string, got, published, within float64) {
	t.Helper()
	if math.Abs(got/published-1) > within {
		t.Errorf("%s: got %.4g, the published value is %.4g, ±%.3g%%", what, got, published, 100*within)
	}
}

// Brooker, "Exponential Backoff And Jitter", 2015: 100 clients update one row.
func TestAHundredWritersTakeThePublishedNumberOfCalls(t *testing.T) {
	seeds, toleranceFactor := sampleSize(100)
	for _, c := range []struct {
		jitter        string
		first         engine.Duration
		calls, took   float64
		timeTolerance float64
	}{
		{backoff.None, 0, 2425, 2.026, .05},
		{backoff.Exponential, 10, 1852, 63.535, .05},
		{backoff.Equal, 10, 811, 6.680, .1},
		{backoff.Full, 10, 795, 4.895, .1},
		{backoff.Decorrelated, 5, 1008, 4.658, .1},
	} {
		p := defaults()
		p.Jitter, p.Backoff = c.jitter, Range{c.first * engine.Millisecond, 2 * engine.Second}
		p.Takes, p.Workers = engine.Dist{}, 100
		calls, took := 0.0, 0.0
		for seed := range seeds {
			w := run(t, 1, p, engine.Normal(10*engine.Millisecond, 2*engine.Millisecond), uint64(seed+1), "load c1 update every=1us count=100")
			calls += measure(t, w, "arrived n1 method=put")
			took += float64(w.Now()) / 1e6
		}
		near(t, c.jitter+": calls", calls/float64(seeds), c.calls, .03*toleranceFactor)
		near(t, c.jitter+": seconds", took/float64(seeds), c.took, c.timeTolerance*toleranceFactor)
	}
}

// With 4 attempts per layer, 3 layers make 4³ calls. A call that fails 50% of the time takes 1.875 attempts on average.
func TestRetriesMultiplyByLayersAsPublished(t *testing.T) {
	p := defaults()
	p.Tries = 4
	w := run(t, 3, p, engine.Exactly(1), 1, "command n3 fail share=100%", "command c1 get")
	if got := measure(t, w, "arrived n3"); got != 64 {
		t.Errorf("expected 4³ = 64 calls, got %v", got)
	}
	calls, toleranceFactor := sampleSize(100_000)
	p.Takes = engine.Dist{}
	w = run(t, 1, p, engine.Exactly(1), 1, "command n1 fail share=50%", fmt.Sprintf("load c1 get every=1ms count=%d", calls))
	near(t, "attempts of a call that fails half of the time", measure(t, w, "attempts")/float64(calls), 1.875, .005*toleranceFactor)
}

// The blocking probability of an M/M/1/10 queue is (1−ρ)ρ¹⁰ ÷ (1−ρ¹¹).
func TestABoundedQueueRejectsThePublishedFractionOfCalls(t *testing.T) {
	calls, toleranceFactor := sampleSize(400_000)
	p := defaults()
	p.Workers, p.Queue = 1, 9
	for every, refused := range map[string]float64{"exp(11111us)": .0508, "exp(6667us)": .3372, "exp(5ms)": .5002} {
		w := run(t, 1, p, engine.Exactly(1), 7, fmt.Sprintf("load c1 get every=%q count=%d", every, calls))
		got := 1 - measure(t, w, "success c1")/1e6
		if math.Abs(got-refused) > .003*toleranceFactor {
			t.Errorf("calls every %s: refused %.4f, published %.4f", every, got, refused)
		}
	}
}

// Site Reliability Engineering, chapter 21: at 3 times its capacity, a service receives K times as many calls as it accepts.
func TestAdaptiveThrottlingSendsThePublishedMultipleOfAcceptedCalls(t *testing.T) {
	calls, toleranceFactor := sampleSize(300_000)
	for k, ratio := range map[engine.PerMillion]float64{2_000_000: 2, 1_100_000: 1.1} {
		p := defaults()
		p.Workers, p.Queue, p.Throttle = 1, 9, k
		w := run(t, 1, p, engine.Exactly(1), 1, fmt.Sprintf(`load c1 get every="exp(3333us)" count=%d`, calls))
		near(t, "calls received per accepted call", measure(t, w, "arrived n1")/measure(t, w, "acknowledged c1"), ratio, .02*toleranceFactor)
	}
}

// Dean and Barroso, "The Tail at Scale", 2013: a fraction 1 − (1−p)ⁿ of the pages wait for a slow response.
func TestThePublishedFractionOfPagesWaitsForASlowResponse(t *testing.T) {
	pages, toleranceFactor := sampleSize(4000)
	for _, c := range []struct {
		requests             int // per page, to each of the 100 services
		stalls               engine.PerMillion
		slow, extraTolerance float64
	}{{1, 10_000, .634, 1}, {20, 100, .181, 3}} {
		p := defaults()
		p.Shape, p.Workers, p.Takes, p.Stalls = fan, 100, engine.Dist{}, c.stalls
		w := run(t, 100, p, engine.Exactly(1), 1, fmt.Sprintf("load c1 get every=1ms count=%d", pages))
		slow, all := 0, 0
		for ops := w.Ops(); len(ops) >= c.requests; ops = ops[c.requests:] {
			all++
			for i := range c.requests {
				if ops[i].ReturnAt-ops[i].CallAt >= engine.Time(engine.Second) {
					slow++
					break
				}
			}
		}
		if got := float64(slow) / float64(all); math.Abs(got-c.slow) > .02*toleranceFactor*c.extraTolerance {
			t.Errorf("%d responses, each slow with probability %v: %.3f of the pages are slow, the published value is %.3f", 100*c.requests, c.stalls, got, c.slow)
		}
	}
}
