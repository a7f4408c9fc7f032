package chain

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
)

// maxSandboxServers is the number of servers, running or not, from which the sandbox adds no more.
const maxSandboxServers = 7

func sandbox() *engine.Sandbox {
	return &engine.Sandbox{
		Question: "What happens when a link in the chain fails?",
		Scenario: "cluster chain server=3 client=2 latency=50ms seed=1\nload c1 update key=x value=v% think=800ms\nload c2 query key=x think=1400ms\n",
		Settings: []engine.Setting{
			{Param: "server", Name: "chain length", Choices: []string{"3", "4", "5"}},
			{Param: "check", Name: "health check interval", Choices: []string{"500ms", "1s", "2s"}},
			{Param: "latency", Name: "network latency", Choices: []string{"10ms", "50ms", "200ms"}},
		},
		Incidents: []engine.Incident{
			incident.Crash("Kill a middle server", incident.Status("middle")),
			incident.Asking("Who accepts updates when the head fails?", incident.Crash("Kill the head", incident.Status("head"))),
			incident.Asking("Who serves queries when the tail fails?", incident.Crash("Kill the tail", incident.Status("tail"))),
			{Title: "Add a server", Question: "How does a new server join the chain?",
				Chapter: "A server is added", Icon: "add", Lines: addServer},
		},
		Warmup: 3 * engine.Second,
		Settle: 6 * engine.Second,
	}
}

func addServer(s *engine.Snapshot) []string {
	if len(s.OfRole("server")) >= maxSandboxServers {
		return nil
	}
	return []string{"add server"}
}
