package challenge

import (
	"slices"
	"strings"
	"testing"
)

func TestRulesAreDescribedInPlainWords(t *testing.T) {
	c := of(t, "cluster raft-small nodes=5 seed=1\nrun 1ms\n", `goal leader n3 term=2
goal gap commit <= 500ms
goal not committed red
goal violated election-safety
when nodes=3 no-op=false count-old-terms=true latency=5ms
budget crash=1 partition=2 propose=3 set=2
with propose value=red
with set latency=1ms..50ms no-op=true
judge
actions 4
lock n3
within 2500ms
seeds 7
`)
	got := c.Rules.Told(c.Start.Cluster.Protocol)
	want := Told{
		Reach: []string{
			"n3 is the leader of term 2",
			"Longest time without a change in committed entries: at most 500 ms",
			"Red is not committed",
			"The invariant “At most one leader per term” is violated",
		},
		May: []Allowed{
			{"crash", "Crash a server", "once"},
			{"partition", "Partition the network", "up to 2 times"},
			{"propose", "Make a server propose (value red)", "up to 3 times"},
			{"set", "Change a setting (latency 1ms..50ms, no op true)", "up to 2 times"},
		},
		Besides: []string{
			"You can take 4 actions in total.",
			"You can’t act on n3, or cut, slow or hold its links.",
			"This run has 3 nodes.",
			"This run turns off no-op (a new leader appends a no-op entry).",
			"The injected bug: a leader commits entries from earlier terms by counting replicas.",
			"This run sets latency to 5ms (one-way network latency).",
			"You have 2.5 s of simulated time.",
			"The result is checked only when time is up.",
		},
		Chance: "Your solution must also pass with 7 other random seeds.",
	}
	if !slices.Equal(got.Reach, want.Reach) || !slices.Equal(got.May, want.May) || !slices.Equal(got.Besides, want.Besides) || got.Chance != want.Chance {
		t.Errorf("expected\n%q\ngot\n%q", want, got)
	}
}

func TestACommandNamedByANounIsDescribedWithAVerb(t *testing.T) {
	c := of(t, "cluster kafka seed=1\nrun 1ms\n", "goal acknowledged\nbudget partitions=1 stall=1\n")
	want := []Allowed{{"partitions", "Make a controller add partitions", "once"}, {"stall", "Make a consumer stall", "once"}}
	if got := c.Rules.Told(c.Start.Cluster.Protocol).May; !slices.Equal(got, want) {
		t.Errorf("expected %q, got %q", want, got)
	}
}

func TestAFractionIsRoundedDownToTenthsOfAPercent(t *testing.T) {
	c := of(t, "cluster rpc service=1 seed=1\ncommand n1 fail share=5%\nload c1 get every=10ms count=300\n", "goal success c1 >= 99%\ngoal success c1 >= 99.95%\nbudget crash=1\nwithin 10s\njudge\n")
	w, err := c.World()
	if err != nil {
		t.Fatal(err)
	}
	w.Run(c.Until())
	for i, want := range []string{"Success rate for c1: 96.3% (goal: at least 99%)", "Success rate for c1: 96.3333% (goal: at least 99.95%)"} {
		if got := c.Stands(w)[i].Near; got != want {
			t.Errorf("expected %q, got %q", want, got)
		}
	}
}

func TestEveryKindOfGoalReportsItsProgressAndHowCloseItCame(t *testing.T) {
	const (
		writes = "cluster raft nodes=3 client=1 seed=1\ncommand n1 campaign\nrun until=leader n1\nload c1 put key=x value=v% think=50ms\nrun 500ms\n"
		banks  = "cluster twophase seed=1\nrun 1ms\n"
	)
	for _, x := range []struct{ start, goal, attempt, first, last, told string }{
		{writes, "unavailable >= 1s", "partition n1 | n2 n3\nat 700ms heal", "Longest time without a response: 56 ms so far", "Longest time without a response: 369 ms so far", "Longest time without a response: 369 ms (goal"},
		{writes, "acknowledged c1 = 90", "", "Acknowledged operations for c1: 5 (goal: exactly 90)", "Acknowledged operations for c1: 26 (goal: exactly 90)", "Acknowledged operations for c1: 26 (goal: exactly 90)."},
		{writes, "acknowledged c1 = 2", "", "Acknowledged operations for c1: 5 (goal: exactly 2)", "Acknowledged operations for c1: 26 (goal: exactly 2)", "Acknowledged operations for c1: 5 (goal: exactly 2)."},
		{writes, "gap acknowledged <= 10ms", "", "Longest time without a change in acknowledged operations: 10", "Longest time without a change in acknowledged operations: 10", "Longest time without a change in acknowledged operations: 10"},
		{writes, "downtime n2 >= 5s", "crash n2", "n2's downtime: 0 s (goal: at least 5 s)", "n2's downtime: 1.99 s (goal: at least 5 s)", "n2's downtime: 2 s (goal: at least 5 s)."},
		{writes, "leader n3 >= 5s", "crash n1", "Time for which n3 is the leader: 0 s (goal: at least 5 s)", "Time for which n3 is the leader: 1.", "Time for which n3 is the leader: 1."},
		{writes, "leader n3 term=9", "crash n1", "Still to achieve: n3 is the leader of term 9", "Still to achieve: n3 is the leader of term 9", "Goal never met: n3 is the leader of term 9. Closest result: n3 is the leader."},
		{writes, "not leader n1\ngoal leaders = 1\ngoal crashed n2", "crash n1", "Still to achieve: leadership is not held by n1", "True for now: leadership is not held by n1", "Goal never met: n2 is down."},
		{writes, "violated election-safety", "", "The invariant “At most one leader per term” still holds", "The invariant “At most one leader per term” still holds", "The invariant “At most one leader per term” was never violated."},
		{writes, "not linearizable", "", "Still to achieve: the history is not linearizable", "Still to achieve: the history is not linearizable", "Goal never met: the history is not linearizable."},
		{banks, "blocked n2 >= 10s", "", "Time for which n2 is blocked: 0 s (goal: at least 10 s)", "Time for which n2 is blocked: 0 s (goal: at least 10 s)", "Time for which n2 is blocked: 0 s (goal: at least 10 s)."},
	} {
		c := of(t, x.start, "goal "+x.goal+"\nbudget crash=1 partition=1 heal=1\nwithin 2s\n")
		w, err := c.World()
		if err != nil {
			t.Fatal(err)
		}
		if got := c.Stands(w)[0].Near; !strings.HasPrefix(got, x.first) {
			t.Errorf("%s: at the start want %q, got %q", x.goal, x.first, got)
		}
		acts, err := c.Actions(x.attempt)
		if err != nil {
			t.Fatal(err)
		}
		for _, a := range acts {
			w.RunTo(a.At)
			if err := w.Apply(a.Action); err != nil {
				t.Fatal(err)
			}
		}
		w.RunTo(c.from)
		for w.Onward(c.Until()) {
		}
		if got := c.Stands(w)[0].Near; !strings.HasPrefix(got, x.last) {
			t.Errorf("%s: at the end want %q, got %q", x.goal, x.last, got)
		}
		if got := tried(t, c, x.attempt).Says; !strings.HasPrefix(got, x.told) {
			t.Errorf("%s: for the failed attempt want %q, got %q", x.goal, x.told, got)
		}
	}
}

func TestAGoalNamesItsWindowOfTime(t *testing.T) {
	c := of(t, "cluster rpc service=1 seed=1\nrun 1ms\n", `goal success c1 until=10000ms >= 99%
goal success c1 since=20s >= 99%
goal p99 since=500ms until=3s <= 1s
budget crash=1
judge
`)
	want := []string{"Success rate for c1 before 10 s: at least 99%", "Success rate for c1 after 20 s: at least 99%", "p99 latency between 500 ms and 3 s: at most 1 s"}
	if got := c.Rules.Told(c.Start.Cluster.Protocol).Reach; !slices.Equal(got, want) {
		t.Errorf("expected %q, got %q", want, got)
	}
}
