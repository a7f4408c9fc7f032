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
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Take a snapshot", Verdict: engine.Good, Says: "$286 in balances and $14 in flight"},
		{Incidents: "Skip the markers", Verdict: engine.Broken, Says: "add up to $268"},
		{Settings: "order=any", Incidents: "Delay a marker", Verdict: engine.Broken, Says: "adds up to $320"},
	}, func(r *stagetest.Run) { r.Expect("Recorded in flight", count(&r.Snapshot)) })
}
