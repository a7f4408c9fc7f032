package rpc

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
	"quorumlab/protocols/internal/serving"
)

func sandbox() *engine.Sandbox {
	return &engine.Sandbox{
		Question: "Can retries make an outage worse?",
		Scenario: "cluster rpc service=2 transport=http deadline=1s tries=3 workers=2 queue=200 keys=disk takes=50ms..70ms latency=2ms seed=1\n" +
			"load c1 get every=exp(55ms)\n" +
			"load c1 charge card=visa price=40 every=1s\n",
		Settings: []engine.Setting{
			{Param: "transport", Name: "transport", Choices: []string{https, grpc}},
			{Param: "deadline", Name: "timeout", Choices: []string{"500ms", "1s", "5s"}},
			{Param: "tries", Name: "retryPolicy.maxAttempts", Choices: []string{"1", "2", "3", "5"}},
			{Param: "max-tokens", Name: "retryThrottling.maxTokens", Choices: []string{"0", "10"}},
			{Param: "queue", Name: "queue limit", Choices: []string{"10", "200"}},
			{Param: "keys", Name: "idempotency keys", Choices: []string{noKeys, inMemory, onDisk}},
		},
		Incidents: []engine.Incident{
			incident.Pause("Pause the backend", backend, 3*engine.Second),
			{Title: "Fail half the calls", Chapter: "% returns errors", Icon: "command", Lines: incident.First(backend, "command % fail share=50%"),
				Question: "Can retries hide errors?"},
			incident.Asking("Do retries help a slow backend?", incident.Slow("Slow the backend", backend, "40%")),
			incident.Asking("Do retries help when the backend is down?", incident.Crash("Kill the backend", backend)),
			incident.Asking("Does the overload end with the spike?", serving.Spike("Spike the traffic", "load c1 get every=exp(15ms) count=200")),
			serving.Repair(serving.Matching(func(s *service) bool { return s.fails.Share > 0 }), "command % fail share=0%"),
		},
		Warmup: 4 * engine.Second,
		Settle: 12 * engine.Second,
		Fixes:  []string{"keys=disk max-tokens=10", "keys=disk"},
	}
}

// backend targets the last service in the chain.
func backend(s *engine.Snapshot) []engine.NodeID {
	ids := s.OfRole("service")
	return ids[max(0, len(ids)-1):]
}
