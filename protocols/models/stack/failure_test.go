package stack

import (
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/internal/runtest"
)

func recovery(parts string) enginetest.Recovery {
	return enginetest.Recovery{
		Scenario: "cluster stack " + parts + " copies=sync failover=by-itself takeover=2s timeout=200ms proxy-timeout=1s patience=3s cache-ttl=2s" +
			" app-work=10ms store-work=5ms latency=1ms seed=1\nload c1 look every=500ms\nload c1 order every=700ms\nrun 1s",
		Within: failTimeout + (2+storesMax)*engine.Second, // includes a takeover by the last store
		Window: 8 * engine.Second,
		Blocks: func(o enginetest.Outage, _ string) string {
			if !o.Returned && (o.Role == "balancer" || o.Role == "app" && !strings.Contains(parts, "app=")) {
				return "every request passes through one machine"
			}
			return ""
		},
		Degrades: func(o enginetest.Outage, _ string) string {
			if !o.Returned && o.Role == "queue" {
				return "orders need the only queue; pages do not"
			}
			return ""
		},
	}
}

func TestAudit(t *testing.T) {
	const none = "; expect lost-writes = 0; expect duplicate-writes = 0; expect stale-reads = 0"
	passes(t, map[string]string{
		"a crash loses nothing and a lost disk everything": `; load c1 order every=500ms count=3; run 3s; command c1 look; run 1s` + none + `
			crash s1; crash a1` + none + "; restart s1; restart a1" + none + "; lose s1; expect lost-writes = 3; crash c1; expect lost-writes = 3",
		"an order after the visitors restart is a new order": `; command c1 order chair; run 1s; crash c1; restart c1; command c1 order chair; run 1s
			command c1 look chair; run 1s; expect acknowledged c1 = 3` + none + "; lose s1; expect lost-writes = 2",
		"a retried order is on two apps' disks": `app=2 store=0; hold from=a1; command c1 order lamp; run 12s
			expect acknowledged c1 = 1; expect duplicate-writes = 1`,
		"an order that was confirmed early is lost with its app": `acks-early=true; command c1 order sofa; run 500ms` + none + "; crash a1; expect lost-writes = 1",
	})
}

// passes runs each scenario, whose text begins after "cluster stack".
func passes(t *testing.T, scenarios map[string]string) {
	runtest.Each(t, &Protocol, "cluster stack latency=10ms seed=1 ", scenarios)
}
