package roomtest

import (
	"testing"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/protocols/enginetest/testinput"
)

func TestTheFiguresOfARoomShowTheSameRun(t *testing.T) {
	prereq.Require(t, prereq.NodeModules)
	testinput.Files(t, "../../node_modules/linkedom")
	s := startSite(t)
	for _, name := range []string{
		"sameMoment", "twoAuthors", "owners", "presentedAttempt", "claimedWin", "unwatchedAttempt", "keptSolution", "solutionOutlastsThePage",
		"differing", "nextScenario", "slowPage",
	} {
		t.Run(name, func(t *testing.T) { s.runWithDevices(t, "figures.ts", name) })
	}
}
