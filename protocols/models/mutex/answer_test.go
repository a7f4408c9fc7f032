package mutex

import (
	"strconv"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswersAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "isolate n1", Verdict: engine.Degraded, Says: "but 3 processes are waiting", Blames: "isolate n1"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 12, func(r *stagetest.Run) {
		done := stagetest.Count(stagetest.Ops[any](r), stagetest.Succeeded) + len(inside(r.Running))
		if got, _ := strconv.Atoi(r.Counter("Lock acquired").Value); got < done || got > done+stagetest.Count(r.Past.Actions(), engine.Is("crash")) {
			r.Errorf("%d requests have had the lock, and each crash may have cut one short", done)
		}
		r.Patience = 60 * engine.Second // requests queue for their turn
		r.CheckOwnCard()
	})
}
