package sharding

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
)

// maxSandboxShards is the number of shards beyond which the sandbox adds none, so that a rebalance ends within its Settle.
const maxSandboxShards = 8

func sandbox() *engine.Sandbox {
	return &engine.Sandbox{
		Question: "How many keys move when you add a shard?",
		// c2 fills the shards with the keys 1 to 60 during the warm-up, and c1 keeps adding higher ones.
		Scenario: "cluster sharding by=ring points=4 borders=13,25,37,49 latency=10ms seed=1\n" +
			"load c2 put key=% value=a think=1ms count=60\n" +
			"load c1 put key=10% value=b think=1s\n",
		Settings: []engine.Setting{
			{Param: "by", Name: "partitioning", Choices: []string{byRange, byMod, bySlots, byRing, byJump}},
			{Param: "shard", Name: "shards", Choices: []string{"2", "3", "4", "5", "6"}},
			{Param: "points", Name: "virtual nodes", Choices: []string{"1", "4", "16", "100"}},
			{Param: "via", Name: "routing", Choices: []string{viaRouter, viaClient}},
		},
		Incidents: []engine.Incident{
			{Title: "Add a shard", Chapter: "A shard is added", Icon: "add", Lines: addShard},
			{Title: "Read a hot key", Chapter: "One key gets hot", Icon: "load", Question: "Does sharding spread the load of one key?", Lines: func(*engine.Snapshot) []string {
				return []string{"load c2 get key=7 think=1ms count=120"}
			}},
			incident.Asking("Which keys does a crashed shard take down?", incident.Crash("Kill a shard", incident.Role("shard"))),
			incident.Asking("Can clients work without the router?", incident.Crash("Kill the router", incident.Role("router"))),
			incident.Restart("Restart nodes"),
		},
		Warmup: 4 * engine.Second,
		Settle: 9 * engine.Second,
		Fixes:  []string{"via=client"},
	}
}

// addShard adds a shard, and rebalances once the router has met it.
func addShard(s *engine.Snapshot) []string {
	for id, r := range engine.Each[*router](s.Running) {
		if r.Change == nil && len(s.OfRole("shard")) < maxSandboxShards {
			return []string{"add shard", "load " + id.String() + " rebalance every=300ms count=1"}
		}
	}
	return nil
}
