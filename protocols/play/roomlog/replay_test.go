package roomlog

import (
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// run carries out a script's main branch.
func run(t *testing.T, s *scenario.Script) *sim.Recording {
	t.Helper()
	r, err := s.Start(scenario.Main, nil)
	for over := false; err == nil && !over; {
		over, err = r.Step(1000)
	}
	if err != nil {
		t.Fatal(err)
	}
	return r.Recording()
}

// What a class does live, and the same as lines of a scenario, give the same run.
func TestTheScriptOfABranchGivesTheRunOfTheRoom(t *testing.T) {
	l := begin(t, 0, Entry{Scenario: "cluster mutex seed=1\nat 1ms command n2 acquire\nrun 1ms"})
	l.must(1, Entry{Is: "seek", At: saw(2_000)})
	l.must(1, play)
	l.later(3_000)
	l.must(1, Entry{Is: "act", Do: "command n1 acquire"})
	l.later(5_000)
	l.must(1, crash("n3"))
	l.must(1, crash("n3")) // which the run refuses
	l.later(20_000)
	l.must(1, pause)

	live, err := scenario.Parse("cluster mutex seed=1\nat 1ms command n2 acquire\nrun 4ms\ncommand n1 acquire\nrun 5ms\ncrash n3\nrun 20ms", lookup)
	if err != nil {
		t.Fatal(err)
	}
	script, err := l.Script(0)
	if err != nil {
		t.Fatal(err)
	}
	again, err := scenario.Parse(script.String(), lookup)
	if err != nil {
		t.Fatal(err)
	}
	want, got := run(t, live).Head(), run(t, again).Head()
	if got.Hash() != want.Hash() || got.Count() != want.Count() || got.Now() != engine.Time(30_000) {
		t.Errorf("expected %d events with hash %x, got %d with %x up to %v:\n%s", want.Count(), want.Hash(), got.Count(), got.Hash(), got.Now(), script)
	}
}

func TestTheSessionGivesTheRunsOfAllBranches(t *testing.T) {
	l := begin(t, 0, Entry{Scenario: "cluster mutex seed=1\ncommand n2 acquire"})
	l.must(1, Entry{Is: "seek", At: saw(5_000)})
	first := l.must(1, act("command n1 acquire")).N
	l.must(1, crash("n3"))
	l.must(1, Entry{Is: "seek", At: saw(30_000)})
	l.must(1, Entry{Is: "branch", At: saw(5_000), Upto: first, Acts: []string{"at 7ms crash n2"}})
	l.must(1, Entry{Is: "seek", At: saw(40_000)})
	l.must(1, Entry{Is: "branch", From: 1, At: saw(20_000)})
	l.must(1, Entry{Is: "act", B: 2, Do: "restart n2"})

	session, err := l.Session(0)
	if err != nil {
		t.Fatal(err)
	}
	again, err := scenario.Parse(session.String(), lookup)
	if err != nil {
		t.Fatal(err)
	}
	var parent *scenario.Runner
	for b := range l.Branches() {
		alone, err := l.Script(b)
		if err != nil {
			t.Fatal(err)
		}
		r, err := again.Start(BranchName(b), parent)
		for over := false; err == nil && !over; {
			over, err = r.Step(1000)
		}
		if err != nil {
			t.Fatalf("branch %d: %v in\n%s", b, err, session)
		}
		if got, want := r.Recording().Head(), run(t, alone).Head(); got.Hash() != want.Hash() || got.Actions() != len(l.Acts(b)) {
			t.Errorf("branch %d: expected the run of\n%s\ngot another from\n%s", b, alone, session)
		}
		parent = r
	}
}

func TestTheScriptOfARoomThatStandsAmidAMomentEndsBeforeIt(t *testing.T) {
	l := begin(t, 0, Entry{Scenario: "cluster mutex seed=1\ncommand n2 acquire"})
	whole, err := l.Record(0)
	if err != nil {
		t.Fatal(err)
	}
	if err := l.Acts(0)[0].Do(whole); err != nil {
		t.Fatal(err)
	}
	for whole.Next(second) {
	}
	last := whole.Head().Count()
	l.must(1, Entry{Is: "seek", At: &sim.Position{At: whole.PositionOf(last).At}})
	script, err := l.Script(0)
	if err != nil {
		t.Fatal(err)
	}
	if n := run(t, script).Head().Count(); n != last-1 {
		t.Errorf("expected all events but the last, which is the %dth, got %d", last, n)
	}
}

func TestTheScriptOfARunThatHasBrokenExpectsThat(t *testing.T) {
	l := begin(t, 0, Entry{Scenario: "cluster mutex no-replies=true seed=1\nload n1,n2 acquire every=5ms"})
	l.must(1, Entry{Is: "seek", At: saw(second)})
	script, err := l.Script(0)
	if err != nil || !strings.Contains(script.String(), "expect violated mutual-exclusion") {
		t.Errorf("expected a script that expects the violation, got %v (%v)", script, err)
	}
}

// n2's request to n1 is n2.1. Whoever owns n3 can't have it.
func TestTheRunRefusesAnOwnersActOnAMessageForAnotherNode(t *testing.T) {
	l := begin(t, 2, Entry{Scenario: "cluster mutex seed=1\ncommand n2 acquire"})
	l.must(1, Entry{Is: "own", Node: "n1", P: 2})
	l.must(1, Entry{Is: "own", Node: "n3", P: 3})
	l.must(3, Entry{Is: "act", Do: "deliver n2.1", Node: "n3"})
	l.must(2, Entry{Is: "act", Do: "deliver n2.1", Node: "n1"})
	l.must(2, Entry{Is: "act", Do: "deliver n2.1", Node: "n1"})
	l.must(1, Entry{Is: "act", Do: "drop n2.2", Node: "n2"}) // not as an owner
	rec, err := l.Record(0)
	if err != nil {
		t.Fatal(err)
	}
	refused := []bool{false, true, false, true, false} // the second delivery comes too late
	for i, a := range l.Acts(0) {
		if err := a.Do(rec); (err != nil) != refused[i] {
			t.Errorf("act %d, %s for %v: got %v", i, sim.Line(a.Action), a.For, err)
		}
	}
}
