package saga

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func ordersDone(s *engine.Snapshot) (n int) {
	for _, j := range deskOf(s.Running).Jobs {
		if j.Phase == done {
			n++
		}
	}
	return n
}

// The cards must agree with the services' books, and with how the run goes on.
func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, stagetest.WithMoreFaults(&Protocol), 40, stagetest.OnEndCard(func(r *stagetest.Run) {
		if r.Verdict == engine.Broken {
			r.Errorf("no bug is injected")
		}
		r.Expect("Orders completed", ordersDone(&r.Snapshot))
		// The customer is owed what was paid for no parcel. A canceled order's parcel may have shipped, and is refunded anyway.
		payment, shipping, owed := booksOf(r.Running, Paying), booksOf(r.Running, Shipping), int64(0)
		for _, j := range deskOf(r.Running).Jobs {
			paid, charged := payment.find(j.Order.N)
			sent, asked := shipping.find(j.Order.N)
			if charged && (j.Back || !asked || shipping.Deeds[sent].held() == 0) {
				owed += j.Order.Price * int64(payment.Deeds[paid].held())
			}
		}
		r.Expect("Owed to customers", owed)
		later := r.Later(15 * engine.Second)
		progress := ordersDone(later) > ordersDone(&r.Snapshot)+1
		despiteProgress := []string{"Compensating", "Partly undone"}
		switch {
		case r.Label == "Customer stopped" || r.Label == "Customer idle":
		case r.Verdict == engine.Good && !progress, r.Verdict != engine.Good && progress && !slices.Contains(despiteProgress, r.Label):
			r.Errorf("orders complete when the run goes on: %v", progress)
		}
	}))
}
