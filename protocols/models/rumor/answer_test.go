package rumor

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
	"quorumlab/protocols/sim"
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

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 4, func(r *stagetest.Run) {
		heard := map[engine.NodeID]bool{}
		for _, m := range slices.Concat(r.Past.Handled(Tell{}), r.Past.Handled(Push{}), r.Past.Handled(News{})) {
			heard[m.Node] = true
		}
		r.Expect("Sites reached", len(heard))
		sent := 0 // by the sites' own counts, which a restart resets
		for _, s := range engine.Each[*site](&r.Global) {
			sent += s.Sent
		}
		for _, restart := range r.Past.Actions() {
			if restart.Name == "restart" {
				before, _ := r.Recording.Seek(sim.EventID(restart.Event - 1))
				s, _ := engine.Find[*site](&before.Snapshot(nil).Global, restart.Node)
				sent += s.Sent
			}
		}
		r.Expect("Rumor messages", sent)
		r.CheckOwnCard()
	})
}

func TestMessagesStayCountedAfterARestart(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Start a rumor; crash n1 + restart n1", Verdict: engine.Degraded, Title: "21 of 100 sites never heard it"},
	}, func(r *stagetest.Run) { r.Expect("Rumor messages", len(r.Past.Handled(Push{}))) })
}
