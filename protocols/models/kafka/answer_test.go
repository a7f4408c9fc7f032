package kafka

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
	"quorumlab/protocols/sim"
)

func TestAnswer(t *testing.T) {
	count := func(s *engine.Snapshot) (n int) {
		for _, x := range engine.Each[*producer](&s.Global) {
			n += len(x.acked)
		}
		return n
	}
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Isolate the leader", Verdict: engine.Broken, Says: "3 acknowledged records were lost. n2 acknowledged m8"},
		{Settings: "acks=all", Incidents: "Isolate the leader", Verdict: engine.Degraded, Says: "16 writes are waiting. c1 still waits for n2"},
		{Incidents: "Kill the leader", Verdict: engine.Good, Says: "n3 took over after 9.01 s"},
		{Incidents: "Kill the followers; Kill the last leader", Verdict: engine.Degraded, Says: "is offline"},
		{Settings: "unclean=true", Incidents: "Kill the followers; Kill the last leader", Verdict: engine.Broken, Says: "does not have it"},
	}, func(r *stagetest.Run) { r.Expect("Acknowledged", count(&r.Snapshot)) })
}

func TestCardsAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "crash g2 + Kill the leader", Verdict: engine.Degraded, Says: "g2 has stopped processing", Blames: "crash g2"},
		{Incidents: "Kill the leader + Stall a consumer", Verdict: engine.Degraded,
			Says: "has stopped processing", Blames: "command g1 stall"},
		{Settings: "acks=all", Incidents: "Kill the followers + crash g1", Verdict: engine.Degraded,
			Says: "in-sync replicas that it needs to commit", Blames: "crash n"},
		{Incidents: "isolate g1", Verdict: engine.Degraded, Says: "g1 has stopped processing", Blames: "isolate g1"},
		{Settings: "acks=all", Incidents: "Power outage", Verdict: engine.Broken, Says: "before the record had been flushed", Blames: "crash n"},
		{Settings: "unclean=true acks=all page-cache-delay=0ms", Incidents: "Power outage", Verdict: engine.Degraded,
			Says: "offline until one of its replicas returns"},
		{Settings: "min-insync-replicas=3", Incidents: "crash n2", Verdict: engine.Degraded,
			Says: "in-sync replicas that it needs to commit", Blames: "crash n2"},
		{Settings: "broker=5 partitions=2", Incidents: "crash n2 + crash n5", Verdict: engine.Good,
			Says: "took over after 9.01 s", Blames: "crash n2"},
	})
}

func TestAPowerOutageLosesOnlyTheLatestRecords(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Settings: "acks=all", Idle: 30 * engine.Second, Incidents: "Power outage", Verdict: engine.Broken, Says: "flushed"},
	}, func(r *stagetest.Run) {
		for _, h := range r.Lost {
			if sent := r.Past.Called(h.Op).At; sent < engine.Time(31*engine.Second) {
				t.Errorf("a record from %v is lost, more than 5 s before the outage", sent)
			}
		}
	})
}

func TestCardsAboutTheOffsetsTopic(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Settings: "offsets.topic.replication.factor=1", Incidents: "crash n1", Verdict: engine.Degraded,
			Says: "__consumer_offsets has 1 replica, and is offline", Blames: "crash n1"},
		{Settings: "offsets.topic.replication.factor=1", Incidents: "crash n2", Verdict: engine.Good, Says: "took over"},
		{Settings: "offsets.topic.replication.factor=1", Incidents: "crash n1; Restart brokers", Verdict: engine.Good, Says: "lost"},
		{Settings: "offsets.topic.replication.factor=2", Incidents: "crash n2", Verdict: engine.Degraded,
			Says: "1 of the 2 in-sync replicas that a commit needs", Blames: "crash n2"},
		{Settings: "offsets.topic.replication.factor=3", Incidents: "crash n1", Verdict: engine.Good, Says: "took over"},
		{Settings: "offsets.topic.replication.factor=4", Incidents: "crash n3", Verdict: engine.Degraded,
			Says: "needs 4 brokers to be created, and the cluster has 2"},
		{Settings: "offsets.topic.replication.factor=4", Incidents: "add broker", Verdict: engine.Good, Says: "lost"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 12, func(r *stagetest.Run) {
		sends := stagetest.Ops[Send](r)
		r.Expect("Acknowledged", stagetest.Count(sends, stagetest.Succeeded))
		r.Expect("Waiting", stagetest.Count(sends, func(op sim.Op) bool { return op.Open() }))
		waits := map[string]bool{} // in a log, and neither processed nor lost
		for _, m := range r.Past.Remembered(leaderAppended) {
			waits[valueIn(m)] = true
		}
		for _, m := range r.Past.Remembered(recordProcessed) {
			waits[valueIn(m)] = false
		}
		for _, h := range r.Lost {
			waits[r.History.Op(h.Op).In.(Send).Value] = false
		}
		r.Expect("Consumer lag", stagetest.Count(sends, func(op sim.Op) bool { return op.Succeeded() && waits[op.In.(Send).Value] }))
		r.CheckCard()
	})
}

func TestCardsAboutTheLastCopy(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Settings: "acks=all min-insync-replicas=1", Incidents: "Kill the followers", Verdict: engine.Degraded,
			Says: "alone. With `min.insync.replicas=1`", Blames: "crash n"},
		{Settings: "acks=all min-insync-replicas=1", Incidents: "Kill the followers; Restart brokers", Verdict: engine.Good},
		{Settings: "acks=all", Incidents: "Lose a disk", Verdict: engine.Good, Says: "took over"},
		{Settings: "acks=all replication=1", Incidents: "Lose a disk", Verdict: engine.Broken, Says: "it lost its disk"},
		{Settings: "acks=all", Incidents: "Kill the leader; Kill the whole ISR", Verdict: engine.Degraded, Says: "is offline"},
		{Settings: "acks=all unclean=true", Incidents: "Kill the leader; Kill the whole ISR", Verdict: engine.Broken, Says: "does not have it"},
	})
}
