package bigtable

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
)

func sandbox() *engine.Sandbox {
	crash := incident.Crash("Kill a tablet server", userTabletServers)
	crash.When = hasUnflushedWrites
	return &engine.Sandbox{
		Question: "Does a memtable survive its server's crash?",
		Scenario: "cluster bigtable server=3 client=2 latency=10ms seed=1\n" +
			"load c1 write a% size % think=1200ms\nload c2 write r% size % think=1700ms\n",
		Settings: []engine.Setting{
			{Param: "server", Name: "tablet servers", Choices: []string{"2", "3", "4"}},
			{Param: "memtable", Name: "memtable size", Choices: []string{"2", "4", "16"}},
			{Param: "tables", Name: "SSTables per tablet", Choices: []string{"2", "4", "8"}},
			{Param: "lease", Name: "Chubby session lease", Choices: []string{"3s", "6s", "12s"}},
			{Param: "poll", Name: "master's poll interval", Choices: []string{"500ms", "2s", "4s"}},
		},
		Incidents: []engine.Incident{
			crash,
			incident.Asking("What happens to a paused server's tablets?", incident.Pause("Pause a server", userTabletServers, 15*engine.Second)),
			incident.Asking("Can clients work without the master?", incident.Crash("Kill the master", incident.Role("master"))),
			incident.Asking("Can Bigtable serve without Chubby?", incident.Crash("Kill Chubby", incident.Role("chubby"))),
			{Title: "Major compaction", Chapter: "A major compaction", Icon: "command", Lines: incident.All(userTabletServers, "command % major"),
				Question: "What does a major compaction leave?"},
			incident.Repair(),
		},
		Warmup: 8 * engine.Second,
		Settle: 19 * engine.Second,
	}
}

// userTabletServers targets the servers that have some of the table's rows.
func userTabletServers(s *engine.Snapshot) (ids []engine.NodeID) {
	for id, n := range engine.Each[*server](s.Running) {
		for i := range n.tablets {
			if isUserTablet(n.tablets[i].Name) {
				ids = append(ids, id)
				break
			}
		}
	}
	return ids
}

// hasUnflushedWrites reports whether the first of those servers has some of the table's rows only in a memtable and the log.
func hasUnflushedWrites(s *engine.Snapshot) bool {
	ids := userTabletServers(s)
	if len(ids) == 0 {
		return false
	}
	n, _ := engine.Find[*server](s.Running, ids[0])
	return slices.ContainsFunc(n.tablets, func(t tablet) bool { return isUserTablet(t.Name) && len(t.store.Memtable) > 0 })
}
