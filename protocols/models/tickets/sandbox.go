package tickets

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
)

func sandbox() *engine.Sandbox {
	office := incident.Role("office")
	dropResponses := func(s *engine.Snapshot) []string {
		if s.Impaired {
			return nil
		}
		return incident.First(office, "cut % c1", "command c1 buy")(s)
	}
	return &engine.Sandbox{
		Question: "A response is lost. Does a retry buy twice?",
		Scenario: "cluster tickets client=2 tickets=500 prints=100ms retry=700ms latency=50ms seed=1\n" +
			"load c1,c2 buy every=2s\n",
		Settings: []engine.Setting{
			{Param: "retry", Name: "retry timeout", Choices: []string{"100ms", "700ms", "2s"}},
			{Param: "prints", Name: "processing time", Choices: []string{"10ms", "100ms", "1s"}},
			{Param: "latency", Name: "network latency", Choices: []string{"10ms", "50ms", "200ms"}},
			{Param: "loss", Name: "message loss", Choices: []string{"0%", "10%", "30%"}},
			{Param: "dup", Name: "message duplication", Choices: []string{"0%", "30%"}},
		},
		Incidents: []engine.Incident{
			{Title: "Drop the responses", Chapter: "Responses are dropped", Icon: "cut", Lines: dropResponses},
			incident.Pause("Pause the office", office, 3*engine.Second),
			incident.Asking("The office crashes. What can a client know?", incident.Crash("Kill the office", office)),
			{Title: "Erase the disk", Chapter: "The office's disk fails", Icon: "disk", Lines: incident.First(office, "lose %", "restart %"),
				Question: "The log is gone. Which sales survive?"},
			incident.Restart("Restart the office"),
			incident.Heal(),
		},
		Warmup: 6500 * engine.Millisecond,
		Settle: 4 * engine.Second,
	}
}
