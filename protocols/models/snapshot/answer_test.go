package snapshot

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswer(t *testing.T) {
	count := func(s *engine.Snapshot) (n int) {
		_, n = sums(started(&s.Global))
		return n
	}
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Take a snapshot", Verdict: engine.Good, Says: "$286 in balances and $14 in flight"},
		{Incidents: "Skip the markers", Verdict: engine.Broken, Says: "add up to $268"},
		{Settings: "order=any", Incidents: "Delay a marker", Verdict: engine.Broken, Says: "adds up to $320"},
	}, func(r *stagetest.Run) { r.Expect("Recorded in flight", count(&r.Snapshot)) })
}

func TestAnswersAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "isolate n3 + Take a snapshot", Verdict: engine.Degraded,
			Says: "The snapshot is waiting", Blames: "isolate n3"},
		{Incidents: "Take a snapshot; crash n2", Verdict: engine.Degraded, Says: "a new snapshot could not finish"},
		{Incidents: "Skip the markers; Take a snapshot", Verdict: engine.Broken, Says: "Earlier balances added up to $268"},
		{Incidents: "isolate n3; heal", Verdict: engine.Degraded, Says: "was lost in transit", Blames: "isolate n3"},
		{Incidents: "isolate n3; heal; Take a snapshot", Verdict: engine.Broken, Says: "was lost in transit"},
		{Incidents: "crash n3; restart n3; Take a snapshot", Verdict: engine.Broken, Says: "A process restarts with $100"},
		{Incidents: "Take a snapshot + isolate n3; heal", Verdict: engine.Degraded, Says: "The snapshot is waiting"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 12, func(r *stagetest.Run) {
		inFlight, last := 0, latest(&r.Global) // what arrived between a process's first marker and that channel's own
		for _, m := range r.Past.Handled(Transfer{}) {
			marker := func(x engine.Moment) bool { return x.Node == m.Node && x.Value == any(Marker{last}) }
			closed := r.Past.Handled(Marker{}).Before(m).First(func(x engine.Moment) bool { return marker(x) && x.Peer == m.Peer })
			if r.Past.Sent(Marker{}).Before(m).First(marker).Happened() && !closed.Happened() {
				inFlight += m.Value.(Transfer).Amount
			}
		}
		if len(r.Past.Handled(Note{})) == 0 && !r.Past.Actions().Last(engine.Is("restart")).Happened() {
			r.Expect("Recorded in flight", inFlight)
		}
		r.CheckOwnCard()
	})
}
