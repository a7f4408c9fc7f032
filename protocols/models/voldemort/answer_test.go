package voldemort

import (
	"strconv"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
	"quorumlab/protocols/sim"
)

func TestCardsAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Settings: "required-writes=3", Idle: 900 * engine.Millisecond, Incidents: "isolate n1 + crash n2", Verdict: engine.Degraded,
			Says: "Too few replicas", Blames: "crash n2"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 12, func(r *stagetest.Run) {
		r.Expect("Failed requests", stagetest.Count(stagetest.Ops[any](r), func(op sim.Op) bool {
			_, insufficient := op.Out.(InsufficientOperationalNodes)
			return insufficient
		}))
		slops := 0
		for slot := range r.IDs {
			var o object
			r.Recording.Head().DiskAt(slot).Get(diskObject+sandboxKey, &o)
			slops += len(o.Slops)
		}
		r.Expect("Slops", slops)
		if retried, _ := strconv.Atoi(r.Counter("Obsolete puts").Value); retried > len(r.Past.Handled(Obsolete{})) {
			r.Errorf("the clients have received only %d rejections", len(r.Past.Handled(Obsolete{})))
		}
		ring := ringOf(&r.Global)
		r.ExpectLargestShare("Largest share", func(key string) engine.NodeID { return ring.preferenceList(key, 1)[0] })
		r.CheckCard()
	})
}
