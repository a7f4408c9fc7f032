package abd

import (
	"testing"

	"quorumlab/protocols/internal/runtest"
	"quorumlab/protocols/scenario/scenariotest"
)

func TestARestartedClientIgnoresTheResponseToItsEarlierRequest(t *testing.T) {
	scenariotest.Says(t, &Protocol, `cluster abd seed=1
hold to=c1
command c1 get
run 100ms
crash c1
restart c1
command c2 put value=A
run 100ms
command c1 get
release
run 100ms
expect got c1 value=A
expect stale-reads = 0
expect lost-writes = 0
`, "ok  expect got c1 value=A\nok  expect stale-reads = 0\nok  expect lost-writes = 0")
}

func TestAValueIsLostWhenEveryServerThatHasItCrashes(t *testing.T) {
	scenariotest.Says(t, &Protocol, `cluster abd seed=1
hold to=n3
command c1 put value=A
run 200ms
crash n1
crash n2
expect lost-writes = 0
drop held
expect lost-writes = 1
`, "ok  expect lost-writes = 1")
}

func TestAddingToTheFixedMembershipIsRefused(t *testing.T) {
	runtest.RefusesToAdd(t, &Protocol, "server")
}

func TestAValueWhoseLastCopyIsDroppedStaysLostAfterAnOverwrite(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster abd server=5 client=2 seed=1
hold kind=Record to=n4
hold kind=Record to=n5
command c1 put value=A
run 200ms
crash n1
crash n2
crash n3
expect lost-writes = 0
drop held
release
restart n1
restart n2
restart n3
command c2 put value=B
run 1s
expect acknowledged = 2
expect lost-writes = 1`)
}
