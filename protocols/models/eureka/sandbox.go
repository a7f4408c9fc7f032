package eureka

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/discovery"
	"quorumlab/protocols/internal/incident"
)

func sandbox() *engine.Sandbox {
	return &engine.Sandbox{
		Question: "Why are dead instances never evicted?",
		Scenario: "cluster eureka server=3 instance=10 caller=1 latency=10ms seed=1\nload c1 call every=2s\n",
		Settings: []engine.Setting{
			{Param: "self-preservation", Name: "enableSelfPreservation", Choices: []string{"false", "true"}},
			{Param: "renewal-percent-threshold", Name: "renewalPercentThreshold", Choices: []string{"50%", "70%", "85%"}},
			{Param: "lease-duration", Name: "leaseExpirationDurationInSeconds", Choices: []string{"45s", "90s"}},
			{Param: "eviction-interval", Name: "evictionIntervalTimerInMs", Choices: []string{"10s", "1m"}},
			{Param: "registry-fetch", Name: "registryFetchIntervalSeconds", Choices: []string{"5s", "30s"}},
			{Param: "instance", Name: "instances", Choices: []string{"3", "5", "10", "20"}},
		},
		Incidents: []engine.Incident{
			{Title: "Kill two instances", Chapter: "Two instances crash", Icon: "crash", Lines: killTwo},
			incident.Asking("How long is one dead instance still called?", discovery.KillInstance("Kill one instance")),
			incident.Asking(discovery.CallerCutOff, discovery.CutOff("Cut off the caller", "caller")),
			incident.Asking("Does an isolated server evict live instances?", incident.Isolate("Isolate a server", incident.Role("server"))),
			{Title: "Kill every server", Chapter: "All servers crash", Icon: "crash", Lines: incident.All(incident.Role("server"), "crash %"),
				Question: discovery.NoRegistry},
			incident.Repair(),
		},
		Warmup: 10 * engine.Second,
		Settle: 330 * engine.Second,
		Fixes:  []string{"self-preservation=false"},
	}
}

func killTwo(s *engine.Snapshot) []string {
	lines := incident.All(incident.Role("instance"), "crash %")(s)
	if len(lines) < 2 {
		return nil
	}
	return lines[:2]
}
