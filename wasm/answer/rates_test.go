package answer_test

import (
	"flag"
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"
	"testing"
	"text/tabwriter"

	"quorumlab/protocols/all"
	"quorumlab/protocols/engine"
)

var rated = flag.String("protocols", "raft,paxos,multi-paxos,twophase,threephase,saga,kafka", "the `sandboxes` whose cards are rated, or all")

// The highest rates that the test allows, in cards per thousand.
const (
	shortWrongMax = 15 // without blame on old faults
	longWrongMax  = 80 // with it
	verdictsMax   = 2  // false greens, and false alarms
)

// sampleMin is how many cards it takes to measure a rate. Fewer can only show that it is far above its target.
const sampleMin = 500

// A rating counts cards.
type rating struct {
	cards, fixes      int
	wrong, wrongOrOld int // without and with those that only blame an old fault
	unfinished        int // runs that hit a limit, and so have no verdict
	kinds             map[flawKind]int
}

func (r *rating) add(f *finished) {
	if f.card.Kind == "limit" {
		r.unfinished++
		return
	}
	r.cards++
	if f.fix.Fix != nil {
		r.fixes++
	}
	if slices.ContainsFunc(f.flaws, flaw.wrong) {
		r.wrongOrOld++
	}
	if slices.ContainsFunc(f.flaws, func(f flaw) bool { return f.wrong() && f.kind != causeOld }) {
		r.wrong++
	}
	for _, found := range f.flaws {
		r.kinds[found.kind]++
	}
}

func (r *rating) share(n int) string {
	return fmt.Sprintf("%d (%.1f%%)", n, 100*float64(n)/float64(max(1, r.cards)))
}

// With -v, this prints the table and every flaw.
func TestRatesOfWrongCards(t *testing.T) {
	newRating := func() *rating { return &rating{kinds: map[flawKind]int{}} }
	short, long, both := newRating(), newRating(), newRating()
	rate(t, shortMix, short, both)
	rate(t, longMix, long, both)
	t.Log("\n" + ratesTable(short, long, both))
	limit := func(what string, n int, of *rating, perThousand int) {
		allowed := float64(perThousand*of.cards) / 1000
		if of.cards < sampleMin {
			allowed += 3 * math.Sqrt(allowed) // standard deviations
		}
		if float64(n) > allowed {
			t.Errorf("%s: %s; the target is at most %d in 1,000", what, of.share(n), perThousand)
		}
	}
	limit("wrong after a few faults", short.wrong, short, shortWrongMax)
	limit("wrong after many faults", long.wrongOrOld, long, longWrongMax)
	limit("false greens", both.kinds[falseGreen], both, verdictsMax)
	limit("false alarms", both.kinds[falseAlarm], both, verdictsMax)
	limit("false fixes", both.kinds[falseFix], both, 0)
}

// rate adds the cards of a mix to some ratings.
func rate(t *testing.T, m mix, ratings ...*rating) {
	var mu sync.Mutex
	t.Run(m.name, func(t *testing.T) {
		for _, p := range ratedProtocols(t) {
			t.Run(p.Name, func(t *testing.T) {
				t.Parallel()
				for seed := *firstSeed; seed < *firstSeed+*seeds; seed++ {
					f := m.visit(t, p, seed)
					for _, found := range f.flaws {
						t.Logf("%s: %v", f.name, found)
					}
					if len(f.flaws) > 0 {
						f.save()
					}
					mu.Lock()
					for _, r := range ratings {
						r.add(f)
					}
					mu.Unlock()
				}
			})
		}
	})
}

func ratedProtocols(t *testing.T) (protocols []*engine.Protocol) {
	if *rated == "all" {
		for _, e := range all.Protocols() {
			protocols = append(protocols, e.Protocol)
		}
		return protocols
	}
	for name := range strings.SplitSeq(*rated, ",") {
		if all.Protocol(name) == nil {
			t.Fatalf("-protocols: there is no protocol %q", name)
		}
		protocols = append(protocols, all.Protocol(name))
	}
	return protocols
}

func ratesTable(columns ...*rating) string {
	var b strings.Builder
	w := tabwriter.NewWriter(&b, 0, 0, 3, ' ', 0)
	row := func(name string, cell func(*rating) any) {
		for _, r := range columns {
			name += fmt.Sprint("\t", cell(r))
		}
		fmt.Fprintln(w, name)
	}
	kinds := func(indent string, kinds []flawKind) {
		for _, kind := range kinds {
			row(indent+string(kind), func(r *rating) any { return r.share(r.kinds[kind]) })
		}
	}
	fmt.Fprintf(w, "faults\t1 to %d\t1 to %d\tboth\n", shortMix.faultsMax, longMix.faultsMax)
	row("cards", func(r *rating) any { return r.cards })
	row("wrong", func(r *rating) any { return r.share(r.wrong) })
	row("wrong, counting old faults", func(r *rating) any { return r.share(r.wrongOrOld) })
	kinds("  ", wrongKinds)
	kinds("", shortKinds)
	row("fixes offered", func(r *rating) any { return r.fixes })
	row("runs without a verdict", func(r *rating) any { return r.unfinished })
	w.Flush()
	return b.String()
}
