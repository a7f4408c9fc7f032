package zookeeper

import (
	"strconv"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/internal/runtest"
)

func TestACallerListsAnAddedInstance(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster zookeeper instance=1 seed=1
run 5s
add instance
run 5s
expect listed c1 i2`)
}

func TestACallToACrashedInstanceFailsAtOnceUnlessTheCrashIsSilent(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster zookeeper instance=2 seed=1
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

func TestWritesAreLostOnlyWithTheDisks(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster zookeeper instance=2 seed=1
run 5s
command n1 create /a
run 1s
expect acknowledged n1 = 1
expect lost-writes = 0
crash n1
crash n2
crash n3
expect lost-writes = 0
restart n1
restart n2
restart n3
expect lost-writes = 0
run 5s
expect lost-writes = 0
lose n1
lose n2
crash n3
expect lost-writes = 0
lose n3
expect lost-writes = 3`)
}

// recovery has c1 call the instances in its list while c2 queries the registry. With one instance, calls succeed only while it stays
// registered. With two, they succeed only once the failed one has left the list.
//
// The bound is the loss of a silent leader, then a session timeout.
func recovery(instances int) enginetest.Option {
	p := defaults()
	return enginetest.Recovers(enginetest.Recovery{
		ShortPartitions: true,

		Scenario: "cluster zookeeper caller=2 seed=1 instance=" + strconv.Itoa(instances) + "\nrun 30s\nload c1 call every=1s\nload c2 lookup every=1s\nrun 2s",
		Within:   engine.Duration(p.SyncLimit+2)*p.Tick + p.session(),
		Blocks: func(o enginetest.Outage, client string) string {
			if instances == 1 && o.Role == "instance" && !o.Returned && client == "c1" {
				return "the only instance is down"
			}
			return ""
		},
	})
}

func TestAVoterFollowsTheLeaderThatItsOwnVoteElected(t *testing.T) {
	// n1 ends the election first, and tells n2 that it leads while n2 is still waiting for a better vote.
	runtest.Passes(t, &Protocol, `cluster zookeeper instance=0 caller=0 seed=1
run 5s
crash n2
run 1s
command n1 create /a
run 1s
crash n3
run 1s
restart n2
run 1s
expect leader n1
expect has n2 /a`)
}
