package twophase

import (
	"strings"
	"testing"

	"quorumlab/protocols/internal/runtest"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/scenario/scenariotest"
)

func TestCrashesLoseNoTransaction(t *testing.T) {
	scenariotest.Says(t, &Protocol, `cluster twophase seed=7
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
	scenariotest.Says(t, &Protocol, `cluster twophase seed=7
command n1 begin tx=t1 from=n2.alice to=n3.bob amount=40
run 1s
lose n3
expect lost-writes = 1
`, "ok  expect lost-writes = 1")
}

func TestACoordinatorThatLostItsDiskDoesNotReuseTransactionIDs(t *testing.T) {
	scenariotest.Says(t, &Protocol, `cluster twophase seed=7
command n1 begin tx=t1 from=n2.alice to=n3.bob amount=40
run 1s
lose n1
restart n1
command n1 begin tx=t2 from=n2.alice to=n3.bob amount=40
run 1s
expect ledger n3.bob = 180
`, "ok  expect ledger n3.bob = 180")
}

func TestACommitThatEveryParticipantAbortsIsLostThoughNoInvariantFails(t *testing.T) {
	scenariotest.Says(t, &Protocol, `cluster twophase forgets-decision=true seed=7
hold kind=Commit
command n1 begin tx=t1 from=n2.alice to=n3.bob amount=40
run 100ms
crash n1
drop held
restart n1
run 1s
expect violations = 0
expect lost-writes = 1
`, "ok  expect violations = 0\nok  expect lost-writes = 1")
}

func TestGivingUpViolatesThePromiseInvariantAndTheRunContinues(t *testing.T) {
	scenariotest.Says(t, &Protocol, `cluster twophase gives-up=true votes=1s seed=7
hold kind=Vote
command n1 begin tx=t1 from=n2.alice to=n3.bob amount=40
run 500ms
expect violations promise = 1
expect violations = 1
`, "ok  expect violations promise = 1\nok  expect violations = 1")
}

func TestAddingToTheFixedMembershipIsRefused(t *testing.T) {
	runtest.RefusesToAdd(t, &Protocol, "coordinator")
}

func TestAReadWithoutAnAccountIsRefused(t *testing.T) {
	_, err := scenario.Parse("cluster twophase\ncommand c1 read\n", scenariotest.Only(&Protocol))
	if err == nil || !strings.Contains(err.Error(), "expected account=") {
		t.Errorf("got %v, want an error that names the field", err)
	}
}

func TestAParticipantThatLostItsDiskDoesNotReuseTransactionIDs(t *testing.T) {
	const transfer = "command n2 begin from=n2.alice to=n3.bob amount=10\nrun 1s\n"
	runtest.Passes(t, &Protocol, "cluster twophase opens=participant seed=7\n"+
		"command n2 begin from=n2.alice to=n3.nobody amount=10\nrun 1s\n"+ // aborted, so the lost disk costs no money
		"lose n2\nrestart n2\n"+transfer+"crash n2\nrestart n2\n"+transfer+"expect ledger n3.bob = 120")
}
