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
