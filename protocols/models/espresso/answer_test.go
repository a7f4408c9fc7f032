package espresso

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestCardsAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "isolate r1", Verdict: engine.Degraded, Says: "Without the relay", Blames: "isolate r1"},
		{Incidents: "Kill Helix; crash n1", Verdict: engine.Degraded, Says: "while Helix is down", Blames: "crash h1"},
		{Settings: "storage=4 partitions=1", Incidents: "Kill a master + crash n3", Verdict: engine.Good,
			Says: "n2 took over P1 after 2.", Blames: "crash n1"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 12, func(r *stagetest.Run) {
		r.ExpectSlowest("Longest wait", stagetest.Ops[Put](r))

		// What the nodes last told Helix is their state, unless it has changed since. The end card comes after such changes.
		masters, online := map[int]bool{}, 0
		for _, id := range r.OfRole("storage") {
			report := r.Past.Sent(CurrentState{}).Last(func(m engine.Moment) bool { return m.Node == id })
			for partition, replica := range report.Value.(CurrentState).Replicas {
				if !r.Member(id).Down && (replica.State == Master || replica.State == Slave) {
					online++
					if replica.State == Master {
						masters[partition] = true
					}
				}
			}
		}
		if r.Settled {
			r.Expect("Masters", len(masters))
			r.Expect("Replicas online", online)
		}
		r.CheckCard()
	})
}

// Without the relay, every write that is acknowledged exists only on its master.
func TestChangesOnlyOnAMaster(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Kill the relay", Verdict: engine.Degraded},
		{Settings: "partitions=3", Idle: 777 * engine.Millisecond, Incidents: "isolate r1", Verdict: engine.Degraded},
	}, func(r *stagetest.Run) {
		relayed := map[string]bool{}
		for _, m := range r.Past.Handled(ChangeMsg{}) {
			for _, c := range m.Value.(ChangeMsg).Changes {
				relayed[c.Key] = true
			}
		}
		acknowledged := stagetest.Count(r.Past.Sent(DoneMsg{}), func(m engine.Moment) bool { return m.Node.Letter() == 'n' })
		r.Expect("Only on a master", acknowledged-len(relayed))
	})
}
