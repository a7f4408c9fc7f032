package paxos

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/runtest"
	"quorumlab/protocols/search"
	"quorumlab/protocols/sim"
)

// pending returns every delivery and timeout that could come next, and the messages among them.
func pending(w *sim.World) (steps []sim.Action, inFlight []engine.Envelope) {
	for _, m := range w.InFlight() {
		steps, inFlight = append(steps, sim.Deliver{Msg: m.ID}), append(inFlight, engine.Envelope{From: m.From, To: m.To, Body: m.Body})
	}
	for _, id := range w.Global().IDs {
		for _, t := range w.Timers(id) {
			steps = append(steps, sim.Fire{Node: id, Timer: t.Body})
		}
	}
	return steps, inFlight
}

func twoProposals(t *testing.T, settings string) *sim.Recording {
	return runtest.Passes(t, &Protocol, "cluster paxos "+settings+"\ncommand n1 propose value=foo\ncommand n2 propose value=bar\n").Main().Recording()
}

// A value that outcomes omits counts as proven unreachable, so no schedule may learn it. Odd seeds also crash and restart servers.
func TestNoScheduleLearnsAValueThatWasRuledOut(t *testing.T) {
	ruledOut := 0
	for _, settings := range []string{"nodes=2", "learn=proposer", "learn=all", "nodes=4 learn=proposer", "nodes=5 learn=proposer"} {
		start := twoProposals(t, settings).Head()
		for seed := range uint64(400) {
			w, r := start.Checkpoint(), engine.Stream(seed, 0, 0, 0)
			allowed := []string{"foo", "bar"}
			for range 150 {
				steps, inFlight := pending(w)
				g := w.Snapshot(nil).Running // includes the disks of crashed servers
				values, decided := outcomes(g, inFlight)
				allowed = slices.DeleteFunc(allowed, func(v string) bool { return !slices.Contains(values, v) })
				if decided {
					if len(allowed) == 0 {
						t.Fatalf("%s, seed %d: %v was ruled out earlier", settings, seed, values)
					}
					break
				}
				ruledOut += 2 - len(values)
				for _, v := range choices(g) {
					if !slices.Contains(values, v) {
						t.Fatalf("%s, seed %d: %s is a choice, but is ruled out", settings, seed, v)
					}
				}
				if ids := w.Global().IDs; seed%2 == 1 && r.IntN(8) == 0 {
					i := r.IntN(len(ids))
					if steps = []sim.Action{sim.Crash{Node: ids[i]}}; w.Global().Nodes[i] == nil {
						steps[0] = sim.Restart{Node: ids[i]}
					}
				}
				if len(steps) == 0 {
					break
				}
				if err := w.Apply(steps[r.IntN(len(steps))]); err != nil {
					t.Fatal(err)
				}
			}
		}
	}
	if ruledOut < 1000 {
		t.Errorf("only %d undecided states had a value ruled out", ruledOut)
	}
}

func valency(t *testing.T, rec *sim.Recording) *search.Valence {
	t.Helper()
	v, err := search.Valency(rec)
	if err != nil {
		t.Fatal(err)
	}
	return v
}

func TestTheOutlookOfAStepIsTheOutlookAfterTakingIt(t *testing.T) {
	for _, settings := range []string{"learn=proposer", "learn=all", "nodes=5 learn=proposer"} {
		for seed := range uint64(2) {
			rec, r := twoProposals(t, settings), engine.Stream(seed, 0, 0, 0)
			for v, n := valency(t, rec), 0; !v.Decided && n < 20; n++ {
				if steps, _ := pending(rec.Head()); len(v.Next) != len(steps) || v.Unknown != nil {
					t.Fatalf("%s, seed %d: %v, with %d of %d steps", settings, seed, v.Outlook, len(v.Next), len(steps))
				}
				step := v.Next[r.IntN(len(v.Next))]
				if err := rec.Act(step.Action); err != nil {
					t.Fatal(err)
				}
				if v = valency(t, rec); v.String() != step.String() {
					t.Fatalf("%s, seed %d: %v was marked %q, but leads to %q", settings, seed, step.Move, step.Outlook, v.Outlook)
				}
			}
		}
	}
}

func TestValency(t *testing.T) {
	const duel = "cluster paxos latency=10ms backoff=5ms seed=1\ncommand n1 propose value=foo\nrun 15ms\ncommand n2 propose value=bar\n"
	const one = "cluster paxos latency=10ms\ncommand n1 propose value=foo\n"
	for text, want := range map[string]string{
		"cluster paxos\n":                      "no value can be decided",
		one:                                    "univalent: only foo",
		one + "run 1s\n":                       "decided: foo",
		one + "crash n1\n":                     "no value can be decided",
		one + "run 25ms\ncrash n1\ncrash n2\n": "univalent: only foo",
		duel:                                   "bivalent: bar or foo",
		duel + "crash n3\n":                    "bivalent: bar or foo",
		duel + "run 21ms\n":                    "univalent: only foo", // although the duel goes on forever

		// With a bug nothing is ruled out, and the states never run out.
		"cluster paxos latency=10ms backoff=5ms forgets-promise=true seed=1\ncommand n1 propose value=foo\nrun 15ms\ncommand n2 propose value=bar\nrun 21ms\n": "possible: foo; unknown: bar",
	} {
		if got := valency(t, runtest.Passes(t, &Protocol, text).Main().Recording()).String(); got != want {
			t.Errorf("got %q, want %q for\n%s", got, want, text)
		}
	}
}
