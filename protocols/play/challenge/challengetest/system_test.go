package challengetest_test

import (
	"strings"
	"testing"

	"quorumlab/protocols/compose"
	"quorumlab/protocols/play/challenge"
	"quorumlab/protocols/play/challenge/challengetest"
)

func TestRandomScriptsChangeASystemsSettingsAndNameItsMachines(t *testing.T) {
	const tried = "goal crashed db.n2\nbudget crash=1 set=3\nwithin 50ms\njudge\n----\n\n----\nsystem\npart db cassandra node=3\n"
	c, _, err := challenge.ParseTried(tried, compose.Lookup(nil))
	if err != nil {
		t.Fatal(err)
	}
	r, err := challengetest.Random(c, 40)
	if err != nil || !strings.Contains(r.First, "crash db.n2") || !strings.Contains(r.First, "set db.") {
		t.Errorf("the first script that passed is %q: %v", r.First, err)
	}
}
