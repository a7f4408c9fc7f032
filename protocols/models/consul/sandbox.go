package consul

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/discovery"
	"quorumlab/protocols/internal/incident"
)

func sandbox() *engine.Sandbox {
	return &engine.Sandbox{
		Question: "Who notices that an instance has failed?",
		Scenario: "cluster consul server=3 instance=5 caller=1 status=passing interval=5s timeout=2s raft-multiplier=1 latency=10ms seed=1\n" +
			"load c1 call every=2s\nload c1 lookup every=5s\n",
		Settings: []engine.Setting{
			{Param: "server", Name: "servers", Choices: []string{"1", "3", "5"}},
			{Param: "interval", Name: "check interval", Choices: []string{"1s", "5s", "10s"}},
			{Param: "timeout", Name: "check timeout", Choices: []string{"1s", "2s", "10s"}},
			{Param: "consistency", Name: "consistency mode", Choices: []string{stale, defaultMode, consistent}},
			{Param: "raft-multiplier", Name: "raft_multiplier", Choices: []string{"1", "2", "5"}},
			{Param: "serf", Name: "Serf gossip", Choices: []string{"false", "true"}},
		},
		Incidents: []engine.Incident{
			discovery.KillInstance("Kill a node"),
			{Title: "Hang a service", Chapter: "%'s service hangs", Icon: "pause", Lines: incident.First(responding, "command % health hangs"),
				Question: "Who notices a hung service on a healthy node?"},
			incident.Asking("Is a node that can't reach the servers delisted?", discovery.CutOff("Cut off an agent", "instance")),
			incident.Asking(discovery.LeaderKilled, incident.Crash("Kill the leader", incident.Status(statusLeads))),
			discovery.LoseQuorum(),
			repair(),
		},
		Warmup: 11 * engine.Second,
		Settle: 22 * engine.Second,
		Fixes:  []string{"serf=true", "server=3"},
	}
}

// responding targets the instances that are not hung.
func responding(s *engine.Snapshot) []engine.NodeID { return instancesThatHang(s, false) }

func instancesThatHang(s *engine.Snapshot, hung bool) (ids []engine.NodeID) {
	for id, a := range engine.Each[*agent](s.Running) {
		if (a.health == hangs) == hung {
			ids = append(ids, id)
		}
	}
	return ids
}

// repair is [incident.Repair], and also revives hung instances.
func repair() engine.Incident {
	r := incident.Repair()
	common := r.Lines
	r.Lines = func(s *engine.Snapshot) []string {
		lines := common(s)
		for _, id := range instancesThatHang(s, true) {
			lines = append(lines, "command "+id.String()+" health 200")
		}
		return lines
	}
	return r
}
