package tickets

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/runtest"
	"quorumlab/protocols/scenario/scenariotest"
)

func TestAClientRestartsAfterTheOfficeWasRemoved(t *testing.T) {
	scenariotest.Says(t, &Protocol, `cluster tickets client=2 latency=10ms seed=1
remove n1
crash c1
restart c1
command c1 buy
run 1s
expect open c1 = 1
expect violations = 0
`, "ok  expect open c1 = 1\nok  expect violations = 0")
}

func TestAClientThatLostItsDiskBuysANewTicket(t *testing.T) {
	scenariotest.Says(t, &Protocol, `cluster tickets client=2 latency=10ms seed=1
command c1 buy
run 100ms
lose c1
restart c1
command c1 buy
run 100ms
expect sold c1 = 2
`, "ok  expect sold c1 = 2")
}

func TestCrashesNeitherLoseNorDuplicateASale(t *testing.T) {
	scenariotest.Says(t, &Protocol, `cluster tickets client=2 latency=10ms seed=1
command c1 buy
run 12ms
crash n1
restart n1
run 1s
crash n1
expect acknowledged = 1
expect lost-writes = 0
expect duplicate-writes = 0
`, "ok  expect acknowledged = 1\nok  expect lost-writes = 0\nok  expect duplicate-writes = 0")
}

func TestASaleIsLostWithTheOfficesDisk(t *testing.T) {
	scenariotest.Says(t, &Protocol, `cluster tickets client=2 latency=10ms seed=1
command c1 buy
run 100ms
lose n1
restart n1
command c1 buy
run 100ms
expect lost-writes = 1
`, "ok  expect lost-writes = 1")
}

func TestARetryThatIsSoldAgainIsADuplicateWrite(t *testing.T) {
	scenariotest.Says(t, &Protocol, `cluster tickets client=2 latency=10ms ignores-numbers=true seed=1
hold to=c1
command c1 buy
run 1s
expect duplicate-writes = 1
`, "ok  expect duplicate-writes = 1")
}

func TestAddingToTheFixedMembershipIsRefused(t *testing.T) {
	runtest.RefusesToAdd(t, &Protocol, "office")
}

func TestRequestNumbersJumpOnlyAfterALostDisk(t *testing.T) {
	for fault, want := range map[string]int{"crash": 1, "lose": 1_000_001} {
		res := runtest.Passes(t, &Protocol, "cluster tickets seed=1\n"+fault+" c1\nrestart c1\ncommand c1 buy\nrun 1s")
		if c, _ := engine.Find[*client](res.Main().Recording().Head().Global(), engine.ID('c', 1)); c.lastID != want {
			t.Errorf("%s before the first request: its number is %d, want %d", fault, c.lastID, want)
		}
	}
}
