package chain

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswersAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Kill the tail + crash m1", Verdict: engine.Degraded, Says: "n3 is down", Blames: "crash n3"},
		{Settings: "check=2s", Incidents: "Kill the head + pause c2 for=1s", Verdict: engine.Good,
			Says: "n2 became the head after", Blames: "crash n1"},
	})
}

func TestARepairIsBlamedOnTheServerThatItReplaces(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Settings: "check=2s", Incidents: "crash n1 + crash n3", Verdict: engine.Good, Title: "n2 became the head", Blames: "crash n1"},
		{Settings: "check=2s", Incidents: "crash n3 + crash n1", Verdict: engine.Good, Title: "n2 became the head", Blames: "crash n1"},
		{Settings: "check=2s server=5", Incidents: "crash n2 + crash n4", Verdict: engine.Good, Title: "bypassed n2 after 3.15 s"},
	})
}

func TestARestartBeforeTheRemovalWaivesTheInvariants(t *testing.T) {
	var outcomes []stagetest.Outcome
	for _, id := range []string{"n1", "n2", "n3"} {
		outcomes = append(outcomes, stagetest.Outcome{Settings: "check=2s", Incidents: "crash " + id + " + restart " + id,
			Verdict: engine.Broken, Title: id + " came back empty", Says: "assumes fail-stop servers", Blames: "crash " + id})
	}
	stagetest.CheckOutcomes(t, &Protocol, outcomes, func(r *stagetest.Run) {
		if w := r.Recording.Head(); w.Ending() != nil || len(w.Lapses()) == 0 {
			r.Errorf("the run ends with %v, and has %d lapses", w.Ending(), len(w.Lapses()))
		}
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 12, func(r *stagetest.Run) {
		r.ExpectSlowest("Longest wait", stagetest.Ops[any](r))
		if e := r.Recording.Head().Ending(); e != nil {
			r.Errorf("the run ends: %s", e.Text)
		}
		r.CheckOwnCard()
	})
}
