package answer_test

import (
	"flag"
	"fmt"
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
var (
	wrongMax = map[string]int{shortMix.name: 15, longMix.name: 80}
	kindMax  = map[flawKind]int{falseGreen: 2, falseAlarm: 2, falseFix: 0}
)

// A rating counts cards.
type rating struct {
	cards, wrong, fixes int
	unfinished          int // runs that hit a limit, and so have no verdict
	kinds               map[flawKind]int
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
	for m, r := range []*rating{short, long} {
		rate(t, []mix{shortMix, longMix}[m], r, both)
	}
	t.Log("\n" + ratesTable(short, long, both))
	for name, r := range map[string]*rating{shortMix.name: short, longMix.name: long} {
		if 1000*r.wrong > wrongMax[name]*r.cards {
			t.Errorf("%s of the %s mix are wrong; the target is %d in 1,000", r.share(r.wrong), name, wrongMax[name])
		}
	}
	for kind, most := range kindMax {
		if n := both.kinds[kind]; 1000*n > most*both.cards {
			t.Errorf("%s: %s; the target is %d in 1,000", kind, both.share(n), most)
		}
	}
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
	kinds("  ", wrongKinds)
	kinds("", shortKinds)
	row("fixes offered", func(r *rating) any { return r.fixes })
	row("runs without a verdict", func(r *rating) any { return r.unfinished })
	w.Flush()
	return b.String()
}
