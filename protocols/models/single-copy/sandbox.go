package singlecopy

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
)

func sandbox() *engine.Sandbox {
	server := incident.Role("server")
	return &engine.Sandbox{
		Question: "What happens to the only copy in a crash?",
		Scenario: "cluster single-copy server=1 latency=50ms seed=1\n" +
			"load c1 put value=v% every=2s\n" +
			"load c2 get every=900ms\n",
		Settings: []engine.Setting{
			{Param: "server", Name: "servers", Choices: []string{"1", "2", "3"}},
			{Param: "latency", Name: "network latency", Choices: []string{"10ms", "50ms", "10ms..200ms"}},
		},
		Incidents: []engine.Incident{
			{Title: "Reboot the server", Chapter: "% reboots", Icon: "restart", Lines: incident.First(server, "crash %", "restart %", "command c2 get")},
			incident.Asking("The only server pauses. Who can respond?", incident.Pause("Pause the server", server, 2*engine.Second)),
		},
		Warmup: 2200 * engine.Millisecond,
		Settle: 3 * engine.Second,
		Fixes:  []string{"server=1"},
	}
}
