package zuul

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
	"quorumlab/protocols/internal/serving"
)

func sandbox() *engine.Sandbox {
	pictures := serving.Matching(func(o *origin) bool { return o.Params.paths(o.ID) == "/pictures" })
	checkout := serving.Matching(func(o *origin) bool { return o.Params.paths(o.ID) == "/checkout" })
	return &engine.Sandbox{
		Question: "Can one slow origin take down checkout?",
		Scenario: "cluster zuul capacity=50 shed-from=100% max-connections=50 takes=exp(80ms) latency=2ms seed=1\n" +
			"load c1 ask path=/checkout priority=10 every=exp(70ms)\n" +
			"load c2 ask path=/pictures priority=80 every=exp(40ms)\n",
		Settings: []engine.Setting{
			{Param: "shed-from", Name: "shed by priority from", Choices: []string{"0%", "50%", "80%", "100%"}},
			{Param: "max-connections", Name: "MaxConnectionsPerHost", Choices: []string{"10", "20", "50"}},
			{Param: "read-timeout", Name: "ReadTimeout", Choices: []string{"500ms", "1s", "5s"}},
			{Param: "retries", Name: "MaxAutoRetriesNextServer", Choices: []string{"0", "1", "3"}},
			{Param: "device-retries", Name: "client retries", Choices: []string{"0", "3"}},
		},
		Incidents: []engine.Incident{
			incident.Slow("Slow /pictures", pictures, "1%"),
			incident.Asking("Can a flood of pictures take down checkout?",
				serving.Spike("Flood /pictures", "load c2 ask path=/pictures priority=80 every=exp(10ms) count=1500")),
			incident.Asking("Can one dead origin take down checkout?", incident.Crash("Kill /pictures", pictures)),
			incident.Asking("What does a hung checkout cost the other route?", incident.Pause("Hang /checkout", checkout, 6*engine.Second)),
			incident.Repair(),
		},
		Warmup: 5 * engine.Second,
		Settle: 10 * engine.Second,
		Fixes:  []string{"max-connections=20", "shed-from=50%"},
	}
}
