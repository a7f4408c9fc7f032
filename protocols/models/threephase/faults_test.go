package threephase

import (
	"testing"

	"quorumlab/protocols/internal/runtest"
	"quorumlab/protocols/scenario/scenariotest"
)

func TestCrashesLoseNoTransaction(t *testing.T) {
	scenariotest.Says(t, &Protocol, `cluster threephase seed=7
command n1 begin tx=t1 from=n2.alice to=n3.bob amount=40
run 1s
command n1 begin from=n3.bob to=n2.alice amount=5
run until=committed tx=t2 limit=1s
crash n2
crash n1
run 100ms
expect acknowledged = 2
expect lost-writes = 0
`, "ok  expect acknowledged = 2\nok  expect lost-writes = 0")
}

func TestATransactionIsLostWithAParticipantsDisk(t *testing.T) {
	scenariotest.Says(t, &Protocol, `cluster threephase seed=7
command n1 begin tx=t1 from=n2.alice to=n3.bob amount=40
run 1s
lose n3
expect lost-writes = 1
`, "ok  expect lost-writes = 1")
}

func TestACoordinatorThatLostItsDiskDoesNotReuseTransactionIDs(t *testing.T) {
	scenariotest.Says(t, &Protocol, `cluster threephase seed=7
command n1 begin tx=t1 from=n2.alice to=n3.bob amount=40
run 1s
lose n1
restart n1
command n1 begin tx=t2 from=n2.alice to=n3.bob amount=40
run 1s
expect ledger n3.bob = 180
`, "ok  expect ledger n3.bob = 180")
}

func TestAddingToTheFixedMembershipIsRefused(t *testing.T) {
	runtest.RefusesToAdd(t, &Protocol, "coordinator")
}
