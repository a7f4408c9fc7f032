package snapshot

import (
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/search"
	"quorumlab/protocols/sim"
)

func TestConformance(t *testing.T) {
	enginetest.Run(t, &Protocol, enginetest.Draw(randomCommand), enginetest.Reconfigures(), enginetest.Recovers(enginetest.Recovery{
		Scenario: "cluster snapshot latency=5ms seed=1\nload n1 send n2 1 every=500ms\nload n2 send n1 1 every=500ms\nload n3 snapshot every=500ms\nrun 1s",
		Within:   100 * engine.Millisecond, // there are no timeouts: a few round trips
		Window:   3 * engine.Second,
		Blocks: func(o enginetest.Outage, client string) string {
			if client == "n3" && !o.Returned {
				return "a snapshot needs a marker from every process"
			}
			return ""
		},
	}))
}

// randomCommand returns a snapshot 25% of the time, and otherwise a transfer that is usually valid.
func randomCommand(r *engine.Rand, to engine.NodeID, members []engine.NodeID) any {
	if r.IntN(4) == 0 {
		return Snapshot{}
	}
	return Send{members[r.IntN(len(members))], 1 + r.IntN(60)}
}

func TestScenariosRunAsTheySay(t *testing.T) {
	scenariotest.Folder(t, "scenarios/*.txt", scenariotest.Only(&Protocol))
}

func TestNoOrderOfEventsCreatesOrLosesMoney(t *testing.T) {
	search.Exhaustive(t, &Protocol, search.Options{})
}

func TestASnapshotCanStartWhileThePreviousOneIsInProgress(t *testing.T) {
	n1, n2, n3 := engine.ID('n', 1), engine.ID('n', 2), engine.ID('n', 3)
	search.Exhaustive(t, &Protocol, search.Options{Commands: []engine.Asked{
		{To: n1, Event: Snapshot{}}, {To: n1, Event: Snapshot{}}, {To: n2, Event: Send{n3, 20}}, {To: n3, Event: Snapshot{}}}})
}

// Chandy and Lamport, section 3.2: each channel carries one marker, regardless of which processes initiate the snapshot.
func TestASnapshotSendsOneMarkerPerChannelAndPreservesTheTotal(t *testing.T) {
	for processes := 2; processes <= 6; processes++ {
		for seed := uint64(1); seed <= 20; seed++ {
			w, err := sim.New(&Protocol, sim.Options{Seed: seed, Counts: map[byte]int{'n': processes}, Params: Params{}, Check: true})
			if err != nil {
				t.Fatal(err)
			}
			do := func(from int, event any) {
				if err := w.Apply(sim.Command{To: engine.ID('n', from), Event: event}); err != nil {
					t.Fatal(err)
				}
			}
			for n := 1; n <= processes; n++ {
				do(n, Send{engine.ID('n', n%processes+1), 10 * n})
				if n <= 1+int(seed%2) { // one or two initiators
					do(n, Snapshot{})
				}
				do(n, Send{engine.ID('n', n%processes+1), 5})
			}
			w.Run(engine.Time(engine.Second))
			if e := w.Ending(); e != nil {
				t.Fatal(e.Text)
			}
			balances, inFlight := sums(recorded(w.Global(), 1))
			markers := w.Stats().Sent - 2*processes
			if balances+inFlight != 100*processes || markers != processes*(processes-1) {
				t.Errorf("%d processes, seed %d: %d dollars were recorded, with %d markers", processes, seed, balances+inFlight, markers)
			}
		}
	}
}

func TestBadInputReportsItsPositionAndTheAllowedValues(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"cluster snapshot nodes=7", "line 1, column 18: cluster: "},
		{"cluster snapshot marker-late=maybe", "line 1, column 18: cluster: marker-late: "},
		{"cluster snapshot\ncommand n1 send n2 0", "line 2, column 20: command: send: amount: expected at least 1, not 0"},
		{"cluster snapshot\ncommand n1 send n2", "line 2"},
		{"cluster snapshot\nexpect channels of=n1", "line 2, column 17: "},
	} {
		if _, err := scenario.Parse(c.text, scenariotest.Only(&Protocol)); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q: expected %q, got %v", c.text, c.want, err)
		}
	}
}

func TestAnInvalidTransferSendsNoMoney(t *testing.T) {
	w, err := sim.New(&Protocol, sim.Options{Seed: 1, Params: Params{}, Check: true})
	if err != nil {
		t.Fatal(err)
	}
	scenariotest.Do(t, w, "command n1 send n1 10", "command n1 send n2 101")
	w.Run(engine.Time(engine.Second))
	for i, want := range []any{NoSuchProcess{}, NotEnough{100}} {
		if op := w.Ops()[i]; op.Out != want {
			t.Errorf("operation %d: expected %#v, got %#v", op.ID, want, op.Out)
		}
	}
	if w.Stats().Sent > 0 {
		t.Error("money was sent")
	}
}

func TestARejectedTransferIsNarratedWithItsReason(t *testing.T) {
	for line, want := range map[string]string{
		"command n1 send n1 10":  "n1 rejects the transfer: it can’t send money to itself.",
		"command n1 send n2 101": "n1 rejects the transfer: it has only $100 and can’t send $101.",
	} {
		scenariotest.Says(t, &Protocol, "cluster snapshot\n"+line, want)
	}
}
