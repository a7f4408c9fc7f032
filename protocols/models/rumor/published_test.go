package rumor

import (
	"math"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// tableRow is a row of a table in the paper: the fraction of 1,000 sites that miss the rumor (residue), the messages per site (traffic),
// and the cycle in which the last site receives it.
type tableRow struct {
	k                      int
	residue, traffic, last float64
}

const sites, runs = 1000, 12

// spread returns the mean results over all runs.
func spread(t *testing.T, p Params) (sum tableRow) {
	t.Helper()
	for seed := range runs {
		o := sim.Options{Seed: uint64(seed + 1), Params: p, NoTrace: true, Counts: map[byte]int{'n': sites}}
		o.Settings.Latency = engine.Exactly(engine.Millisecond)
		w, err := sim.New(&Protocol, o)
		if err != nil {
			t.Fatal(err)
		}
		if err := w.Apply(sim.Command{To: engine.ID('n', 1), Event: Tell{}}); err != nil {
			t.Fatal(err)
		}
		for w.Run(engine.Time(cycleLength)); spreading(w.Global()) > 0; {
			w.Run(w.Now() + engine.Time(cycleLength))
		}
		g := w.Global()
		sum.residue += float64(unaware(g)) / sites / runs
		sum.traffic += float64(traffic(g, struct{}{})) / sites / runs
		sum.last += float64(rounds(g, struct{}{})) / runs
	}
	return sum
}

func TestResidueTrafficAndTimeMatchThePaper(t *testing.T) {
	for _, c := range []struct {
		table  string
		change func(p *Params)
		rows   []tableRow
	}{
		{"1: push, feedback and counter", func(*Params) {}, []tableRow{
			{1, .18, 1.7, 16.8}, {2, .037, 3.3, 16.9}, {3, .011, 4.5, 17.4}, {4, .0036, 5.6, 17.5}, {5, .0012, 6.7, 17.7},
		}},
		{"2: push, blind and coin", func(p *Params) { p.Feedback, p.Counter = false, false }, []tableRow{
			{1, .96, .04, 38}, {2, .2, 1.6, 33}, {3, .06, 2.8, 32},
		}},
		{"3: pull, feedback and counter", func(p *Params) { p.Way = pull }, []tableRow{
			{1, .031, 2.7, 17.6}, {2, .00058, 4.5, 15.4},
		}},
	} {
		for _, want := range c.rows {
			p := defaults()
			c.change(&p)
			p.K = want.k
			got := spread(t, p)
			t.Logf("table %s, k=%d: residue %.4f (%.4f), traffic %.2f (%.2f), the last in cycle %.1f (%.1f)",
				c.table, p.K, got.residue, want.residue, got.traffic, want.traffic, got.last, want.last)
			// The number of missed sites is roughly Poisson distributed, so allow 3 standard errors.
			near(t, "the residue", got.residue, want.residue, want.residue/20+3*math.Sqrt(want.residue/sites/runs))
			near(t, "the traffic", got.traffic, want.traffic, want.traffic/40+.01)
			near(t, "the last cycle", got.last, want.last, want.last/10)
		}
	}
}

func near(t *testing.T, what string, got, want, tolerance float64) {
	t.Helper()
	if math.Abs(got-want) > tolerance {
		t.Errorf("%s is %.4f, expected %.4f", what, got, want)
	}
}
