package memcached

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
)

// The sandbox has one hot key, home, and a dozen others.
func sandbox() *engine.Sandbox {
	client := incident.Role("client")
	return &engine.Sandbox{
		Question: "What happens when a hot key is deleted?",
		Scenario: "cluster memcached server=2 capacity=10 recompute=500ms latency=5ms seed=1\n" +
			"command c1 set key=home value=v0\n" +
			"load c1,c2 fetch key=home every=exp(50ms)\nload c1,c2 fetch keys=12 ttl=30s every=exp(300ms)\n",
		Settings: []engine.Setting{
			{Param: "leases", Name: "leases", Choices: []string{"false", "true"}},
			{Param: "capacity", Name: "items per server", Choices: []string{"3", "10", "100"}},
			{Param: "server", Name: "servers", Choices: []string{"1", "2", "3"}},
			{Param: "recompute", Name: "time to recompute", Choices: []string{"100ms", "500ms", "2s"}},
			{Param: "timeout", Name: "client timeout", Choices: []string{"20ms", "100ms", "1s"}},
		},
		Incidents: []engine.Incident{
			{Title: "Delete the hot key", Chapter: "The hot key is deleted", Icon: "command", Lines: incident.First(client, "command % delete key=home")},
			{Title: "Scan cold keys", Chapter: "A scan fills the cache", Icon: "load",
				Question: "Does a scan push the hot key out?",
				Lines:    incident.First(client, "load % fetch key=cold keys=9999 every=20ms count=60")},
			incident.Asking("Where do a dead server's reads go?", incident.Crash("Kill a server", hotFirst)),
			incident.Asking("Where do a stalled server's reads go?", incident.Pause("Pause a server", hotFirst, 3*engine.Second)),
			incident.Asking("What happens when a server comes back empty?", incident.Restart("Restart")),
		},
		Warmup: 6 * engine.Second,
		Settle: 4 * engine.Second,
		Fixes:  []string{"leases=true"},
	}
}

// hotFirst targets the servers, beginning with the one that has the hot key.
func hotFirst(s *engine.Snapshot) []engine.NodeID {
	servers := s.OfRole("server")
	return append([]engine.NodeID{(&client{servers: len(servers)}).serverFor("home")}, servers...)
}
