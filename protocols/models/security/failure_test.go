package security

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/internal/runtest"
	"quorumlab/protocols/scenario/scenariotest"
)

func recovery() enginetest.Recovery {
	return enginetest.Recovery{
		Scenario: "cluster security gateway=2 nonce=true retry=200ms latency=1ms seed=1\nload c1 transfer Bob 1 every=500ms\nrun 1s",
		Within:   engine.Second, // a retry for each gateway, and the queued commands
		Window:   3 * engine.Second,
		Blocks: func(o enginetest.Outage, _ string) string {
			if !o.Returned && (o.Role == "network" || o.Role == "payments") {
				return "every transfer needs the network and the only payments service"
			}
			return ""
		},
	}
}

func TestAudit(t *testing.T) {
	const none = "; expect lost-writes = 0; expect duplicate-writes = 0"
	passes(t, map[string]string{
		"a crash loses nothing and a lost disk everything": `; command c1 transfer Bob 10; command c1 transfer Bob 10; command c1 compile c1/prog c1/out
			run until=idle` + none + "; crash p1; crash f1" + none + "; restart p1; restart f1" + none + `
			lose p1; expect lost-writes = 2; lose f1; expect lost-writes = 3`,
		"a user that lost its disk does not reuse a nonce": `nonce=true; crash c1; restart c1; command c1 transfer Bob 10; run until=idle
			lose c1; restart c1; command c1 transfer Bob 20; run until=idle; expect paid c1 = 2` + none,
	})
}

func TestALeakedLogWithoutATokenIsDescribed(t *testing.T) {
	scenariotest.Says(t, &Protocol, "cluster security\ncommand p1 leak\nrun until=idle", "a log without a token")
}

func TestOverheardMatchesReleasedAndDisplayedWording(t *testing.T) {
	checkScenario(t, `cluster security channel=plain signed=true nonce=true seed=1
command c1 transfer Bob 10
run until=idle
expect overheard "since c1 asks: transfer $10 to Bob" = 1
expect overheard "number 1, with a token of c1" = 2
expect overheard "for payments, signed by c1" = 2
expect overheard "nonce 1" = 2
`)
}

// passes runs each scenario, whose text begins after "cluster security".
func passes(t *testing.T, scenarios map[string]string) {
	runtest.Each(t, &Protocol, "cluster security latency=10ms seed=1 ", scenarios)
}
