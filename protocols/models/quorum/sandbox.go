package quorum

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
)

func sandbox() *engine.Sandbox {
	homes := incident.Status("ready")
	sizes := []string{"1", "2", "3"}
	return &engine.Sandbox{
		Question: "Can a read miss an acknowledged write?",
		Scenario: "cluster quorum replica=3 r=1 w=1 numbers=one-writer patience=500ms latency=40ms..60ms seed=1\n" +
			"load c1 put value=v% every=1600ms\nload c2 get every=550ms\n",
		Settings: []engine.Setting{
			{Param: "r", Name: "R (read quorum)", Choices: sizes},
			{Param: "w", Name: "W (write quorum)", Choices: sizes},
			{Param: "repair", Name: "read repair", Choices: []string{none, after, before}},
			{Param: "replica", Name: "nodes (N=3)", Choices: []string{"3", "4", "5"}},
			{Param: "standins", Name: "sloppy quorum", Choices: []string{"false", "true"}},
		},
		Incidents: []engine.Incident{
			{Title: "Cut a write path", Chapter: "A replica misses writes", Icon: "cut", Lines: cutWritePath},
			incident.Asking("Do requests succeed with a replica down?", incident.Crash("Kill a replica", homes)),
			{Title: "Erase a replica", Question: "Do reads survive an erased replica?",
				Chapter: "% is erased", Icon: "disk", Lines: incident.First(homes, "lose %", "restart %")},
			{Title: "Cut off the writer", Question: "Can a write succeed without its replicas?",
				Chapter: "The writer is cut off", Icon: "cut", Lines: cutOffWriter},
			incident.Restart("Restart replicas"),
			incident.Heal(),
		},
		Warmup: 3 * engine.Second,
		Settle: 8 * engine.Second,
		Fixes:  []string{"r=2 w=2", "replica=5 standins=true", "r=2 w=2 standins=false", "r=3 w=2"},
	}
}

// cutWritePath cuts the writer off from one replica, which the reader can still reach.
func cutWritePath(s *engine.Snapshot) []string {
	if s.Impaired {
		return nil
	}
	return incident.First(incident.Status("ready"), "cut c1 % both=true")(s)
}

// cutOffWriter cuts the writer off from all home replicas, so that it can reach only fallback nodes.
func cutOffWriter(s *engine.Snapshot) []string {
	if s.Impaired {
		return nil
	}
	return incident.All(incident.Status("ready"), "cut c1 % both=true")(s)
}
