package payments

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswer(t *testing.T) {
	count := func(s *engine.Snapshot) (n int) {
		for _, x := range engine.Each[*provider](&s.Global) {
			n += x.replays
		}
		return n
	}
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Lose responses", Verdict: engine.Broken, Says: "5 orders were charged more than once"},
		{Settings: "generate-keys=true", Incidents: "Lose responses", Verdict: engine.Degraded, Says: "but responses are still missing"},
		{Settings: "generate-keys=true", Incidents: "Lose responses; Repair everything", Verdict: engine.Good, Says: "No order is charged twice"},
	}, func(r *stagetest.Run) { r.Expect("Results replayed", count(&r.Snapshot)) })
}

func TestCardsAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Kill the provider + Lose responses", Verdict: engine.Degraded, Says: "can't tell whether", Blames: "crash n1"},
		{Incidents: "Kill the provider; Repair everything", Verdict: engine.Good, Says: "The shop gave up on"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 20, func(r *stagetest.Run) {
		orders := stagetest.Ops[Charge](r)
		r.Expect("Orders confirmed", stagetest.Count(orders, stagetest.Succeeded))
		r.Expect("Outcome unknown", stagetest.Count(orders, stagetest.Failed))
		r.Expect("Retries", len(r.Past.Sent(CreateCharge{}))-len(r.Past.Handled(Charge{})))
		r.Expect("Results replayed", stagetest.Count(r.Past.Sent(Response{}), func(m engine.Moment) bool {
			return m.Value.(Response).Replayed
		}))
		r.CheckCard()
	})
}
