package dynamo

import (
	"slices"
	"strconv"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
	"quorumlab/protocols/sim"
)

func TestCardsAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "crash n1 + crash n2", Verdict: engine.Good, Says: "for n1", Blames: "crash n1"},
		{Settings: "node=4 w=3 seed=48", Idle: 1280 * engine.Millisecond, Incidents: "Partition the ring", Verdict: engine.Broken,
			Says: "was stored twice, as two siblings", Blames: "partition"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 12, func(r *stagetest.Run) {
		requests := slices.DeleteFunc(stagetest.Ops[any](r), func(op sim.Op) bool { return op.Client.Letter() != 'c' })
		r.Expect("Failed requests", stagetest.Count(requests, stagetest.Failed))
		if overlap, _ := strconv.Atoi(r.Counter("R + W − N").Value); overlap > 0 && r.Params.(Params).Strict && len(r.Stale) > 0 &&
			len(r.Past.Handled(Leave{})) == 0 {
			r.Errorf("strict quorums that overlap have returned a stale value")
		}
		hinted := 0
		for slot := range r.IDs {
			var stored record
			r.Recording.Head().DiskAt(slot).Get(diskObject+sandboxKey, &stored)
			for _, h := range stored.Hints {
				hinted += len(h.Versions)
			}
		}
		r.Expect("Hinted replicas", hinted)
		view := latestView(&r.Global)
		r.ExpectLargestShare("Largest share", func(key string) engine.NodeID { return view.preferenceList(key)[0] })
		r.CheckCard()
	})
}
