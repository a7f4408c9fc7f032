package saga

import (
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/runtest"
	"quorumlab/protocols/scenario/scenariotest"
)

func TestCrashesNeitherLoseNorDuplicateAnOrder(t *testing.T) {
	scenariotest.Says(t, &Protocol, `cluster saga seed=7
command c1 buy
run until=messages kind=Done limit=1s
crash n1
restart n1
run 1s
crash n1
crash n2
expect acknowledged = 1
expect lost-writes = 0
expect duplicate-writes = 0
`, "ok  expect acknowledged = 1\nok  expect lost-writes = 0\nok  expect duplicate-writes = 0")
}

func TestAnOrderIsLostWithAServicesDisk(t *testing.T) {
	scenariotest.Says(t, &Protocol, `cluster saga seed=7
command c1 buy
run 1s
lose n4
expect lost-writes = 1
`, "ok  expect lost-writes = 1")
}

func TestARetryWithoutKeysIsADuplicateWrite(t *testing.T) {
	scenariotest.Says(t, &Protocol, `cluster saga no-keys=true seed=7
hold from=n2
command c1 buy
run 1s
expect duplicate-writes = 1
`, "ok  expect duplicate-writes = 1")
}

func TestAReplyAboutAnOrderLostWithTheDiskIsIgnored(t *testing.T) {
	scenariotest.Says(t, &Protocol, `cluster saga latency=10ms seed=7
command c1 buy
run 15ms
lose n1
restart n1
run 100ms
`, "n1 has no record of o1")
}

func TestAnEventAboutAnOrderLostWithTheDiskIsIgnored(t *testing.T) {
	scenariotest.Says(t, &Protocol, `cluster saga style=choreographed latency=10ms seed=7
command c1 buy
run 40ms
lose n1
restart n1
run 100ms
`, "n1 has no record of o1")
}

func TestErrorsAreNotNarratedAsSilence(t *testing.T) {
	const text = "cluster saga tries=2 seed=1\ncommand n2 fail times=2\ncommand c1 buy\nrun 2s\n"
	scenariotest.Says(t, &Protocol, text, "n2 reports a transient failure for o1, and n1 has no attempts left.")
	scenariotest.Says(t, &Protocol, text, "c1 learns that its order was canceled: every request to n2 failed or timed out.")
}

func TestAddingToTheFixedMembershipIsRefused(t *testing.T) {
	runtest.RefusesToAdd(t, &Protocol, "orders", "payment", "inventory", "shipping")
}

func TestOrderNumbersAreNotReusedAfterALostDisk(t *testing.T) {
	const buy = "command c1 buy\nrun 1s\n"
	for _, style := range []string{"orchestrated", "choreographed"} {
		res := runtest.Passes(t, &Protocol, "cluster saga chairs=3 places=3 price=10 seed=7 style="+style+"\n"+
			buy+"lose n1\nrestart n1\n"+buy+"crash n1\nrestart n1\n"+buy+"expect acknowledged = 3")
		payment, _ := engine.Find[*service](res.Main().Recording().Head().Global(), Paying.at())
		var names []string
		for _, d := range payment.Deeds {
			names = append(names, d.Order.name())
		}
		if got := strings.Join(names, " "); got != "o1 o2.1 o2.2" || payment.Till != 30 {
			t.Errorf("%s: charged %d for %s, want 30 for o1 o2.1 o2.2", style, payment.Till, got)
		}
	}
}
