package etcd

import (
	"strconv"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/internal/runtest"
)

func TestAClientLeavesASilentServerSixteenSecondsAfterTheLastData(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster etcd instance=3 seed=2
run 23s
command i3 stop
run 200ms
partition c1 | n1
command i2 stop
run 15s
expect listed c1 i2
run 1500ms
expect not listed c1 i2`)
}

func TestALeaseLastsAtLeastOneAndAHalfElectionTimeouts(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster etcd instance=1 ttl=2s election-timeout=5s seed=2
run 30s
crash i1
run 5s
expect listed c1 i1
run 4s
expect not listed c1 i1`)
}

func TestLookupsSurviveTheCrashOfTheirServer(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster etcd instance=1 seed=1
run 10s
expect not leader n1
load c1 lookup every=100ms
crash n1
run 1s
expect acknowledged c1 >= 9`)
}

func TestAClientSkipsServersThatRefuseItsConnection(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster etcd server=5 instance=1 consistency=serializable seed=1
run 10s
crash n1
crash n2
command c1 lookup
run 1200ms
expect acknowledged c1 = 1`)
}

func TestACallToACrashedInstanceFailsAtOnceUnlessTheCrashIsSilent(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster etcd instance=2 seed=1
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

func TestOnlyASerializableLookupIsStale(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster etcd instance=2 consistency=serializable seed=1
run 10s
expect not leader n1
partition n1 | n2 n3
command i2 stop
run 500ms
command c1 lookup
run 100ms
expect stale-reads = 1
set consistency=linearizable
command c1 lookup
run 100ms
heal
run 3s
expect acknowledged c1 = 2
expect stale-reads = 1`)
}

func TestRegistrationsThatWillBeRepeatedAreNotLost(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster etcd instance=2 seed=1
run 10s
expect lost-writes = 0
crash n1
crash n2
crash n3
expect lost-writes = 0
restart n1
restart n2
restart n3
expect lost-writes = 0
run 10s
expect leader
expect lost-writes = 0
partition n1 n2 n3 | i1 i2 c1
lose n1
lose n2
lose n3
restart n1
restart n2
restart n3
run 5s
expect lost-writes = 0`)
}

// recovery has c1 call the instances in its list while c2 queries the registry. With one instance, calls succeed only while it stays
// registered. With two, they succeed only once the failed one has left the list.
//
// The bound is a failed keepalive, a failed connection attempt and two elections.
func recovery(instances int) enginetest.Option {
	p := defaults()
	return enginetest.Recovers(enginetest.Recovery{
		ShortPartitions: true,

		Scenario: "cluster etcd ttl=10s caller=2 seed=1 instance=" + strconv.Itoa(instances) + "\nrun 30s\nload c1 call every=1s\nload c2 lookup every=1s\nrun 2s",
		Within:   p.pingInterval() + p.KeepaliveTimeout + p.DialTimeout + 4*p.ElectionTimeout,
		Blocks: func(o enginetest.Outage, client string) string {
			if instances == 1 && o.Role == "instance" && !o.Returned && client == "c1" {
				return "the only instance is down"
			}
			return ""
		},
	})
}

func TestARestartedInstanceIgnoresTheLeaseGrantedToItsPreviousIncarnation(t *testing.T) {
	for _, disk := range []string{"", "lose i1\n"} {
		// n1 does not notice the silent crash. It regains its quorum and responds to the old request before the new one arrives.
		res := runtest.Passes(t, &Protocol, `cluster etcd instance=1 ttl=60s latency=5ms seed=1
run 10s
pause n2
pause n3
crash i1
restart i1
run 100ms
crash i1 silent=true
`+disk+`hold kind=LeaseGrant
restart i1
run 100ms
resume n2
resume n3
run 100ms
release
run 1s`)
		g := res.Main().Recording().Head().Global()
		i, _ := engine.Find[*instance](g, engine.ID('i', 1))
		n, _ := engine.Find[*server](g, engine.ID('n', 1))
		if leases := n.granted(); len(leases) < 3 || i.lease != leases[len(leases)-1] {
			t.Errorf("%si1 holds lease %d, want the last of %v, with one for each incarnation", disk, i.lease, leases)
		}
	}
}

func TestWithoutPreVoteAReturningServerDeposesTheLeader(t *testing.T) {
	const cutOff = "; run 10s; expect leader term=1; expect not leader n1; isolate n1; run 10s; heal; run 10s; expect leader; "
	runtest.Each(t, &Protocol, "cluster etcd instance=1 seed=1 ", map[string]string{
		"by default":   cutOff + "expect leader term=1",
		"switched off": "--pre-vote=false" + cutOff + "expect not leader term=1",
	})
}
