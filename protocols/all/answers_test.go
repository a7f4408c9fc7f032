package all_test

import (
	"strings"
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

// The small engines' answers, with values that follow from their algorithms. The larger ones test theirs in their own packages.
func TestAnswersOfTheSmallEngines(t *testing.T) {
	for _, want := range []struct {
		protocol, settings string
		incident           int
		verdict            engine.Verdict
		title, counter     string
	}{
		{"generals", "", 0, engine.Broken, "n1 attacked alone", "Lone attacks: 4"},
		{"generals", "messages=2", 0, engine.Broken, "n2 attacked alone", "Joint attacks: 0"},
		{"generals", "", 2, engine.Degraded, "only by calling off attacks", "Attacks called off: 4"},
		{"board", "", 0, engine.Broken, "c2's reply is shown before", "Clock difference: 800 ms"},
		{"board", "stamps=lamport", 0, engine.Good, "shown after", "Out of causal order: 0"},
		{"ring", "numbers=6,5,4,3,2,1", 1, engine.Good, "n1 wins", "Messages: 27"}, // n(n+1)/2 + n
		{"ring", "numbers=1,2,3,4,5,6", 1, engine.Good, "n6 wins", "Messages: 17"}, // 2n-1 + n
		{"ring", "", 3, engine.Degraded, "can't finish", "Leader: none"},
		{"mutex", "", 0, engine.Degraded, "while n1 is down", "Processes waiting: 2"},
		{"mutex", "", 1, engine.Good, "one at a time", "Messages: 72"},                    // 12 entries of 3(n-1)
		{"mutex", "way=ricart-agrawala", 1, engine.Good, "one at a time", "Messages: 48"}, // and of 2(n-1)
		{"abd", "", 0, engine.Good, "n1 was behind", "Replicas up to date: 2"},
		{"tickets", "", 0, engine.Degraded, "no second ticket", "Duplicates detected: 5"},
		{"tickets", "ignores-numbers=true", 0, engine.Broken, "bought two tickets", "Duplicates detected: 0"},
		{"broadcast", "", 0, engine.Broken, "n2 delivers n1's message a1, but n3 never does", "Deliveries: 11"},
		{"broadcast", "algorithm=reliable", 0, engine.Good, "a1 reaches n3 through a relay", "Deliveries: 12"},
	} {
		p := all.Protocol(want.protocol)
		rec := stagetest.Sandbox(t, p, want.settings)
		stagetest.Press(t, rec, p.Sandbox.Incidents[want.incident], p.Sandbox.Settle)
		a, counters := stagetest.Answer(rec), ""
		for _, c := range a.Counters {
			counters += c.Name + ": " + c.Value + "\n"
		}
		if a.Verdict != want.verdict || !strings.Contains(a.Title, want.title) || !strings.Contains(counters, want.counter+"\n") {
			t.Errorf("got %v, %q,\n%swant %+v", a.Verdict, a.Title, counters, want)
		}
	}
}
