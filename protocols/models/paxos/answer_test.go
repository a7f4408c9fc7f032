package paxos

import (
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswers(t *testing.T) {
	const early, late = 0, 5 * engine.Second
	for _, c := range []struct {
		settings  string
		wait      engine.Duration
		incidents string
		verdict   engine.Verdict
		title     string
	}{
		{"", early, "Propose a rival", engine.Good, "The value bar wins: its higher ballot kept foo from being chosen"},
		{"", late, "Propose a rival", engine.Good, "The value foo wins: it was chosen before n5 asked for bar"},
		{"backoff=100ms", early, "Propose a rival", engine.Degraded, "No value wins: n1 and n5 keep preempting each other"},
		{"", early, "Kill the proposer", engine.Degraded, "Nothing is chosen, and foo is lost unless a server proposes it again"},
		{"", early, "Kill the proposer,Restart servers", engine.Good, "The value foo is chosen: 5 of 5 accepted it in ballot 6"},
		{"", late, "Kill the proposer", engine.Good, "The value foo stays chosen, although no running server knows it"},
		{"", early, "Partition 2–3", engine.Degraded, "Nothing is chosen, because n1 can't reach 3 of the 5 acceptors"},
		{"", early, "Partition 2–3,Propose a rival", engine.Degraded, "The value bar is chosen, but n1 can't reach a majority to learn it"},
	} {
		rec := stagetest.Sandbox(t, &Protocol, c.settings)
		rec.Run(rec.Head().Now() + engine.Time(c.wait))
		for title := range strings.SplitSeq(c.incidents, ",") {
			for _, in := range Protocol.Sandbox.Incidents {
				if in.Title == title && !stagetest.Press(t, rec, in, Protocol.Sandbox.Settle) {
					t.Fatalf("%s does not apply", title)
				}
			}
		}
		a := stagetest.Answer(rec)
		if a.Verdict != c.verdict || a.Title != c.title {
			t.Errorf("%s %s after %v: %v, %q", c.settings, c.incidents, c.wait, a.Verdict, a.Title)
		}
		// The agreement monitor keeps its own history of acceptances.
		value, note := "nothing", "so far"
		if p := rec.Head().Observers()[0].(*votes).chosen; p.Ballot != 0 {
			value, note = p.Value, engine.Sprint("in ballot %", p.Ballot)
		}
		if got := a.Counters[0]; got.Value != value || got.Note != note {
			t.Errorf("%s %s after %v: chosen is %s %s, expected %s %s", c.settings, c.incidents, c.wait, got.Value, got.Note, value, note)
		}
	}
}
