package swim

import (
	"maps"
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/stagetest"
	"quorumlab/protocols/sim"
)

func TestAnswers(t *testing.T) {
	rec := stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Pause a member", Verdict: engine.Degraded, Title: "n1 was alive, but n7 declared it dead"},
		{Settings: "suspicion-mult=8", Incidents: "Pause a member", Verdict: engine.Good, Title: "refuted it before"},
		{Idle: 37 * engine.Second, Incidents: "Pause a member", Verdict: engine.Degraded, Title: "n1 was alive, but"},
		{Incidents: "Kill a member", Verdict: engine.Good, Title: "n1 was dead 6.05 s after the crash"},
		{Incidents: "Isolate a member", Verdict: engine.Degraded, Title: "dead to 7 of 7"},
		{Incidents: "Isolate a member; Heal the network", Verdict: engine.Degraded, Title: "dead to 7 of 7"},
		{Incidents: "Kill a member; Restart members", Verdict: engine.Good, Title: "back in every"},
		{Incidents: "Cut one link", Verdict: engine.Good, Title: "through others"},
	})
	stagetest.CheckCount(t, rec, "False positives", func(s *engine.Snapshot) (n int) {
		for id, m := range engine.Each[*Member](s.Running) {
			n += m.find(id).Incarnation - 1 // each refuted one death
		}
		return n
	})
}

func TestAnswersAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Settings: "member=4", Incidents: "crash n1 + cut n2 n3 both=true + pause n4 for=1ms", Verdict: engine.Good,
			Says: "n1 was dead", Blames: "crash n1"},
		{Incidents: "isolate n2 + pause n2 for=8s", Verdict: engine.Degraded,
			Says: "n2 is alive, but dead", Blames: "isolate n2"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 10, func(r *stagetest.Run) {
		type death struct {
			member      string
			incarnation int64
		}
		wasUp := map[death]bool{}
		for _, m := range r.Past.Remembered(memoLearned) {
			if _, seen := wasUp[death{m.Text, m.N}]; seen {
				continue
			}
			w, err := r.Recording.Seek(sim.EventID(m.Event))
			if err != nil {
				t.Fatal(err)
			}
			wasUp[death{m.Text, m.N}] = !w.Snapshot(nil).Member(cause.Subject(m)).Down
		}
		r.Expect("False positives", stagetest.Count(slices.Collect(maps.Values(wasUp)), func(up bool) bool { return up }))
		for id, m := range engine.Each[*Member](r.Running) {
			for _, other := range r.Members {
				listed := slices.ContainsFunc(m.list, func(e entry) bool { return e.ID == other.ID && e.State == Alive })
				if listed == other.Down && r.Verdict == engine.Good {
					r.Errorf("the card is green, but %v is wrong about %v", id, other.ID)
				}
			}
		}
		r.CheckOwnCard()
	})
}
