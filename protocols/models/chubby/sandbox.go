package chubby

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
)

func sandbox() *engine.Sandbox {
	holder := incident.Status("holder")
	pause := incident.Pause("Pause the holder", holder, 15*engine.Second)
	pause.When = preparesWrite
	return &engine.Sandbox{
		Question: "Can a paused client write under a lost lock?",
		Scenario: "cluster chubby replica=5 client=2 work=1500ms checks=none latency=10ms seed=1\n" +
			"command c1 acquire\ncommand c2 acquire\nload c1,c2 write v% think=300ms\nload c1,c2 acquire think=1s\n",
		Settings: []engine.Setting{
			{Param: "replica", Name: "replicas", Choices: []string{"1", "3", "5"}},
			{Param: "lease", Name: "session lease", Choices: []string{"4s", "12s", "30s"}},
			{Param: "grace", Name: "grace period", Choices: []string{"5s", "45s"}},
			{Param: "lock-delay", Name: "lock-delay", Choices: []string{"0ms", "5s", "1m"}},
			{Param: "checks", Name: "checks", Choices: []string{checksNone, checksNewest, checksCell}},
		},
		Incidents: []engine.Incident{
			pause,
			incident.Asking("How long does a dead client keep its lock?", incident.Crash("Kill the holder", holder)),
			incident.Asking("Does a partitioned client give up its lock?", incident.Isolate("Isolate the holder", holder)),
			incident.Asking("Does a lock survive the master's crash?", incident.Crash("Kill the master", incident.Status("master"))),
			{Title: "Kill the whole cell", Chapter: "The cell goes down", Icon: "crash", Lines: incident.All(incident.Role("replica"), "crash %"),
				Question: "Can clients keep working without the cell?"},
			incident.Repair(),
		},
		Warmup: 7 * engine.Second,
		Settle: 18 * engine.Second,
		Fixes:  []string{"checks=newest", "replica=5", "lock-delay=0ms"},
	}
}

// preparesWrite reports whether a client has checked its lock and not yet sent its write.
func preparesWrite(s *engine.Snapshot) bool {
	for _, c := range engine.Each[*client](s.Running) {
		if c.believesHolder() && c.task.Do == write && c.task.Generation > 0 && !c.task.Worked {
			return true
		}
	}
	return false
}
