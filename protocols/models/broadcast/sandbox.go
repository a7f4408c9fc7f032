package broadcast

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
)

func sandbox() *engine.Sandbox {
	process := incident.Role("process")
	return &engine.Sandbox{
		Question: "The sender crashes. Who delivers its message?",
		Scenario: "cluster broadcast process=3 algorithm=best-effort latency=200ms seed=1\nload n2 broadcast every=1s\n",
		Settings: []engine.Setting{
			{Param: "algorithm", Name: "algorithm", Choices: []string{bestEffort, reliable, uniform, fifo, causal, sequencer}},
			{Param: "process", Name: "processes", Choices: []string{"3", "4", "5"}},
		},
		Incidents: []engine.Incident{
			{Title: "Crash mid-broadcast", Chapter: "% crashes mid-broadcast", Icon: "crash", Lines: crashAfterReaching(1)},
			{Title: "Deliver, then crash", Chapter: "% crashes before sending", Icon: "crash", Lines: crashAfterReaching(0)},
			{Title: "Reorder two messages", Chapter: "A message overtakes another", Icon: "slow", Lines: reorder,
				Question: "One message overtakes another. Which comes first?"},
			{Title: "All send at once", Chapter: "Every process broadcasts", Icon: "load", Lines: incident.All(process, "command % broadcast"),
				Question: "All send at once. Do all deliver in one order?"},
			incident.Asking("A process pauses. Does it miss a message?", incident.Pause("Pause a process", process, 2*engine.Second)),
		},
		Warmup: 2500 * engine.Millisecond,
		Settle: 3 * engine.Second,
		Fixes:  []string{"algorithm=reliable", "algorithm=uniform", "algorithm=fifo", "algorithm=causal", "algorithm=sequencer"},
	}
}

func running(s *engine.Snapshot) (ids []string) {
	for _, m := range s.Members {
		if !m.Down && !m.Paused && m.Status.Name != "stopped" {
			ids = append(ids, m.ID.String())
		}
	}
	return ids
}

// crashAfterReaching makes the first process broadcast and crash, so that its message reaches only some of the others.
func crashAfterReaching(others int) func(*engine.Snapshot) []string {
	return func(s *engine.Snapshot) []string {
		ids := running(s)
		if len(ids) < 3 {
			return nil
		}
		lines := []string{"command " + ids[0] + " broadcast", "crash " + ids[0]}
		for _, to := range ids[1+others:] {
			link := " from=" + ids[0] + " to=" + to
			lines = append(lines, "hold"+link, "drop held"+link, "release"+link)
		}
		return lines
	}
}

// reorder makes the second process, which also sends the load, broadcast twice, and slows its first message. With one sender, FIFO
// order is enough to fix it.
func reorder(s *engine.Snapshot) (lines []string) {
	ids := running(s)
	if len(ids) < 2 {
		return nil
	}
	sender := ids[1]
	for _, latency := range []string{" latency=1500ms", ""} {
		for _, to := range slices.Delete(slices.Clone(ids), 1, 2) {
			lines = append(lines, "link "+sender+" "+to+latency)
		}
		lines = append(lines, "command "+sender+" broadcast")
	}
	return lines
}
