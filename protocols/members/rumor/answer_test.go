package rumor

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswers(t *testing.T) {
	rec := stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Start a rumor", Verdict: engine.Degraded, Title: "21 of 100 sites never heard it"},
		{Settings: "way=pull k=3", Incidents: "Start a rumor", Verdict: engine.Good, Title: "reached all 100 sites"},
		{Incidents: "Kill the spreaders", Verdict: engine.Degraded, Title: "99 of 100"},
	})
	stagetest.CheckCount(t, rec, "Rumor messages", func(s *engine.Snapshot) int {
		return len(s.Past.Sent(Push{}))
	})
}
