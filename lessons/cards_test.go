package lessons_test

import (
	"io/fs"
	"slices"
	"strings"
	"testing"

	"quorumlab/lessons"
	"quorumlab/protocols/all"
	"quorumlab/protocols/scenario"
	"quorumlab/wasm/answer"
)

// cardOf returns the scoreboard and the end card of a figure's branch, with a line for the conclusion, each counter and each step.
func cardOf(t *testing.T, figure, branch string) string {
	t.Helper()
	text, err := fs.ReadFile(lessons.Files, figure+".txt")
	if err != nil {
		t.Fatal(err)
	}
	source, _, _ := strings.Cut(string(text), "\n----\n")
	script, err := scenario.Parse(source, all.Protocol)
	if err != nil {
		t.Fatal(err)
	}
	result, err := scenario.Run(script)
	if err != nil {
		t.Fatal(err)
	}
	card := answer.Of(script, result.Branches[slices.IndexFunc(script.Branches, func(b scenario.Branch) bool { return b.Name == branch })])
	lines := []string{card.Verdict + ": " + card.Title + " " + card.Text}
	for _, c := range card.Counters {
		lines = append(lines, strings.TrimSpace(c.Name+": "+c.Value+" "+c.Note))
	}
	for _, step := range card.Why {
		lines = append(lines, step.Text)
	}
	return strings.Join(lines, "\n")
}

func TestEndCardsAgreeWithTheLessons(t *testing.T) {
	for _, c := range []struct {
		figure, branch string
		says           []string
	}{
		{"membership-and-snapshots/switch-at-once", "main",
			[]string{"Leaders: 2 with different majorities", "n1 has 2 of 3, and n3 has 3 of 5", "Failover time: 17 ms"}},
		{"membership-and-snapshots/new-voter", "main", []string{"One write had to wait for 675 ms"}},
		{"raft-beside-paxos/refused", "main", []string{"Failover time: 50 ms so far", "n5 starts an election in term 2.\nn1 sees term 2"}},
		{"commit-is-a-promise/count-old-terms", "main",
			[]string{"broken: n1 acknowledged red, but n5 can still overwrite it. 3 of 5 servers have red", "Writes lost: 1 red"}},
		{"commit-is-a-promise/count-old-terms", "crash", []string{"n5 wins term 5.\nn5's log does not have red"}},
		{"commit-is-a-promise/figure-8", "main", []string{"degraded: n1 leads term 4, but x=red is not committed yet. It is from term 2"}},
		{"commit-is-a-promise/figure-8", "deliver", []string{"good: ", "A majority has no-op at index 4"}},
		{"commit-or-saga/locks", "main", []string{"Total balance: unchanged\n"}},
		{"interview/as-one", "main", []string{"Total balance: unchanged\n"}},
		{"find-a-bad-run/forty-gone", "main", []string{"Total balance: $60 $40 missing", "is delayed"}},
		{"fencing/service", "main", []string{"good: "}}, // c2 only waits for the lock that c1 holds
		{"metrics/woken", "main", []string{"Time to alert: 6 min"}},
		{"retries/writers", "main", []string{"Retries: 1706 "}}, // the server receives 1,806 puts for 100 updates
	} {
		card := cardOf(t, c.figure, c.branch)
		for _, want := range c.says {
			if !strings.Contains(card, want) {
				t.Errorf("%s, branch %s, does not say %q:\n%s", c.figure, c.branch, want, card)
			}
		}
	}
}
