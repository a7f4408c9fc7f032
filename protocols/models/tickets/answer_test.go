package tickets

import (
	"strconv"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswersAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Settings: "retry=2s prints=100ms", Incidents: "isolate n1", Verdict: engine.Degraded},
		{Incidents: "crash n1 + pause c2 for=1s", Verdict: engine.Degraded, Says: "none can be sold", Blames: "crash n1"},
		{Incidents: "pause n1 + crash c1 + crash c2", Verdict: engine.Degraded, Says: "none can be sold", Blames: "pause n1"},
		{Incidents: "isolate c1", Verdict: engine.Degraded, Says: "c1 has no response", Blames: "isolate c1"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 12, func(r *stagetest.Run) {
		bought, open := stagetest.Count(stagetest.Ops[Buy](r), stagetest.Succeeded), r.History.Totals(0).Open
		if got, _ := strconv.Atoi(r.Counter("Tickets sold").Value); len(r.Lost) == 0 && (got < bought || got > bought+open+len(r.Duplicated)) {
			r.Errorf("clients have %d tickets, and %d requests are open", bought, open)
		}
		if r.Recording.Head().Settings().Loss == 0 { // otherwise a healthy request can take many retries
			r.CheckOwnCard()
		}
	})
}
