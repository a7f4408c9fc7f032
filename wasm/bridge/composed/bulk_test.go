package composed

import (
	"encoding/json"
	"os"
	"strings"
	"testing"
)

// A system declares some of its messages late in the type table, so a message's number is not its index in Protocol.Messages.
func TestABusySystemIsSummarizedUnderItsMessagesNames(t *testing.T) {
	steady, err := os.ReadFile("../../../protocols/compose/testdata/steady.txt")
	if err != nil {
		t.Fatal(err)
	}
	b, kinds, reported := Bridge(), map[string]bool{}, 0
	b.Handle([]byte("open 1\n" + string(steady)))
	for i := range 8 {
		var run struct {
			Events []struct{ Flows [][]any }
		}
		if err := json.Unmarshal(b.Handle([]byte("more 1 events=2000\n")), &run); err != nil {
			t.Fatal(err)
		}
		if i < 7 { // the system is still starting
			continue
		}
		reported = len(run.Events)
		for _, e := range run.Events {
			for _, flow := range e.Flows {
				if from, to := flow[0].(string), flow[1].(string); strings.HasPrefix(from, "log.n") && strings.HasPrefix(to, "log.n") {
					kinds[flow[2].(string)] = true
				}
			}
		}
	}
	if reported == 0 || reported > 200 {
		t.Errorf("%d of 2000 events are reported individually; expected a few", reported)
	}
	if len(kinds) != 2 || !kinds["Fetch"] || !kinds["FetchResponse"] {
		t.Errorf("the brokers send each other %v; expected Fetch and FetchResponse", kinds)
	}
}
