package copysets

import (
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/search"
)

var lookup = scenariotest.Only(&Protocol)

func TestConformance(t *testing.T) {
	inSets := defaults()
	inSets.Placement, inSets.Scatter = copysets, 4
	enginetest.Run(t, &Protocol, enginetest.Goals("placed"), enginetest.Reconfigures(), enginetest.Params(defaults(), inSets),
		enginetest.Draw(func(r *engine.Rand, _ engine.NodeID, _ []engine.NodeID) any {
			return PowerCut{Dark: 1 + r.IntN(12), Times: 1 + r.IntN(20)}
		}))
}

func TestScenariosRunAsTheySay(t *testing.T) { scenariotest.Folder(t, "scenarios/*.txt", lookup) }

func TestNoReportOrderOrCrashPutsTwoReplicasOnOneMachine(t *testing.T) {
	search.Exhaustive(t, &Protocol, search.Options{})
}

func TestBadInputReportsItsPositionAndTheAllowedValues(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"cluster copysets machines=2", "line 1, column 18: cluster: "},
		{"cluster copysets copies=4", "line 1, column 18: cluster: copies: "},
		{"cluster copysets placement=near", "line 1, column 18: cluster: placement: "},
		{"cluster copysets\ncommand m1 power-cut dark=0", "line 2, column 22: command: power-cut: dark: expected at least 1, not 0"},
		{"cluster copysets\ncommand n1 power-cut", "line 2"},
		{"cluster copysets\nexpect losses near = 0", "line 2"},
	} {
		if _, err := scenario.Parse(c.text, lookup); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q: expected %q, got %v", c.text, c.want, err)
		}
	}
}

func TestFaultsHaveTheExpectedOutcome(t *testing.T) {
	scenariotest.Folder(t, "testdata/*.txt", lookup)
}
