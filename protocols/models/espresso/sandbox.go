package espresso

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
)

func sandbox() *engine.Sandbox {
	return &engine.Sandbox{
		Question: "Can a failover lose an acknowledged write?",
		Scenario: "cluster espresso client=1 partitions=2 commit=local pull=500ms latency=10ms seed=1\n" +
			"load c1 put key=k% value=a think=500ms\n",
		Settings: []engine.Setting{
			{Param: "storage", Name: "storage nodes", Choices: []string{"2", "3", "4"}},
			{Param: "partitions", Name: "partitions", Choices: []string{"1", "2", "3"}, Size: true},
			{Param: "replicas", Name: "replicas", Choices: []string{"1", "2", "3"}},
			{Param: "commit", Name: "commit", Choices: []string{atLocal, atRelay}},
			{Param: "session", Name: "session timeout", Choices: []string{"1s", "2s", "5s"}},
		},
		Incidents: []engine.Incident{
			{Title: "Isolate a master", Chapter: "% is isolated", Icon: "cut", Lines: isolateMaster},
			incident.Asking("How long does a failover take?", incident.Crash("Kill a master", incident.Status("master"))),
			incident.Asking("Are writes safe without the relay?", incident.Crash("Kill the relay", incident.Role("relay"))),
			incident.Asking("Do masters keep serving without Helix?", incident.Crash("Kill Helix", incident.Role("helix"))),
			{Title: "Rebalance", Question: "Can a master move without losing writes?",
				Chapter: "% rebalances", Icon: "command", Lines: rebalance},
			incident.Repair(),
		},
		Warmup: 3 * engine.Second,
		Settle: 8 * engine.Second,
		Fixes:  []string{"commit=relay", "replicas=2"},
	}
}

// isolateMaster cuts a master off from the relay and from Helix. The router can still reach it.
func isolateMaster(s *engine.Snapshot) []string {
	if s.Impaired {
		return nil
	}
	return incident.First(incident.Status("master"), "cut % r1 both=true", "cut % h1 both=true")(s)
}

// rebalance returns the partitions to their original masters. If they all have those, it moves the first to one of its slaves.
func rebalance(s *engine.Snapshot) []string {
	command := "command % rebalance"
	for _, h := range engine.Each[*helix](s.Running) {
		if len(h.Partitions) == 0 || slices.ContainsFunc(h.Partitions, func(p partition) bool { return p.Master != p.Nodes[0] }) {
			continue
		}
		slaves := h.Partitions[0].Nodes[1:]
		i := slices.IndexFunc(slaves, func(id engine.NodeID) bool { return h.isSlave(0, id) })
		if i < 0 {
			return nil
		}
		command += " partition=1 to=" + slaves[i].String()
	}
	return incident.First(incident.Role("helix"), command)(s)
}
