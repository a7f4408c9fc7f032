package cause_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/stagetest"
	"quorumlab/protocols/models/abd"
	"quorumlab/protocols/sim"
)

// Outage and Cut read only the actions' texts. The simulator knows the state of each node and link.
func TestFaultsInEffectAgreeWithTheSimulator(t *testing.T) {
	forms := []string{"crash A", "restart A", "pause A for=300ms", "resume A", "lose A", "isolate A", "cut A B", "cut A B both=true",
		"heal", "heal A B", "partition A | B C", "partition n1 n2 n3 | n4 n5"}
	random, rec := rand.New(rand.NewPCG(1, 0)), stagetest.Sandbox(t, &abd.Protocol, "server=5")
	for range 600 {
		w := rec.Head()
		ids := w.Snapshot(nil).OfRole("server")
		random.Shuffle(len(ids), func(i, j int) { ids[i], ids[j] = ids[j], ids[i] })
		line := strings.NewReplacer("A", ids[0].String(), "B", ids[1].String(), "C", ids[2].String()).Replace(forms[random.IntN(len(forms))])
		words, _ := engine.Words(line)
		action, err := w.ParseAction(words)
		if err != nil {
			t.Fatal(err)
		}
		if rec.Act(action) != nil { // such as the restart of a running node
			continue
		}
		rec.Run(w.Now() + engine.Time(100*engine.Millisecond))
		s := w.Snapshot(nil)
		for _, a := range ids {
			if m, got := s.Member(a), cause.Outage(s.Past.Actions(), a); got.Happened() != (m.Down || m.Paused) {
				t.Fatalf("after %s, %+v has the outage %q", line, m, got.Text)
			}
			how := cause.Absence(s, a)
			for _, b := range ids {
				want := slices.ContainsFunc(w.Links(), func(l sim.LinkView) bool {
					return l.State == sim.LinkCut && (l.From == a && l.To == b || l.From == b && l.To == a)
				})
				if how == "is isolated" && a != b && cause.Runs(s, b) && !want {
					t.Fatalf("after %s, %v is isolated, although it reaches %v", line, a, b)
				}
				if got := cause.Cut(s.Past.Actions(), a, b); got.Happened() != want {
					t.Fatalf("after %s, the link between %v and %v is cut by %q", line, a, b, got.Text)
				}
			}
		}
		if w.Ending() != nil { // an erased replica can violate an invariant
			rec = stagetest.Sandbox(t, &abd.Protocol, "server=5")
		}
	}
}
