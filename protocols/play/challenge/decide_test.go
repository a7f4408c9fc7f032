package challenge

import (
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/mutex"
	"quorumlab/protocols/sim"
)

func TestDecideNeedsItsOwnBudgetAndRespectsLocks(t *testing.T) {
	p := mutex.Protocol
	p.Decisions = []engine.Decision{{Name: "enter", Help: "whether to enter", Options: []engine.Option{{Name: "wait"}, {Name: "now"}}}}
	w, err := sim.New(&p, sim.Options{})
	if err != nil {
		t.Fatal(err)
	}
	decide := sim.Decide{Node: engine.ID('n', 1), Decision: "enter", Option: "now"}
	for rules, want := range map[string]string{
		"budget command=9 choose=9 crash=9": "decide is not allowed in this challenge",
		"budget decide=1\nlock n1":          "n1 is locked",
		"budget decide=1":                   "",
	} {
		r, err := Parse(&p, "goal crashed n1\n"+rules)
		if err != nil {
			t.Fatal(err)
		}
		if err := r.Allow(w, nil, decide); (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %q", rules, err, want)
		}
	}
	if got := verbPhrase(&p, "decide"); got != "make a node’s next decision" {
		t.Errorf("the budget reads %q", got)
	}
	if _, err := Parse(&mutex.Protocol, "goal crashed n1\nbudget decide=1"); err == nil {
		t.Error("a protocol without decisions has a budget for them")
	}
}
