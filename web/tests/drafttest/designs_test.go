package drafttest

import (
	"testing"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/protocols/enginetest/testinput"
	"quorumlab/web/tests/internal/testkit"
)

func TestDesignsSurviveLinksTabsUndoAndEarlierReleases(t *testing.T) {
	t.Parallel()
	prereq.Require(t, prereq.NodeModules)
	testinput.Files(t, "../../node_modules/@preact")
	if got := string(testkit.Node(t, "designs.ts")); got != "checked\n" {
		t.Errorf("the script did not reach its end: %s", got)
	}
}

func TestAScenariosEditsAreKeptButNoRecordingOrConfiguration(t *testing.T) {
	t.Parallel()
	if got := string(testkit.Node(t, "scenarios.ts")); got != "checked\n" {
		t.Errorf("the script did not reach its end: %s", got)
	}
}
