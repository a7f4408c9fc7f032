package gfs

import (
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/scenario/scenariotest"
)

func TestConformance(t *testing.T) {
	short := defaults()
	short.Lease, short.HeartBeat, short.Silence, short.Cache = 5*engine.Second, 500*engine.Millisecond, 2*engine.Second, 10*engine.Second
	two := short
	two.Replicas, two.Attempts = 2, 5
	enginetest.Run(t, &Protocol, enginetest.Within(3*engine.Minute), enginetest.Params(defaults(), short, two), enginetest.Draw(randomCommand),
		enginetest.Reconfigures(), enginetest.Recovers(enginetest.Recovery{
			Scenario: "cluster gfs lease=5s heart-beat=500ms silence=2s cache=10s latency=5ms seed=1\nload c1 append a len=2 every=500ms\nload c2 read every=500ms\nrun 2s",
			Within:   short.Lease + short.Silence + engine.Duration(2*short.Attempts)*short.Timeout,
			Blocks: func(o enginetest.Outage, _ string) string {
				if o.Role == "master" && !o.Returned {
					return "there is only one master, and leases and cached locations expire"
				}
				return ""
			},
		}))
}

// randomCommand returns a random command on the first two chunks.
func randomCommand(r *engine.Rand, to engine.NodeID, _ []engine.NodeID) any {
	text := string(rune('a' + r.IntN(26)))
	switch {
	case to.Letter() != 'c':
		return nil
	case r.IntN(2) == 0:
		return Append{text, 1 + r.IntN(2)}
	case r.IntN(2) == 0:
		return Write{text, r.IntN(12), 1 + r.IntN(4)}
	}
	return Read{At: r.IntN(12), Len: 4}
}

func TestBadInputReportsItsPositionAndTheAllowedValues(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"cluster gfs replicas=0", "line 1, column 13: cluster: replicas: "},
		{"cluster gfs lease=60", "line 1, column 13: cluster: lease: expected a duration such as 50ms or 3s, not \"60\""},
		{"cluster gfs chunkserver=10", "line 1, column 13: cluster: "},
		{"cluster gfs\ncommand c1 append a len=3", "line 2, column 21: command: "},
		{"cluster gfs\ncommand c1 write a at=64", "line 2, column 20: command: "},
		{"cluster gfs\ncommand s1 write a", "line 2"},
		{"cluster gfs\nexpect defined at=2 len=0", "line 2, column 21: expect: "},
	} {
		if _, err := scenario.Parse(c.text, scenariotest.Only(&Protocol)); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q: expected %q, got %v", c.text, c.want, err)
		}
	}
}

func TestScenariosRunAsTheySay(t *testing.T) {
	scenariotest.Folder(t, "scenarios/*.txt", scenariotest.Only(&Protocol))
}

func TestFaultsHaveTheExpectedOutcome(t *testing.T) {
	scenariotest.Folder(t, "testdata/*.txt", scenariotest.Only(&Protocol))
}
