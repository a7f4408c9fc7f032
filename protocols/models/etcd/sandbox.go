package etcd

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/discovery"
	"quorumlab/protocols/internal/incident"
)

func sandbox() *engine.Sandbox {
	return &engine.Sandbox{
		Question: "How long does a dead instance keep its key?",
		Scenario: "cluster etcd server=3 instance=3 caller=2 ttl=10s latency=10ms seed=1\nload c1 call every=1600ms\nload c2 call every=2s\n",
		Settings: []engine.Setting{
			{Param: "server", Name: "members", Choices: []string{"1", "3", "5"}},
			{Param: "instance", Name: "instances", Choices: []string{"2", "3", "4", "5"}},
			{Param: "ttl", Name: "lease TTL", Choices: []string{"3s", "10s", "15s"}},
			{Param: "election-timeout", Name: "--election-timeout", Choices: []string{"500ms", "1s", "2s"}},
			{Param: "keepalive-timeout", Name: "--keepalive-timeout", Choices: []string{"1s", "6s"}},
		},
		Incidents: []engine.Incident{
			discovery.KillInstance("Kill an instance"),
			incident.Asking(discovery.CallerCutOff, discovery.CutOff("Cut off a watcher", "caller")),
			{Title: "Break a watch", Chapter: "% crashes silently", Icon: "crash", Lines: breakWatch,
				Question: "How long does a broken watch go unnoticed?"},
			incident.Asking(discovery.LeaderKilled, incident.Crash("Kill the leader", incident.Status("leader"))),
			incident.Asking(discovery.LeaderIsolated, incident.Isolate("Isolate the leader", incident.Status("leader"))),
			discovery.LoseQuorum(),
			incident.Repair(),
			incident.Asking(discovery.DiskLost, incident.LoseDisk(incident.Status("leader"))),
			discovery.PowerOutage(),
		},
		Warmup: 6 * engine.Second,
		Settle: 20 * engine.Second,
		Fixes:  []string{"server=3"},
	}
}

// breakWatch crashes a watcher's member without closing its connections, and shuts down an instance that uses another member, so that
// there is a change to miss.
func breakWatch(s *engine.Snapshot) []string {
	for _, c := range engine.Each[*caller](s.Running) {
		for id, i := range engine.Each[*instance](s.Running) {
			if c.watching && !s.Member(c.server).Down && i.server != c.server && !i.Stops() {
				return []string{"crash " + c.server.String() + " silent=true", "command " + id.String() + " stop"}
			}
		}
	}
	return nil
}
