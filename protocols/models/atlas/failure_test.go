package atlas

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/internal/runtest"
)

func recovery() enginetest.Recovery {
	return enginetest.Recovery{
		Scenario: "cluster atlas instance=3 step=5s patience=1s work=10ms latency=5ms seed=1\nload c1 get every=200ms\nrun 1s",
		Within:   2 * engine.Second, // twice the visitors' patience
		Window:   3 * engine.Second,
		Degrades: func(o enginetest.Outage, _ string) string {
			if o.Role == "instance" && !o.Returned {
				return "no balancer takes an instance out of rotation"
			}
			return ""
		},
	}
}

func TestAlerts(t *testing.T) {
	// The response to the query at 20 s reports no errors. It arrives at 60 s, just before the response for that step.
	const delayed = `step=10s; command e1 rule name,requestsPerSecond,:eq,status,500,:eq,:and,:sum,1,:gt; load c1 get every=100ms
		run 19s; link a1 e1 latency=39995ms; run 1500ms; link a1 e1 latency=10ms; command i1 fail; command i2 fail; `
	passes(t, map[string]string{
		"a stale response does not clear an alert":          delayed + "run 45s; expect firing; run 20s; expect alarms = 1",
		"a response to the previous incarnation is ignored": delayed + "crash e1; restart e1; run 45s; expect firing; run 20s; expect alarms = 1",
		"a fast clock does not stop time":                   "step=1s; skew a1 rate=190%; skew e1 rate=170%; run 30s; expect alarms = 0",
		"a stale response from the only mirror is ignored":  "atlas=1 " + delayed + "run 45s; expect firing; run 20s; expect alarms = 1",
	})
}

// passes runs each scenario, whose text begins after "cluster atlas".
func passes(t *testing.T, scenarios map[string]string) {
	runtest.Each(t, &Protocol, "cluster atlas latency=10ms seed=1 ", scenarios)
}
