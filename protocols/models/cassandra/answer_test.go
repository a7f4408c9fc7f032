package cassandra

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
	"quorumlab/protocols/sim"
)

func TestCardsAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "crash n1 + crash n6", Verdict: engine.Good, Says: "took over as c1's coordinator", Blames: "crash n1"},
		{Settings: "replication-factor=1", Incidents: "crash n2 + crash n6", Verdict: engine.Degraded,
			Says: "can't reach its consistency level", Blames: "crash n2"},
		{Incidents: "Isolate a replica + crash n6", Verdict: engine.Broken, Says: "no node was in both", Blames: "partition"},
	})
}

func TestAStaleReadAfterTheReplicationFactorIsRaisedNamesTheChange(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Settings: "replication-factor=1 client=4", Incidents: "set replication_factor=6 + command c3 select key=user + command c4 select key=user",
			Verdict: engine.Degraded, Says: "Changing the replication factor moves no data", Blames: "set replication-factor"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 8, func(r *stagetest.Run) {
		requests := slices.DeleteFunc(stagetest.Ops[any](r), func(op sim.Op) bool { return op.Client.Letter() != 'c' })
		r.Expect("Failed requests", stagetest.Count(requests, stagetest.Failed))
		r.ExpectSlowest("Longest wait", requests)
		hints := 0
		for slot := range r.IDs {
			for _, q := range hintsOn(r.Recording.Head().DiskAt(slot), r.OfRole("node")) {
				hints += len(q.Hints)
			}
		}
		r.Expect("Hints", hints)
		for _, n := range engine.Each[*node](r.Running) {
			if len(n.replicas(n.ring, "any")) == 0 {
				continue // it has lost its disk, and has not joined the ring again
			}
			r.ExpectLargestShare("Largest share", func(key string) engine.NodeID { return n.replicas(n.ring, key)[0] })
			break
		}
		r.CheckCard()
	})
}

func TestCardsAboutDisks(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Power outage", Verdict: engine.Broken, Says: "are lost. Nodes lost power before they had synced", Blames: "crash n"},
		{Settings: "page-cache-delay=0ms", Incidents: "Power outage", Verdict: engine.Good},
		{Incidents: "Lose a disk", Verdict: engine.Good, Says: "Hints can't restore n2's disk"},
		{Settings: "replication-factor=1", Incidents: "Lose a disk", Verdict: engine.Broken, Says: "acknowledged and then lost"},
	})
}
