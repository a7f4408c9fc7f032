package board

import (
	"testing"

	"quorumlab/protocols/internal/runtest"
	"quorumlab/protocols/scenario/scenariotest"
)

func TestAnAddedClientTakesPart(t *testing.T) {
	scenariotest.Says(t, &Protocol, `cluster board latency=10ms seed=1
add client
command c3 write tell=c1
run 1s
crash c2
restart c2
command c2 write tell=c3
run 1s
expect posts = 4
expect agree
expect lost-writes = 0
expect duplicate-writes = 0
`, "ok  expect posts = 4\nok  expect agree\nok  expect lost-writes = 0\nok  expect duplicate-writes = 0")
}

func TestARestartedClientIgnoresTheTimestampOfItsEarlierPost(t *testing.T) {
	scenariotest.Says(t, &Protocol, `cluster board latency=10ms seed=1
command c1 write
run 15ms
crash c1
restart c1
command c1 write
run 10ms
expect open c1 since=10ms = 1
`, "ok  expect open c1 since=10ms = 1")
}

func TestAPostIsLostIfItsServerCrashesBeforeACopyArrives(t *testing.T) {
	scenariotest.Says(t, &Protocol, `cluster board latency=10ms seed=1
cut n1 n2
command c1 write
command c2 write
run 100ms
crash n1
expect lost-writes = 1
`, "ok  expect lost-writes = 1")
}

func TestADuplicatedMessageIsADuplicateWrite(t *testing.T) {
	scenariotest.Says(t, &Protocol, `cluster board latency=10ms seed=1
set dup=100%
command c1 write
run 100ms
expect duplicate-writes = 1
`, "ok  expect duplicate-writes = 1")
}

func TestASlowClockViolatesTheClockConditionAndTheRunContinues(t *testing.T) {
	scenariotest.Says(t, &Protocol, `cluster board latency=10ms stamps=clock seed=1
run 1s
skew n2 offset=-500ms
command c1 write tell=c2
run 1s
expect violations clock-condition = 1
expect agree
`, "ok  expect violations clock-condition = 1\nok  expect agree")
}

func TestAddingToTheFixedMembershipIsRefused(t *testing.T) {
	runtest.RefusesToAdd(t, &Protocol, "server")
}
