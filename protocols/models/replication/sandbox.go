package replication

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
)

func sandbox() *engine.Sandbox {
	leader, follower := incident.Status("leader"), incident.Status("follower", "catching up")
	return &engine.Sandbox{
		Question: "Can a failover lose an acknowledged write?",
		Scenario: "cluster replication server=3 monitor=1 client=1 latency=20ms seed=1\nload c1 put key=k% value=v% think=800ms\n",
		Settings: []engine.Setting{
			{Param: "server", Name: "servers", Choices: []string{"2", "3", "4", "5"}},
			{Param: "mode", Name: "replication mode", Choices: []string{async, semiSync, fullSync}},
			{Param: "fallback", Name: "rpl_semi_sync_source_timeout", Choices: []string{"500ms", "10s"}},
			{Param: "lease", Name: "leader lease", Choices: []string{"0ms", "1s", "2s"}},
			{Param: "misses", Name: "missed checks before failover", Choices: []string{"1", "3", "5"}},
		},
		Incidents: []engine.Incident{
			incident.Isolate("Isolate the leader", leader),
			{Title: "Kill the leader", Chapter: "% crashes", Icon: "crash", When: worstMoment, Lines: killLeader,
				Question: "Does the latest write survive a failover?"},
			incident.Asking("What if the old leader was only paused?", incident.Pause("Pause the leader", leader, 5*engine.Second)),
			incident.Asking("Do writes continue without a follower?", incident.Crash("Kill a follower", follower)),
			incident.Restart("Restart servers"),
			incident.Heal(),
			{Title: "Lose a disk", Chapter: "% loses its disk", Icon: "disk", When: worstMoment, Lines: loseLeadersDisk,
				Question: "Does a write survive the leader's disk?"},
			incident.Asking("Does a write survive a power outage?", incident.PowerOutage(incident.Role("server"))),
		},
		Warmup: 3 * engine.Second,
		Settle: 9 * engine.Second,
		Fixes:  []string{"mode=semi-sync", "mode=semi-sync fallback=10s", "mode=sync", "lease=1s"},
	}
}
