package snapshot

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
)

// sandbox passes money around a circle over slow channels, so that some is always in flight.
func sandbox() *engine.Sandbox {
	process := incident.Role("process")
	return &engine.Sandbox{
		Question: "Can a snapshot count money in flight?",
		Scenario: "cluster snapshot process=3 order=fifo latency=800ms seed=1\n" +
			"load n1 send n2 10 every=1s\n" +
			"load n2 send n3 15 every=1500ms\n" +
			"load n3 send n1 7 every=700ms\n",
		Settings: []engine.Setting{
			{Param: "process", Name: "processes", Choices: []string{"3", "4", "5", "6"}},
			{Param: "order", Name: "channel order", Choices: []string{"fifo", "any"}},
			{Param: "latency", Name: "channel latency", Choices: []string{"100ms", "800ms", "100ms..1500ms"}},
		},
		Incidents: []engine.Incident{
			{Title: "Take a snapshot", Chapter: "% starts a snapshot", Icon: "command", Lines: incident.First(process, "command % snapshot")},
			{Title: "Skip the markers", Chapter: "Balances are recorded", Icon: "command", Lines: incident.All(process, "command % note"),
				Question: "Do the balances add up without markers?"},
			{Title: "Start everywhere", Chapter: "All start a snapshot", Icon: "load", Lines: incident.All(process, "command % snapshot"),
				Question: "What if every process starts a snapshot at once?"},
			{Title: "Delay a marker", Chapter: "A marker is delayed", Icon: "slow", Question: "Does a late marker spoil the snapshot?",
				Lines: incident.First(process, "link % n2 kind=Marker latency=3s", "command % snapshot", "link % n2")},
		},
		Warmup: 2 * engine.Second,
		Settle: 5 * engine.Second,
		Fixes:  []string{"order=fifo"},
	}
}
