package security

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswer(t *testing.T) {
	count := func(s *engine.Snapshot) (n int) {
		for _, x := range engine.Each[*payments](&s.Global) {
			n += len(x.paid)
		}
		return n
	}
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Replay a payment", Verdict: engine.Broken, Says: "A replayed request pays $10 to shop1 again"},
		{Settings: "nonce=true", Incidents: "Replay a payment", Verdict: engine.Good, Says: "already paid this nonce"},
		{Incidents: "Forge a payment", Verdict: engine.Broken, Says: "pays $100 to Mallory"},
		{Settings: "deputy=own-rights", Incidents: "Confuse the deputy", Verdict: engine.Broken, Says: "overwrite sysx/bill"},
	}, func(r *stagetest.Run) { r.Expect("Payments made", count(&r.Snapshot)) })
}

func TestAnswersAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "isolate c1; isolate f1", Verdict: engine.Degraded,
			Says: "transfers can't get through", Blames: "isolate c1"},
		{Incidents: "cut x1 p1", Verdict: engine.Degraded, Says: "transfers can't get through", Blames: "cut x1 p1"},
		{Incidents: "crash i1", Verdict: engine.Good, Says: "Every payment was requested by its user"},
		{Incidents: "lose p1", Verdict: engine.Broken, Says: "lost with a disk", Blames: "lose p1"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 12, func(r *stagetest.Run) {
		p, _ := engine.Find[*payments](&r.Global, engine.ID('p', 1))
		r.Expect("Forged payments", stagetest.Count(p.paid, func(x Payment) bool { return x.To == "Mallory" }))
		r.CheckOwnCard()
	})
}
