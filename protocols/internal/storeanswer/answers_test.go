package storeanswer_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
	"quorumlab/protocols/models/cassandra"
	"quorumlab/protocols/models/chain"
	"quorumlab/protocols/models/copysets"
	"quorumlab/protocols/models/dynamo"
	"quorumlab/protocols/models/espresso"
	"quorumlab/protocols/models/multileader"
	"quorumlab/protocols/models/quorum"
	"quorumlab/protocols/models/replication"
	"quorumlab/protocols/models/s3"
	"quorumlab/protocols/models/transactions"
	"quorumlab/protocols/models/voldemort"
)

func TestTheStoresAnswerTheirQuestions(t *testing.T) {
	const good, degraded, broken = engine.Good, engine.Degraded, engine.Broken
	for _, c := range []struct {
		protocol            *engine.Protocol
		settings, incidents string
		verdict             engine.Verdict
		says                string // a part of the title and the detail
	}{
		{&dynamo.Protocol, "", "Partition the ring", broken,
			"Despite R + W > N, c2 read v3 after v4 was acknowledged. The write waited for n1 and n3, and the read for n4 (fallback) and n6"},
		{&dynamo.Protocol, "", "Partition the ring, Heal the network", degraded, "5 reads were stale"},
		{&dynamo.Protocol, "strict=true", "Partition the ring", degraded, "c2 can't reach a quorum"},
		{&dynamo.Protocol, "strict=true", "Partition the ring, Heal the network", good, "6 requests failed"},
		{&cassandra.Protocol, "", "Isolate a replica", broken, "The write waited for n3, and the read for n2"},
		{&cassandra.Protocol, "read-consistency=QUORUM", "Isolate a replica", degraded, "can't reach its consistency level"},
		{&voldemort.Protocol, "", "Write concurrently", good, "n2 rejected c2's write of profile=pilot as obsolete"},
		{&voldemort.Protocol, "", "Kill a replica, Restart servers", good, "n2 has caught up, and hinted handoff is complete"},
		{&espresso.Protocol, "", "Isolate a master", broken, "n1 acknowledged c1's write of k8=a at 3.8 s, but n2 took over at 4.54 s"},
		{&espresso.Protocol, "", "Kill the relay", degraded, "15 changes exist only on n1 and n2"},
		{&espresso.Protocol, "", "Rebalance", good, "n2 took over P1 after 50 ms"},
		{&s3.Protocol, "", "Lose zone + 1 disk", broken, "can lose 3 of its 9 disks, but “cat” lost 4"},
		{&s3.Protocol, "", "Lose a zone", degraded, "6 of 9 shards, but can lose no more"},
		{&s3.Protocol, "data=4", "Flip a bit", good, "A scrub found the damage"},
		{&transactions.Protocol, "", "Run a race", broken, "T1 and T2 committed, and now no doctor is on call"},
		{&transactions.Protocol, "default-transaction-isolation=serializable", "Run a race", good, "aborted T2, and no anomaly committed"},
		{&quorum.Protocol, "", "Cut a write path", broken, "The write waited for n3, and the read for n1"},
		{&quorum.Protocol, "", "Cut off the writer", degraded, "can't reach a quorum"},
		{&replication.Protocol, "", "Isolate the leader", broken, "The failover to n2 lost 11 acknowledged writes"},
		{&replication.Protocol, "mode=semi-sync", "Isolate the leader", degraded, "n1 and n2 each act as the leader"},
		{&replication.Protocol, "", "Pause the leader", good, "n2 took over after 3.02 s"},
		{&multileader.Protocol, "", "Write concurrently", broken, "blue replaced the acknowledged red"},
		{&multileader.Protocol, "", "Set a clock ahead", broken, "red replaced the acknowledged blue"},
		{&multileader.Protocol, "stamps=hybrid", "Set a clock ahead", good, "color = blue"},
		{&chain.Protocol, "", "Kill a middle server", good, "The chain bypassed n2 after 1.15 s"},
		{&copysets.Protocol, "", "Destroy 3 machines", broken, "Losing n1, n4 and n7 destroyed 1 of 100 chunks"},
		{&copysets.Protocol, "placement=copysets", "Destroy 3 machines", good, "Every chunk survives"},
	} {
		t.Run(strings.Join([]string{c.protocol.Name, c.settings, c.incidents}, " "), func(t *testing.T) {
			box, rec := c.protocol.Sandbox, stagetest.Sandbox(t, c.protocol, c.settings)
			for title := range strings.SplitSeq(c.incidents, ", ") {
				i := slices.IndexFunc(box.Incidents, func(i engine.Incident) bool { return i.Title == title })
				if i < 0 || !stagetest.Press(t, rec, box.Incidents[i], box.Settle) {
					t.Fatalf("%q does not apply", title)
				}
			}
			a := stagetest.Answer(rec)
			if text := a.Title + ". " + a.Detail; a.Verdict != c.verdict || !strings.Contains(text, c.says) {
				t.Errorf("got %v, %q; want %v, %q", a.Verdict, text, c.verdict, c.says)
			}
			for _, counter := range a.Counters {
				if want := strconv.Itoa(a.History.Totals(0).Failed); counter.Name == "Failed requests" && counter.Value != want {
					t.Errorf("the counter shows %s failed requests, and the history has %s", counter.Value, want)
				}
			}
		})
	}
}

// A long record of successes must not keep the writer's failure detector from marking the server unavailable.
func TestVoldemortsFirstIncidentCausesStaleReadsInALongRun(t *testing.T) {
	box, rec := voldemort.Protocol.Sandbox, stagetest.Sandbox(t, &voldemort.Protocol, "")
	rec.Run(engine.Time(93 * engine.Second))
	stagetest.Press(t, rec, box.Incidents[0], box.Settle)
	if a := stagetest.Answer(rec); a.Label != "Stale reads" {
		t.Errorf("got %s: %s", a.Label, a.Title)
	}
}
