package memcached

import (
	"strconv"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/internal/runtest"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/search"
)

func TestScenarios(t *testing.T) {
	scenariotest.Folder(t, "scenarios/*.txt", scenariotest.Only(&Protocol))
}

// drawCommand draws commands that contend for three keys, with tokens small enough to match. One in eight is left to the suite.
func drawCommand(r *engine.Rand, _ engine.NodeID, _ []engine.NodeID) any {
	if r.IntN(8) == 0 {
		return nil
	}
	key, value, token := "key"+strconv.Itoa(1+r.IntN(3)), strconv.Itoa(r.IntN(100)), 1+r.IntN(4)
	ttl := engine.Duration(r.IntN(3)) * 200 * engine.Millisecond
	commands := []any{Get{key}, Gets{key}, LeaseGet{key}, Set{key, value, ttl, r.IntN(4) == 0}, Add{key, value, ttl}, Cas{key, value, token, ttl},
		LeaseSet{key, value, token, ttl}, Delete{key, ttl}, Incr{Key: key, TTL: ttl}, Decr{Key: key, MustExist: true}, Fetch{Keys: 3, TTL: ttl}}
	return commands[r.IntN(len(commands))]
}

func TestConformance(t *testing.T) {
	const ms = engine.Millisecond
	small := defaults()
	small.Capacity, small.Leases, small.LeaseTTL = 2, true, 300*ms
	enginetest.Run(t, &Protocol, enginetest.Params(defaults(), small), enginetest.Draw(drawCommand), enginetest.Reconfigures(),
		enginetest.Recovers(enginetest.Recovery{
			ShortPartitions: true,

			Scenario: "cluster memcached server=2 latency=1ms seed=1\nload c1,c2 incr key=a every=50ms\nload c1,c2 get key=b every=50ms\nrun 1s\n",
			Within:   200 * ms, Window: engine.Second, // twice the timeout
			Degrades: func(o enginetest.Outage, _ string) string {
				if o.Role == "server" && !o.Returned {
					return "a server's keys don't move to another server"
				}
				return ""
			},
		}),
		enginetest.Recovers(enginetest.Recovery{
			ShortPartitions: true,

			// The run ends while c1 holds the lease that c2 waits for.
			Scenario: "cluster memcached leases=true lease-ttl=300ms latency=1ms seed=1\nload c1,c2 fetch key=a ttl=200ms every=50ms\nrun 1s\nrun until=waits\n",
			Within:   500 * ms, Window: engine.Second, // lease-ttl, the timeout and a recomputation
			Degrades: func(o enginetest.Outage, _ string) string {
				if o.Role == "server" && !o.Returned && o.Fault != enginetest.Crash {
					return "each fetch waits for the timeout before it recomputes its value"
				}
				return ""
			},
		}))
}

func TestSearchesPassWithoutABug(t *testing.T) {
	search.Exhaustive(t, &Protocol, search.Options{})
	search.Exhaustive(t, &Protocol, search.Options{Faults: &engine.Faults{Crashes: 1, Timeouts: 1}})
}

func TestTheServerListIsFixed(t *testing.T) { runtest.RefusesToAdd(t, &Protocol, "server") }
