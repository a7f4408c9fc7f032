package copysets

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
)

func sandbox() *engine.Sandbox {
	storing := incident.Status("storing")
	return &engine.Sandbox{
		Question: "Do three failed machines lose data?",
		Scenario: "cluster copysets machine=9 latency=10ms seed=1\nload m1 power-cut dark=3 times=100 every=2s\n",
		Settings: []engine.Setting{
			{Param: "placement", Name: "placement", Choices: []string{random, copysets}},
			{Param: "copies", Name: "replication factor", Choices: []string{"2", "3"}},
			{Param: "scatter", Name: "scatter width", Choices: []string{"2", "4", "8"}},
			{Param: "machine", Name: "machines", Choices: []string{"9", "12", "18"}},
			{Param: "chunks", Name: "chunks", Choices: []string{"20", "100", "500"}, Size: true},
		},
		Incidents: []engine.Incident{
			{Title: "Destroy 3 machines", Chapter: "Three machines fail", Icon: "disk", Lines: incident.All(threeApart, "lose %")},
			{Title: "Destroy a copyset", Question: "What is lost when a whole copyset fails?",
				Chapter: "A copyset fails", Icon: "disk", Lines: incident.All(firstRunningSet, "lose %")},
			incident.Asking("Is any chunk offline while a machine is down?", incident.Crash("Crash a machine", storing)),
			incident.Restart("Restart machines"),
		},
		Warmup: engine.Second,
		Settle: 2 * engine.Second,
		Fixes:  []string{"placement=copysets", "placement=copysets scatter=2 copies=3"},
	}
}

// threeApart targets three running machines that are spread evenly over the cluster, whatever the placement.
func threeApart(s *engine.Snapshot) []engine.NodeID {
	up := s.Select(func(m engine.Member) bool { return m.Role == "machine" && !m.Down })
	if len(up) < 3 {
		return nil
	}
	return []engine.NodeID{up[0], up[len(up)/3], up[2*len(up)/3]}
}

// firstRunningSet targets the machines of the first copyset whose first machine is running.
func firstRunningSet(s *engine.Snapshot) []engine.NodeID {
	if m := planned(&s.Global); m != nil {
		for _, set := range m.plans.of("").Sets {
			if !s.Member(set.Machines[0]).Down {
				return set.Machines
			}
		}
	}
	return nil
}
