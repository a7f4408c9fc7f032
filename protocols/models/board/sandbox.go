package board

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
)

func sandbox() *engine.Sandbox {
	return &engine.Sandbox{
		Question: "Can a reply appear before its post?",
		Scenario: "cluster board server=2 client=2 stamps=clock thinks=200ms latency=50ms seed=1\nload c1 write tell=c2 every=2s\n",
		Settings: []engine.Setting{
			{Param: "stamps", Name: "timestamps", Choices: []string{physicalClock, lamportClock}},
			{Param: "thinks", Name: "time to reply", Choices: []string{"10ms", "200ms", "1s"}},
			{Param: "latency", Name: "network latency", Choices: []string{"10ms", "50ms", "200ms"}},
			{Param: "server", Name: "servers", Choices: []string{"1", "2", "3"}},
		},
		Incidents: []engine.Incident{
			{Title: "Set a clock back", Chapter: "%'s clock jumps back", Icon: "skew", Lines: incident.First(serverOf(2), "skew % offset=-800ms")},
			{Title: "Speed up a clock", Chapter: "%'s clock drifts", Icon: "skew", Lines: incident.First(serverOf(1), "skew % rate=130%")},
			incident.Pause("Pause a server", serverOf(2), 3*engine.Second),
		},
		Warmup: 3 * engine.Second,
		Settle: 5 * engine.Second,
		Fixes:  []string{"stamps=lamport"},
	}
}

// serverOf targets the server that a client posts to.
func serverOf(number int) incident.Target {
	return func(s *engine.Snapshot) []engine.NodeID {
		if c, ok := engine.Find[*client](&s.Global, engine.ID('c', number)); ok {
			return []engine.NodeID{c.server()}
		}
		return nil
	}
}
