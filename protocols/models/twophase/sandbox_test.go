package twophase

import (
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
	"quorumlab/protocols/sim"
)

func TestKillingTheSandboxCoordinatorAtAnyMomentBlocksTheParticipants(t *testing.T) {
	box := Protocol.Sandbox
	for at := engine.Time(2 * engine.Second); at < engine.Time(2300*engine.Millisecond); at += engine.Time(15 * engine.Millisecond) {
		rec := stagetest.Sandbox(t, &Protocol, "")
		rec.Reach(at)
		stagetest.Press(t, rec, box.Incidents[0], box.Settle)
		if a := stagetest.Answer(rec); a.Title != "Nobody can decide until the coordinator is back" || a.Counters[0].Value != "3" {
			t.Errorf("after a crash at %v, %s are in doubt: %s", at, a.Counters[0].Value, a.Title)
		}
	}
}

// play presses incidents, by title, and lets each settle.
func play(t *testing.T, settings, titles string) *sim.Recording {
	rec := stagetest.Sandbox(t, &Protocol, settings)
	for title := range strings.SplitSeq(titles, ", ") {
		for _, in := range Protocol.Sandbox.Incidents {
			if in.Title == title && !stagetest.Press(t, rec, in, Protocol.Sandbox.Settle) {
				t.Fatalf("%s does not apply", title)
			}
		}
	}
	return rec
}

func TestAnswers(t *testing.T) {
	for _, c := range []struct{ settings, incidents, want string }{
		{"", "Kill the coordinator, Restart nodes", "good: t2 aborted at every participant, and its locks are released"},
		{"", "Kill after deciding", "degraded: n1 has committed t2, but no participant can know that"},
		{"", "Kill after deciding, Restart nodes", "good: t2 committed at every participant, and its locks are released"},
		{"gives-up=true", "Kill after deciding", "broken: n1 committed t2, but n2, n3 and n4 aborted it"},
		{"gives-up=true", "Kill the coordinator", "degraded: The participants aborted t2 on a guess, without n1"},
		{"", "Kill a participant", "degraded: Transactions that need n2 cannot commit"},
		{"", "Crash and partition", "degraded: n3 and n4 wait rather than guess, although t2 has committed"},
		{"", "Crash and partition, Heal the network", "degraded: n3 learned from n2 that t2 committed"},
	} {
		a := stagetest.Answer(play(t, c.settings, c.incidents))
		if got := a.Verdict.String() + ": " + a.Title; got != c.want {
			t.Errorf("%s %s: got %q, want %q", c.settings, c.incidents, got, c.want)
		}
	}
}

func TestARemovedParticipantLeavesTheTotalUnknown(t *testing.T) {
	rec := stagetest.Sandbox(t, &Protocol, "")
	stagetest.Press(t, rec, engine.Incident{Lines: func(*engine.Snapshot) []string { return []string{"remove n4"} }}, 3*engine.Second)
	if a := stagetest.Answer(rec); len(a.Lost) != 1 || !strings.HasPrefix(a.Title, "The accounts of n4 are gone") || a.Counters[4].Value != "–" {
		t.Errorf("got %q, %d lost, and a total of %s", a.Title, len(a.Lost), a.Counters[4].Value)
	}
}

func TestTheStageShowsTheBlockedTransfer(t *testing.T) {
	s := engine.DrawScene(&Protocol, play(t, "", "Kill the coordinator").Head().Snapshot(nil))
	stagetest.Shows(t, s, "c1", "t1 committed", "t2 outcome unknown[caution]")
	stagetest.Shows(t, s, "n1", "t2 votes n2 ?[missing] n3 ?[missing] n4 ?[missing] none arrived", "log, t1 commit[committed] end[committed]",
		"log, t2 no decision record[missing]")
	stagetest.Shows(t, s, "n2", "alice $80 $60 if t2 commits", "t2 vote Yes", "log, t2 prepared[caution] ?[missing]", "alice locked by t2 in doubt")
	stagetest.Shows(t, s, "@transaction", "alice pays $10", "each to bob and carol.")
}

func TestTheStageShowsAnOrderWithoutDollars(t *testing.T) {
	s := stagetest.File(t, &Protocol, "scenarios/order-blocked.txt", 500*engine.Millisecond)
	stagetest.Shows(t, s, "@transaction", "card −40, shop +40, chairs −1, sold +1, places −1, parcels +1")
	stagetest.Shows(t, s, "n3", "chairs 1 0 if o1 commits", "sold 0 1 if o1 commits")
}

func TestAccountsThatMayCountDifferentThingsAreNotAddedUp(t *testing.T) {
	s := stagetest.Text(t, &Protocol, "cluster twophase nodes=3\ndisk n2 accounts=card:100,shop:0\ndisk n3 accounts=chairs:1,sold:0\nrun 1ms\n")
	stagetest.Shows(t, s, "n3", "chairs 1")
	if total := engine.AnswerOf(&Protocol, &s.Snapshot).Counters[4].Value; total != "unchanged" {
		t.Errorf("before any transaction, the total is %s", total)
	}
}

func TestTheStageShowsOnlyRecordsThatReachedTheDisk(t *testing.T) {
	const crash = "cluster twophase fsync=5ms seed=7\ncommand n1 begin from=n2.alice to=n3.bob amount=40\n" +
		"run until=prepared n2 limit=1s\nrun until=unsynced n1 limit=1s\ncrash n1 disk="
	stagetest.Shows(t, stagetest.Text(t, &Protocol, crash+"kept\n"), "n1", "log, t1 commit[committed]")
	stagetest.Shows(t, stagetest.Text(t, &Protocol, crash+"lost\n"), "n1", "log, t1 no decision record[missing]")
}

func TestTheSandboxKeepsCommittingAcrossCheckpoints(t *testing.T) {
	rec := stagetest.Sandbox(t, &Protocol, "")
	for n := 2; n <= 36; n++ {
		rec.Run(engine.Time(n-1)*engine.Time(1080*engine.Millisecond) + engine.Time(500*engine.Millisecond))
		s := rec.Head().Snapshot(nil)
		if got, acked := stagetest.Answer(rec).Counters[3].Value, s.History.Totals(0).Acknowledged; acked != n || got != engine.Sprint("%", n) {
			t.Fatalf("of %d transfers, %d are acknowledged and %s counted", n, acked, got)
		}
		stagetest.Shows(t, engine.DrawScene(&Protocol, s), "n3", engine.Sprint("log, t% prepared[committed] commit[committed]", n-1))
	}
}
