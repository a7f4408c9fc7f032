package mutex

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
)

func sandbox() *engine.Sandbox {
	process := incident.Role("process")
	holder := func(s *engine.Snapshot) []engine.NodeID { return append(inside(s.Running), process(s)...) }
	return &engine.Sandbox{
		Question: "One process crashes. Who still gets the lock?",
		Scenario: "cluster mutex process=3 way=lamport hold=400ms latency=50ms seed=1\n" +
			"load n1,n2,n3 acquire every=800ms\n",
		Settings: []engine.Setting{
			{Param: "process", Name: "processes", Choices: []string{"3", "4", "5", "7"}},
			{Param: "way", Name: "algorithm", Choices: []string{lamports, agrawalas}},
			{Param: "hold", Name: "critical section", Choices: []string{"100ms", "400ms", "700ms"}},
			{Param: "latency", Name: "network latency", Choices: []string{"10ms", "50ms", "100ms"}},
		},
		Incidents: []engine.Incident{
			incident.Crash("Kill a process", process),
			{Title: "All request at once", Chapter: "Every process requests", Icon: "load", Lines: incident.All(process, "command % acquire"),
				Question: "All processes ask at once. Who goes first?"},
			incident.Asking("A process pauses. Who gets the lock?", incident.Pause("Pause a process", holder, 2*engine.Second)),
		},
		Warmup: 1800 * engine.Millisecond,
		Settle: 6 * engine.Second,
	}
}
