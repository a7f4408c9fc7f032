package gfs

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswers(t *testing.T) {
	rec := stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Cut a replica's link", Verdict: engine.Broken, Title: "Record 4 was appended once"},
		{Idle: 6 * engine.Second, Incidents: "Cut a replica's link", Verdict: engine.Broken, Title: "more than once"},
		{Settings: "attempts=1", Idle: 6 * engine.Second, Incidents: "Cut a replica's link; Repair everything", Verdict: engine.Good, Title: "Operations succeed"},
		{Idle: 85 * engine.Second, Incidents: "Cut a replica's link", Verdict: engine.Broken, Title: "more than once"},
		{Incidents: "Kill the primary", Verdict: engine.Degraded, Title: "Clients waited up to 12.12 s"},
		{Incidents: "Kill the primary; Re-replicate", Verdict: engine.Good, Title: "cloned 1 chunk"},
	})
	stagetest.CheckCount(t, rec, "Failed operations", func(s *engine.Snapshot) int {
		return s.History.Totals(0).Failed
	})
}
