package chain

import (
	"strings"
	"testing"

	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/search"
)

var lookup = scenariotest.Only(&Protocol)

func TestConformance(t *testing.T) {
	enginetest.Run(t, &Protocol, enginetest.Goals("head", "tail"), enginetest.Reconfigures(), enginetest.Recovers(enginetest.Recovery{
		Scenario: "cluster chain seed=1\nload c1 update key=x value=v% every=250ms\nload c2 query key=x every=250ms\nrun 2s",
		Within:   3 * Protocol.Params.(Params).Check, // two checks to notice a crash, then the repair
	}))
}

func TestScenariosRunAsTheySay(t *testing.T) { scenariotest.Folder(t, "scenarios/*.txt", lookup) }

func TestInvariantsHoldForAnUpdateTwoQueriesAndACrash(t *testing.T) {
	search.Exhaustive(t, &Protocol, search.Options{})
}

func TestBadInputReportsItsPositionAndTheAllowedValues(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"cluster chain nodes=8", "line 1, column 15: cluster: "},
		{"cluster chain check=5", "line 1, column 15: cluster: check: expected a duration such as 50ms or 3s, not \"5\""},
		{"cluster chain\ncommand c1 put key=x", "line 2, column 12: command: expected one of update or query, not put"},
		{"cluster chain\ncommand n1 update key=x", "line 2"},
		{"cluster chain\nexpect has n1 x", "line 2"},
	} {
		if _, err := scenario.Parse(c.text, lookup); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q: expected %q, got %v", c.text, c.want, err)
		}
	}
}

func TestFaultsHaveTheExpectedOutcome(t *testing.T) {
	scenariotest.Folder(t, "testdata/*.txt", lookup)
}
