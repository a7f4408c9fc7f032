package scenario_test

import (
	"os"
	"strings"
	"testing"

	"quorumlab/protocols/analysis/tracing"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

func TestThePackageCommentListsTheGoalsThatEveryProtocolHas(t *testing.T) {
	doc, err := os.ReadFile("doc.go")
	if err != nil {
		t.Fatal(err)
	}
	for _, g := range sim.GoalsAnd(&engine.Protocol{Model: &engine.Model{}}, tracing.Goals()...) {
		if !strings.Contains(string(doc), "\n//\t"+g.Name+" ") {
			t.Errorf("%s is not there: %s", g.Name, g.Help)
		}
	}
}
