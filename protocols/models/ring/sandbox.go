package ring

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
)

// sandbox starts idle, because a ring holds only one election.
func sandbox() *engine.Sandbox {
	idle, highest := incident.Status("idle"), incident.Status("idle", "candidate", "leader")
	inRingOrder := func(s *engine.Snapshot) []engine.NodeID {
		return s.Select(func(m engine.Member) bool { return m.Status.Name == "idle" })
	}
	// A fault shows only in an election, so it comes with one, unless one has begun.
	elect := func(s *engine.Snapshot) []string {
		ids := idle(s)
		if len(ids) < len(s.Members) || slices.ContainsFunc(s.Members, func(m engine.Member) bool { return m.Down }) {
			return nil
		}
		return []string{"command " + ids[1].String() + " elect"}
	}
	// An incident that needs the election rewinds the run once it is over.
	early := func(in engine.Incident) engine.Incident {
		return incident.Before(func(s *engine.Snapshot) bool { return len(incident.Status("leader")(s)) > 0 }, in)
	}
	return &engine.Sandbox{
		Question: "How does a ring find its highest ID?",
		Scenario: "cluster ring process=6 numbers=3,1,6,2,5,4 latency=300ms seed=1\n",
		Settings: []engine.Setting{
			{Param: "process", Name: "processes", Choices: []string{"3", "4", "5", "6"}},
			{Param: "numbers", Name: "IDs", Choices: []string{"1,2,3,4,5,6", "3,1,6,2,5,4", "6,5,4,3,2,1"}},
		},
		Incidents: []engine.Incident{
			{Title: "Start an election", Chapter: "% starts an election", Icon: "command", Lines: incident.First(inRingOrder, "command % elect")},
			early(engine.Incident{Title: "Start everywhere", Chapter: "All processes start", Icon: "command",
				Lines: incident.All(idle, "command % elect")}),
			early(incident.Between(nil, incident.Pause("Pause the highest ID", highest, 2*engine.Second), elect)),
			early(incident.Asking("A process crashes. Can the ring still elect?",
				incident.Between(nil, incident.Crash("Kill the highest ID", highest), elect))),
		},
		Warmup: 100 * engine.Millisecond,
		Settle: 8 * engine.Second,
	}
}
