package ring

import (
	"testing"

	"quorumlab/protocols/internal/runtest"
	"quorumlab/protocols/scenario/scenariotest"
)

func TestProcessesBeyondTheListGetUnusedNumbers(t *testing.T) {
	scenariotest.Says(t, &Protocol, `cluster ring numbers=4,5,1 seed=1
command n1 elect
run 1s
expect leader n5
expect violations = 0
`, "ok  expect leader n5\nok  expect violations = 0")
}

func TestAddingToTheFixedMembershipIsRefused(t *testing.T) {
	runtest.RefusesToAdd(t, &Protocol, "process")
}
