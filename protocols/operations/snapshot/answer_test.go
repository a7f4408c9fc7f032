package snapshot

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswer(t *testing.T) {
	count := func(s *engine.Snapshot) (n int) {
		_, n = sums(started(&s.Global))
		return n
	}
	stagetest.CheckEndings(t, &Protocol, "Recorded in flight", count,
		stagetest.Ending{Incidents: "Take a snapshot", Verdict: engine.Good, Says: "$286 in balances and $14 in flight"},
		stagetest.Ending{Incidents: "Skip the markers", Verdict: engine.Broken, Says: "add up to $268"},
		stagetest.Ending{Settings: "order=any", Incidents: "Delay a marker", Verdict: engine.Broken, Says: "adds up to $320"},
	)
}
