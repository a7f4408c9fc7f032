package challenge

import (
	"strings"
	"testing"
)

// planet has a leader in us, a follower in asia, and n3 in no region yet, 300 ms from all other nodes.
const planet = `cluster raft nodes=3 client=1 seed=1 tick=200ms election=10 heartbeat=1 latency=150ms
region us n1 c1
region eu
region asia n2
link us us latency=1ms both=true
link us eu latency=40ms both=true
link us asia latency=100ms both=true
link eu asia latency=80ms both=true
command n1 campaign
run until=agree limit=9s
`

// says runs each script and checks the text of its verdict.
func says(t *testing.T, c *Challenge, scripts map[string]string) {
	t.Helper()
	for script, want := range scripts {
		if v := tried(t, c, script); !strings.Contains(v.Text, want) {
			t.Errorf("%q: expected %q, got %+v", script, want, v)
		}
	}
}

func TestAChallengeCanAskForServerPlacement(t *testing.T) {
	c := of(t, planet, "goal mean c1 <= 20ms\ngoal acknowledged c1 = 1\nbudget region=1 put=1\nwithin 5s\nseeds 3\n")
	says(t, c, map[string]string{
		"region us n3\ncommand c1 put key=x value=1":               "reached",
		"region eu n3\ncommand c1 put key=x value=1":               "expected ",
		"region us n3\nregion eu n3\ncommand c1 put key=x value=1": "region is only allowed once in this challenge",
		"region moon n3": "unknown region moon; the run has us eu asia",
	})
	if told := c.Rules.Told(c.Start.Cluster.Protocol).May[0]; told.Says != "Move a server to a region" {
		t.Errorf("the displayed rules are %q", told.Says)
	}
}

func TestAnActionOnARegionCountsOnceAndTargetsAllItsNodes(t *testing.T) {
	c := of(t, planet, "goal crashed n2\nbudget crash=1 cut=1\nlock n1\nwithin 1s\n")
	says(t, c, map[string]string{
		"crash asia":                      "reached",
		"crash us":                        "n1 is locked in this challenge: it is in us",
		"partition asia | eu\ncrash asia": "reached",
		"partition asia | us":             "n1 is locked in this challenge: it is in us",
	})
}
