package eureka

import (
	"strconv"
	"testing"

	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/internal/runtest"
)

func TestAClientNeverReachesTheFourthServer(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster eureka server=4 instance=2 seed=2
run 40s
crash n1
crash n2
crash n3
run 5m
expect stale c1 >= 4m`)
}

func TestAClientReachesTheThirdServer(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster eureka instance=2 seed=2
run 40s
crash n1
crash n2
run 2m
expect not stale c1`)
}

func TestAnAddedServerReceivesRenewals(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster eureka instance=2 seed=1
run 40s
add server
run 3m
expect renews n4 = 4`)
}

func TestALookupFromTheCachedListIsStaleAfterADeregistration(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster eureka instance=2 seed=1
run 40s
command c1 lookup
command i1 stop
run 1s
expect stale-reads = 0
command c1 lookup
expect stale-reads = 1
run 1m
command c1 lookup
expect stale-reads = 1
restart i1
run 2m
command c1 lookup
expect acknowledged c1 op=lookup >= 2
expect stale-reads = 1`)
}

func TestAnUnacknowledgedDeregistrationMakesNoLookupStale(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster eureka instance=2 seed=1
run 40s
partition i1 | n1 n2 n3
command i1 stop
run 40s
command c1 lookup
expect acknowledged i1 = 1
expect stale-reads = 0`)
}

func TestAnEvictedRegistrationIsNotLost(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster eureka seed=1
run 40s
crash n1
expect lost-writes = 0
restart n1
partition i1 | n1 n2 n3
run 8m
expect not listed c1 i1
expect lost-writes = 0`)
}

// recovery has c1 call the instances in its list. The bound is a lease, which lasts twice its duration, then a sweep and both caches.
// Self-preservation is off: in so small a fleet, it would keep a dead instance listed forever.
func recovery(instances int) enginetest.Option {
	p := defaults()
	return enginetest.Recovers(enginetest.Recovery{
		Scenario: "cluster eureka self-preservation=false caller=2 seed=1 instance=" + strconv.Itoa(instances) +
			"\nrun 30s\nload c1 call every=2s\nload c2 lookup every=2s\nrun 2s",
		Within: 2*p.LeaseDuration + p.EvictionInterval + p.ResponseCacheUpdate + p.RegistryFetch,
		Blocks: func(o enginetest.Outage, client string) string {
			if instances == 1 && o.Role == "instance" && !o.Returned && client == "c1" {
				return "the only instance is down"
			}
			return ""
		},
	})
}
