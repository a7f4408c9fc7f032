package consul

import (
	"strconv"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/internal/runtest"
	"quorumlab/protocols/scenario/scenariotest"
)

func TestARestartedServerServesNoStaleReadsBeforeItHasALeader(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster consul consistency=stale instance=2 seed=2
run 40s
expect missed = 0
partition n1 c1 | n2 n3 i1 i2
crash n1
restart n1
run 90s
expect missed = 0`)
}

// With this seed the first election takes longer than a server holds a request.
func TestAFailedFullSyncIsRetriedWithinThirtySeconds(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster consul instance=2 seed=2
run 7s
expect not leader
run 31s
expect health i1 passing
expect health i2 passing`)
}

func TestALookupForwardedToACrashedLeaderFailsAtOnce(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster consul instance=1 seed=1
run 30s
expect leader n2
crash n2
run 500ms
command c1 lookup
run 200ms
expect open c1 = 0
expect acknowledged c1 = 0`)
}

func TestAWriteForwardedToACrashedLeaderIsRetriedInTime(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster consul instance=1 seed=1
run 30s
expect leader n2
crash n2
run 500ms
command i1 lock
run 25s
expect acknowledged i1 = 1`)
}

func TestARejoiningServerDoesNotDeposeTheLeader(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster consul instance=1 seed=1
run 30s
expect leader n2
partition n3 | n1 n2 i1 c1
run 1m
heal
run 30s
expect leader n2 >= 100s`)
}

func TestAClientLeavesAServerThatHasNoLeader(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster consul instance=1 seed=1
run 30s
partition n1 | n2 n3
run 20s
command c1 lookup
run 8s
command c1 lookup
run 200ms
expect acknowledged c1 = 1`)
}

func TestClientsBackOffWhileAllServersAreDown(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster consul instance=1 serf=false seed=1
run 30s
crash n1
crash n2
crash n3
run 1m
expect messages kind=Health.ServiceNodes <= 20`)
}

func TestACallToACrashedInstanceFailsAtOnceUnlessTheCrashIsSilent(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster consul instance=2 seed=1
run 30s
crash i1
crash i2 silent=true
run 100ms
command c1 call
command c1 call
run 100ms
expect dead-calls = 1
run 1s
expect dead-calls = 2`)
}

func TestAStaleLookupAfterADeregistrationIsCounted(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster consul consistency=stale instance=2 seed=1
run 30s
command c1 lookup
partition n1 | n2 n3
command i2 stop
run 1s
expect stale-reads = 0
command c1 lookup
run 1s
expect stale-reads = 1`)
}

func TestWritesAreLostOnlyWithTheDisks(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster consul instance=2 serf=false anti-entropy=10m seed=1
run 30s
command i1 lock
run 1s
expect lost-writes = 0
crash n1
crash n2
crash n3
expect lost-writes = 0
restart n1
restart n2
restart n3
expect lost-writes = 0
run 30s
expect leader
expect lost-writes = 0
lose n1
lose n2
lose n3
restart n1
restart n2
restart n3
run until=leader limit=30s
expect lost-writes = 1`)
}

// Both survivors must detect the leader's failure, which takes each of them 1 to 3 heartbeat timeouts after the last heartbeat.
func TestFailoverTakesOneToThreeHeartbeatTimeouts(t *testing.T) {
	const runs, timeout = 20, 5 * engine.Second
	var total engine.Duration
	for seed := range uint64(runs) {
		w := world(t, seed+1, func(p *Params) { p.RaftMultiplier, p.Serf = 5, false })
		pass(w, 30*engine.Second)
		scenariotest.Do(t, w, "crash "+currentLeader(w.Global()).ID.String())
		took := until(w, engine.Minute, func() bool { return hasLeader(w) })
		if total += took; took < timeout-timeout/10 || took > 3*timeout {
			t.Errorf("seed %d: a new leader after %v", seed+1, took)
		}
	}
	if mean := total / runs; mean < 9*engine.Second || mean > 11*engine.Second {
		t.Errorf("failover takes %v on average, expected about 10s", mean)
	}
}

// recovery has c1 call the instances in its list while c2 queries the registry. With one instance, calls succeed only while it stays
// registered. With two, they succeed only once the failed one has left the list.
//
// The bound is a failed connection check, then anti-entropy.
func recovery(instances int) enginetest.Option {
	p := defaults()
	return enginetest.Recovers(enginetest.Recovery{
		ShortPartitions: true,

		Scenario: "cluster consul caller=2 seed=1 instance=" + strconv.Itoa(instances) + "\nrun 30s\nload c1 call every=1s\nload c2 lookup every=1s\nrun 2s",
		Within:   keepAliveInterval + connectionTimeout + 2*p.AntiEntropy,
		Blocks: func(o enginetest.Outage, client string) string {
			if instances == 1 && o.Role == "instance" && !o.Returned && client == "c1" {
				return "the only instance is down"
			}
			return ""
		},
	})
}
