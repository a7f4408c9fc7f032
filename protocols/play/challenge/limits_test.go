package challenge

import (
	"strings"
	"testing"
)

// c1 writes continuously to three servers. The player takes over at about 0.5 s.
const writing = "cluster raft nodes=3 client=1 seed=1\ncommand n1 campaign\nrun until=leader n1\n" +
	"load c1 put key=x value=v% think=50ms\nrun 500ms\n"

func TestOnlyGoalsThatLaterEventsCanUndoWaitForTheDeadline(t *testing.T) {
	for goal, want := range map[string]bool{
		"success >= 99%":               true,
		"success <= 10%":               true,
		"p99 >= 1s":                    true,
		"rate >= 5":                    true,
		"linearizable":                 true,
		"causal":                       true,
		"not violated election-safety": true,
		"violations = 0":               true,
		"downtime n1 <= 1s":            true,
		"not unavailable >= 1s":        true,
		"not crashed n1":               true,

		"not linearizable":         false,
		"violated election-safety": false,
		"leaders = 0":              false,
		"leaders = 1":              false,
		"not leader n1":            false,
		"leader n1":                false,
		"unavailable >= 1s":        false,
		"leader n3 >= 1s":          false,
	} {
		if got := of(t, writing, "goal "+goal).DecidedAtDeadline(); got != want {
			t.Errorf("%s: decided at the deadline: got %t, want %t", goal, got, want)
		}
	}
}

func TestALimitMustStillHoldAtTheDeadline(t *testing.T) {
	const outage = "at 1s partition n1 | n2 | n3"
	for _, x := range []struct{ goals, attempt, miss string }{
		{"p99 <= 200ms", "", ""},
		{"p99 <= 200ms", outage, "p99 latency: "},
		{"not crashed n1", "at 2s crash n1", "Goal not met at the end: n1 is running."},
		{"crashed n2\ngoal downtime n2 <= 500ms", "crash n2", "n2's downtime: 2 s (goal: at most 500 ms)."},
		{"crashed n2\ngoal downtime n2 <= 500ms", "crash n2\nat 700ms restart n2", ""}, // n2 need not stay down
		{"crashed n2\ngoal downtime n2 <= 500ms", "crash n2\nat 2s restart n2", "n2's downtime: 1.4"},
		{"crashed n2\ngoal downtime n2 <= 500ms", "", "Goal never met: n2 is down."},
	} {
		c := of(t, writing, "goal "+x.goals+"\nbudget crash=1 restart=1 partition=1\nwithin 2s")
		switch v := tried(t, c, x.attempt); {
		case x.miss == "" && (!v.Reached || v.At != c.Until()):
			t.Errorf("%q after %q: want a win at the deadline, got %s", x.goals, x.attempt, v.Text)
		case x.miss != "" && (v.Reached || !strings.HasPrefix(v.Says, x.miss)):
			t.Errorf("%q after %q: want the miss %q, got %+v", x.goals, x.attempt, x.miss, v)
		}
	}
}

func TestAGoalThatIsTrueForNowSaysWhatIsAwaited(t *testing.T) {
	const leads = "True for now: n1 is the leader"
	for rules, want := range map[string]string{
		"goal leader n1":                      leads,
		"goal leader n1\njudge":               leads + ". It must also be true at the deadline",
		"goal leader n1\ngoal crashed n2":     leads + ". The other goals must be true at the same time",
		"goal leader n1\ngoal not crashed n2": leads + ". The attempt is decided at the deadline",
		"goal leader n1\nseeds 5":             leads + ". The attempt must also pass with 5 other seeds",
		"goal violations = 0":                 "Invariant violations: 0 (goal: exactly 0). It must also be true at the deadline",
	} {
		c := of(t, writing, rules)
		w, err := c.World()
		if err != nil {
			t.Fatal(err)
		}
		if got := c.Stands(w)[0]; got.Near != want || !strings.HasPrefix(got.Met, "Goal met") {
			t.Errorf("%q: got %+v, want %q", rules, got, want)
		}
		if c.DecidedAtDeadline() && c.Reached(w) {
			t.Errorf("%q is reached before the deadline", rules)
		}
	}
}

func TestAnAchievedGoalStaysAchievedWhileTheLimitsAreAwaited(t *testing.T) {
	const decided = ". The attempt is decided at the deadline"
	for rules, want := range map[string]string{
		"goal crashed n2\ngoal not crashed n1":        "Achieved earlier: n2 is down" + decided,
		"goal leaders = 0\ngoal not crashed n1":       "Achieved earlier. Leaders: exactly 0" + decided,
		"goal crashed n2\nseeds 5":                    "Achieved earlier: n2 is down. The attempt must also pass with 5 other seeds",
		"goal crashed n2\ngoal not crashed n1\njudge": "Still to achieve: n2 is down",
	} {
		c := of(t, writing, rules).Achieved()
		w, err := c.World()
		if err != nil {
			t.Fatal(err)
		}
		if got := c.Stands(w)[0]; got.Near != want || got.OK == c.Rules.Judge {
			t.Errorf("%q: got %+v, want %q", rules, got, want)
		}
	}
}

func TestTheDisplayedRulesNameEachLimit(t *testing.T) {
	for rules, want := range map[string]string{
		"goal crashed n2":                      "You have 10 s of simulated time.",
		"goal crashed n2\ngoal not crashed n1": "The goal “n1 is running” must still be true when the run ends.",
		"goal not crashed n1\njudge":           "The result is checked only when time is up.",
	} {
		if got := of(t, writing, rules).Told().Besides; got[len(got)-1] != want {
			t.Errorf("%q: got %q, want it to end with %q", rules, got, want)
		}
	}
}
