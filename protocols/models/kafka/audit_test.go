package kafka

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/internal/runtest"
	"quorumlab/protocols/search/random"
	"quorumlab/protocols/sim"
)

// play runs scenario texts, and fails on any unmet expectation.
func play(t *testing.T, texts map[string]string) {
	t.Helper()
	runtest.Each(t, &Protocol, "", texts)
}

func TestAuditCountsLostAndDuplicatedRecords(t *testing.T) {
	play(t, map[string]string{
		"records on crashed nodes are not lost": `cluster kafka consumer=1 commit=after auto-offset-reset=earliest seed=1
			load c1 send m% every=100ms count=10
			run 5s
			crash n1
			crash n2
			crash n3
			expect lost-writes = 0
			run 20s
			crash k1
			crash g1
			expect lost-writes = 0
			restart k1
			restart n1
			restart n2
			restart n3
			restart g1
			run 30s
			expect worked = 10
			expect lost-writes = 0
			expect duplicate-writes = 0
			expect violations = 0`,
		"followers keep the records of a leader that lost its disk": `cluster kafka seed=1
			command c1 send m1
			run 1s
			lose n1
			expect lost-writes = 0
			run 15s
			expect lost-writes = 0`,
		"a lost record stays lost when its producer and the new leader crash": `cluster kafka acks=1 seed=1
			partition n1 k1 c1 | n2 n3
			load c1 send same every=100ms count=3
			run 1s
			crash n1
			crash c1
			heal
			expect lost-writes = 0
			run until=leader n2
			expect lost-writes = 3
			crash n2
			expect lost-writes = 3`,
		"acks=0": `cluster kafka acks=0 seed=1
			cut c1 n1
			command c1 send m1
			run 29s
			expect lost-writes = 0
			run 2s
			heal
			command c1 send m2
			run until=acknowledged value=m2
			run 1s
			expect lost-writes = 1`,
		"acks=0 to a fenced leader": `cluster kafka acks=0 seed=1
			partition n1 c1 | k1 n2 n3
			load c1 send m% every=100ms count=3
			run 1s
			expect lost-writes = 0
			run until=leader n2
			expect lost-writes = 3
			heal
			run 15s
			expect end n1 = 0
			expect lost-writes = 3`,
		"acks=0 in the sandbox, with the leader isolated": `cluster kafka consumer=2 partitions=3 min-insync-replicas=2 acks=0 auto-offset-reset=earliest initial-rebalance-delay=0ms latency=10ms seed=4
			load c1 send m% every=800ms
			run 6130ms
			cut n2 n1 both=true
			cut n2 n3 both=true
			cut n2 k1 both=true
			run 14s
			expect lost-writes >= 4`,
		"acks=0 to a crashed leader, with no later record": `cluster kafka broker=1 acks=0 seed=1
			crash n1 silent=true
			command c1 send m1
			run 1s
			expect lost-writes = 0 # the producer is still trying to connect
			restart n1
			run 15s
			expect lost-writes = 1`,
		"a skipped record stays lost while the coordinator is down": `cluster kafka broker=1 consumer=1 offsets-replication=1 commit=before work=1h auto-offset-reset=earliest seed=1
			command c1 send m1
			run 5s
			expect still-waiting = 1
			crash g1
			expect lost-writes = 1
			crash n1
			expect lost-writes = 1
			expect still-waiting = 0`,
		"a new group that restarts before its first commit skips records": `cluster kafka consumer=1 auto-commit-interval=1h session=6s seed=1
			run 5s
			command c1 send m1
			run 1s
			expect worked = 1
			crash g1
			command c1 send m2
			run 10s
			restart g1
			run 10s
			expect worked = 1
			expect lost-writes = 1`,
		"a fenced leader that the next leader still follows": `cluster kafka broker=2 acks=1 seed=1
			cut n1 k1 both=true
			run 3s
			partition n1 c1 | n2 | k1
			run 12s
			command c1 send m1
			run 1s
			expect acknowledged = 1
			expect lost-writes = 0`,
		"a send that times out after the append": `cluster kafka request-timeout=1s delivery-timeout=2s seed=1
			cut n1 c1
			command c1 send m1
			run 5s
			expect acknowledged = 0
			expect failed-but-applied = 1`,
		"a retry without idempotence": `cluster kafka enable-idempotence=false request-timeout=1s seed=1
			cut n1 c1
			command c1 send m1
			run 1500ms
			heal
			run 5s
			expect duplicate-writes = 1`,
		"a retry with idempotence": `cluster kafka request-timeout=1s seed=1
			cut n1 c1
			command c1 send m1
			run 500ms
			heal
			run 5s
			expect acknowledged = 1
			expect duplicate-writes = 0`,
		"commit=before without a crash": `cluster kafka consumer=1 commit=before work=1s auto-offset-reset=earliest seed=1
			load c1 send m% every=100ms count=5
			run 5s
			expect lag = 0
			expect lost-writes = 0
			run 5s
			expect violations = 0`,
		"a new group starts at the end": `cluster kafka consumer=1 commit=after seed=1
			load c1 send m% every=1s
			run 10s
			expect worked m1 = 0
			expect lost-writes = 0`,
	})
}

func TestAuditFindsNoLossInRandomRunsWithSafeSettings(t *testing.T) {
	safe := slices.DeleteFunc(configurations(), func(p any) bool { return losesRecords(p.(Params)) != "" || skipsRecords(p.(Params)) != "" })
	for i := range safe { // with latest, a group that has not committed yet skips what is written while it has no member
		p := safe[i].(Params)
		p.AutoOffsetReset = resetEarliest
		safe[i] = p
	}
	source := random.Source{Protocol: &Protocol, Params: safe, Draw: randomCommand, Clients: true}
	for seed := range uint64(100) {
		player, err := source.Play(seed, 20+int(seed)%100, nil)
		if err != nil {
			t.Fatal(err)
		}
		if lost, _ := player.World.Harm(sim.LostWrites); len(lost) > 0 {
			t.Errorf("seed %d: %v", seed, lost)
		}
	}
}

func TestAcks0NeverLosesLessThanAcks1(t *testing.T) {
	faults := [][2]string{
		{"partition n1 c1 | k1 n2 n3", "heal"},
		{"isolate n1", "heal"},
		{"cut n1 k1 both=true", "heal"},
		{"crash n1", "restart n1"},
		{"crash n1 silent=true", "restart n1"},
		{"pause n1", "resume n1"},
	}
	lossy := 0
	for seed := range 30 {
		r, fault := rand.New(rand.NewPCG(uint64(seed), 0)), faults[seed%len(faults)]
		records, start, length := 5+r.IntN(30), 500+r.IntN(1000), r.IntN(6000)
		lost := func(acks, ending string) int {
			text := fmt.Sprintf("%s partitions=1 latency=10ms acks=%s seed=%d\nload c1 send m%% every=200ms count=%d\nrun %dms\n%s\nrun %dms\n%s",
				strings.Replace(quickCluster, "partitions=2", "", 1), acks, seed, records, start, fault[0], length, ending)
			found, _ := runtest.Passes(t, &Protocol, text).Main().Recording().Head().Harm(sim.LostWrites)
			return len(found)
		}
		for _, ending := range []string{"", fault[1] + "\nrun 10s"} {
			none, leader := lost(acksNone, ending), lost(acksLeader, ending)
			if none < leader {
				t.Errorf("seed %d, %s, then %q: acks=0 loses %d records, and acks=1 loses %d", seed, fault[0], ending, none, leader)
			}
			lossy += min(leader, 1)
		}
	}
	if lossy == 0 {
		t.Error("acks=1 never lost a record, so nothing was compared")
	}
}
