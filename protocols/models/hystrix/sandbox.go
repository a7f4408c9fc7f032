package hystrix

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
	"quorumlab/protocols/internal/serving"
)

func sandbox() *engine.Sandbox {
	dependency := incident.Role("shard")
	working := serving.Matching(func(s *shard) bool { return s.fails < allCalls })
	healthy := serving.Matching(func(s *shard) bool { return s.fails == 0 })
	return &engine.Sandbox{
		Question: "What happens when a dependency hangs?",
		Scenario: "cluster hystrix takes=exp(150ms) latency=5ms seed=1\nload c1 get every=exp(100ms)\n",
		Settings: []engine.Setting{
			{Param: "error-threshold-percentage", Name: "errorThresholdPercentage", Choices: []string{"10", "25", "50", "90"}},
			{Param: "request-volume-threshold", Name: "requestVolumeThreshold", Choices: []string{"5", "20", "200"}},
			{Param: "sleep-window", Name: "sleepWindowInMilliseconds", Choices: []string{"1s", "5s", "15s"}},
			{Param: "timeout", Name: "timeoutInMilliseconds", Choices: []string{"250ms", "1s", "5s"}},
			{Param: "core-size", Name: "coreSize", Choices: []string{"2", "10", "30"}},
			{Param: "fallback", Name: "fallback", Choices: []string{fromCache, fromDatabase, fromNowhere}},
		},
		Incidents: []engine.Incident{
			{Title: "Hang the dependency", Chapter: "% hangs", Icon: "pause", Lines: incident.First(dependency, "pause % for=10s")},
			{Title: "Fail every call", Chapter: "% fails every call", Icon: "command", Lines: incident.First(working, "command % fail"),
				Question: "What happens when every call fails?"},
			{Title: "Fail 30% of calls", Chapter: "% fails some calls", Icon: "command", Lines: incident.First(healthy, "command % fail share=30%"),
				Question: "Does a partial failure open the circuit?"},
			incident.Asking("What happens when a dependency dies?", incident.Crash("Kill the dependency", dependency)),
			incident.Asking("Can traffic alone open the circuit?", serving.Spike("Spike the traffic", "load c1 get every=exp(8ms) count=500")),
			incident.Asking("How does the circuit close again?",
				serving.Repair(serving.Matching(func(s *shard) bool { return s.fails > 0 }), "command % recover")),
		},
		Warmup: 10 * engine.Second,
		Settle: 9 * engine.Second,
	}
}
