package eventsourcing

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswers(t *testing.T) {
	rec := stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Withdraw all, twice", Verdict: engine.Good, Title: "rejected c2's append"},
		{Settings: "expected=false", Incidents: "Withdraw all, twice", Verdict: engine.Broken, Title: "c2's withdrawal took the balance to"},
		{Incidents: "Drop append acks", Verdict: engine.Broken, Title: "as versions 5 and 6"},
		{Settings: "names=kept", Incidents: "Drop append acks", Verdict: engine.Good, Title: "counted the operation once"},
	})
	stagetest.CheckCount(t, rec, "Version conflicts", func(s *engine.Snapshot) int {
		return s.History.Totals(0).Failed
	})
}
