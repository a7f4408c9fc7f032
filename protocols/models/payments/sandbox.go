package payments

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
)

func sandbox() *engine.Sandbox {
	provider := incident.Role("provider")
	return &engine.Sandbox{
		Question: "Can a retry charge a customer twice?",
		Scenario: "cluster payments timeout=1s max-network-retries=2 generate-keys=false latency=40ms..60ms seed=1\nload c1 charge every=1s\n",
		Settings: []engine.Setting{
			{Param: "generate-keys", Name: "send Idempotency-Key", Choices: []string{"false", "true"}},
			{Param: "max-network-retries", Name: "max_network_retries", Choices: []string{"0", "2", "5"}},
			{Param: "timeout", Name: "read_timeout", Choices: []string{"1s", "5s"}},
			{Param: "key-ttl", Name: "key lifetime", Choices: []string{"1s", "24h"}},
		},
		Incidents: []engine.Incident{
			{Title: "Lose responses", Chapter: "Half of the responses are lost", Icon: "cut", Lines: func(s *engine.Snapshot) []string {
				if s.Impaired {
					return nil
				}
				return []string{"link n1 c1 loss=50%"}
			}},
			incident.Slow("Slow the provider", provider, "10%"),
			incident.Asking("Was the card charged, or not?", incident.Crash("Kill the provider", provider)),
			incident.Between(nil, incident.Repair(), restoreLink),
		},
		Warmup: 3 * engine.Second,
		Settle: 10 * engine.Second,
		Fixes:  []string{"generate-keys=true", "generate-keys=true key-ttl=24h"},
	}
}

// restoreLink ends the loss of responses, which heal does not.
func restoreLink(s *engine.Snapshot) []string {
	if !s.Impaired {
		return nil
	}
	return []string{"link n1 c1"}
}
