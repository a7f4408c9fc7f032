package singlecopy

import (
	"testing"

	"quorumlab/protocols/internal/runtest"
	"quorumlab/protocols/scenario/scenariotest"
)

func TestARestartedClientIgnoresTheResponseToItsEarlierRequest(t *testing.T) {
	scenariotest.Says(t, &Protocol, `cluster single-copy seed=1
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

func TestARestartLosesTheValueAndReadsAreStale(t *testing.T) {
	scenariotest.Says(t, &Protocol, `cluster single-copy seed=1
command c1 put value=A
run 100ms
crash n1
restart n1
command c2 get
run 100ms
expect lost-writes = 1
expect stale-reads = 1
`, "ok  expect lost-writes = 1\nok  expect stale-reads = 1")
}

func TestAddingToTheFixedMembershipIsRefused(t *testing.T) {
	runtest.RefusesToAdd(t, &Protocol, "server")
}
