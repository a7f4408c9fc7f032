package ring

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswersAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "command n1 elect + isolate n4", Verdict: engine.Degraded,
			Says: "the ring is broken", Blames: "isolate n4"},
		{Incidents: "command n1 elect; crash n3", Verdict: engine.Degraded,
			Says: "n3 won, but is not running", Blames: "crash n3"},
		{Incidents: "command n1 elect; crash n2 + restart n2", Verdict: engine.Degraded,
			Says: "not every process knows a leader", Blames: "crash n2"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 20, func(r *stagetest.Run) {
		informed := 0
		for _, m := range r.Members {
			own := func(x engine.Moment) bool { return x.Node == m.ID }
			restart := r.Past.Actions().Last(func(x engine.Moment) bool { return own(x) && x.Name == "restart" })
			if m.Down {
				continue
			}
			if r.Past.Sent(Elected{}).From(restart).First(own).Happened() || r.Past.Handled(Elected{}).From(restart).First(own).Happened() {
				informed++
			}
		}
		r.Expect("Know the leader", informed)
		r.CheckOwnCard()
	})
}
