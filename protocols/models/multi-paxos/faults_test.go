package multipaxos

import (
	"testing"

	"quorumlab/protocols/scenario/scenariotest"
)

func TestAValueOnACrashedServersDiskIsNotLost(t *testing.T) {
	scenariotest.Says(t, &Protocol, `cluster multi-paxos nodes=3 timers=false seed=1
command n1 campaign
run 100ms
partition n1 n2 | n3
command n1 propose value=red
run 100ms
lose n1
crash n2
expect acknowledged op=propose = 1
expect lost-writes = 0
`, "ok  expect acknowledged op=propose = 1\nok  expect lost-writes = 0")
}

func TestAValueIsLostWithTheLastDiskThatHasIt(t *testing.T) {
	scenariotest.Says(t, &Protocol, `cluster multi-paxos nodes=3 timers=false seed=1
command n1 campaign
run 100ms
partition n1 n2 | n3
command n1 propose value=red
run 100ms
lose n1
lose n2
expect lost-writes = 1
`, "ok  expect lost-writes = 1")
}
