package mapreduce

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
)

func sandbox() *engine.Sandbox {
	crash := incident.Crash("Kill a worker", busy)
	crash.When = hasMapOutput
	return &engine.Sandbox{
		Question: "Can one slow worker hold up the whole job?",
		Scenario: "cluster mapreduce reduces=6 backups=false latency=20ms seed=1\nload m1 run think=1s\n",
		Settings: []engine.Setting{
			{Param: "backups", Name: "backup tasks", Choices: []string{"false", "true"}},
			{Param: "worker", Name: "workers", Choices: []string{"3", "6", "12"}},
			{Param: "maps", Name: "mapreduce.job.maps", Choices: []string{"6", "12", "16"}},
			{Param: "reduces", Name: "mapreduce.job.reduces", Choices: []string{"2", "4", "6"}},
			{Param: "ping", Name: "ping interval", Choices: []string{"500ms", "1s", "3s"}},
		},
		Incidents: []engine.Incident{
			incident.Slow("Slow down a worker", busy, "20%"),
			incident.Asking("What is lost when a worker crashes?", crash),
			incident.Asking("Can the master tell a pause from a crash?", incident.Pause("Pause a worker", busy, 4*engine.Second)),
			incident.Repair(),
		},
		Warmup: 500 * engine.Millisecond,
		Settle: 20 * engine.Second,
		Fixes:  []string{"backups=true"},
	}
}

// busy targets the workers that are running a task, and then the others, which get one with the next job.
func busy(s *engine.Snapshot) []engine.NodeID {
	return append(incident.Status("mapping", "reducing", "backup")(s), s.OfRole("worker")...)
}

// hasMapOutput reports whether the first busy worker holds map output that the running job still needs.
func hasMapOutput(s *engine.Snapshot) bool {
	j, workers := jobOf(s.Running), busy(s)
	first := slices.IndexFunc(workers, func(id engine.NodeID) bool { return !s.Member(id).Down && !s.Member(id).Paused })
	return j.Runs && j.Left[0] > 0 && first >= 0 && slices.ContainsFunc(j.Maps, func(t state) bool { return t.Done && t.By == workers[first] })
}
