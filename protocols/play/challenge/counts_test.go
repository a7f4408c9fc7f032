package challenge

import (
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	raftsmall "quorumlab/protocols/models/raft-small"
	"quorumlab/protocols/scenario"
)

func TestAnAttemptStartsWithTheChosenNumberOfNodes(t *testing.T) {
	start, err := scenario.Parse("cluster raft-small server=3\n", func(string) *engine.Protocol { return &raftsmall.Protocol })
	if err != nil {
		t.Fatal(err)
	}
	rules, err := Parse(&raftsmall.Protocol, "goal crashed n5\nbudget crash=1\nwith cluster server=3..5\n")
	if err != nil {
		t.Fatal(err)
	}
	if all := rules.Settings(start); len(all) != 1 || !all[0].Nodes || all[0].Own != "3" || strings.Join(all[0].Values, " ") != "3 4 5" {
		t.Errorf("unexpected choices of node counts: %+v", all)
	}
	c, err := New(start, rules)
	if err != nil {
		t.Fatal(err)
	}
	for attempt, reached := range map[string]bool{"cluster server=5\nat 5ms crash n5": true, "cluster server=4\nat 5ms crash n4": false} {
		five, actions, err := c.Chosen(attempt)
		if err != nil {
			t.Fatal(err)
		}
		acts, err := five.Actions(actions)
		if err != nil {
			t.Fatal(err)
		}
		trial, err := five.Judge(acts)
		if err != nil {
			t.Fatal(err)
		}
		for !trial.Step(1000) {
		}
		if v := trial.Verdict(); v.Reached != reached {
			t.Errorf("%q: %s", attempt, v.Text)
		}
	}
	for attempt, want := range map[string]string{
		"cluster server=6": "line 1, column 9: cluster: server: expected a number from 3 to 5, not 6",
		"cluster client=1": "line 1, column 9: cluster: the rules do not allow choosing client=1",
	} {
		if _, _, err := c.Chosen(attempt); err == nil || err.Error() != want {
			t.Errorf("%q: expected %q, not %v", attempt, want, err)
		}
	}
	for line, want := range map[string]string{
		"with cluster judge=1..2":   "raft-small has no role judge",
		"with cluster server=2":     "server: expected a range between",
		"with cluster server=3..99": "server: expected a range between",
	} {
		if _, err := Parse(&raftsmall.Protocol, "goal leader\n"+line); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: expected %q, not %v", line, want, err)
		}
	}
}
