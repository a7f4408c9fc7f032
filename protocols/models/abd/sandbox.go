package abd

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
)

// sandbox has no crashes or partitions: clients have no timeout, so they would wait forever for the server whose turn it is.
func sandbox() *engine.Sandbox {
	return &engine.Sandbox{
		Question: "Can a lagging replica serve a stale read?",
		Scenario: "cluster abd server=3 latency=50ms order=any seed=1\n" +
			"load c1 put value=v% every=1400ms\n" +
			"load c2 get every=900ms\n",
		Settings: []engine.Setting{
			{Param: "server", Name: "replicas", Choices: []string{"3", "4", "5"}},
			{Param: "latency", Name: "network latency", Choices: []string{"10ms", "50ms", "10ms..100ms"}},
		},
		Incidents: []engine.Incident{
			{Title: "Make a replica lag", Chapter: "A replica misses writes", Icon: "cut", Lines: dropWrites},
			incident.Pause("Pause a replica", incident.Role("server"), 3*engine.Second),
			{Title: "Write concurrently", Chapter: "Two clients write", Icon: "load", Lines: writeConcurrently},
			{Title: "Heal the network", Chapter: "The network heals", Icon: "heal", Repairs: true, Lines: restoreLinks},
		},
		Warmup: 2 * engine.Second,
		Settle: 6 * engine.Second,
	}
}

// dropWrites drops every Record that is sent to the first replica.
func dropWrites(s *engine.Snapshot) []string {
	if s.Impaired {
		return nil
	}
	return eachPeer(s, "kind=Record loss=100%")
}

func restoreLinks(s *engine.Snapshot) []string {
	if !s.Impaired {
		return nil
	}
	return append(eachPeer(s, ""), "heal")
}

// eachPeer configures the links from the other replicas to the first.
func eachPeer(s *engine.Snapshot, settings string) (lines []string) {
	servers := s.OfRole("server")
	for i := 1; i < len(servers); i++ {
		lines = append(lines, strings.TrimSpace(engine.Sprint("link % % %", servers[i], servers[0], settings)))
	}
	return lines
}

func writeConcurrently(s *engine.Snapshot) []string {
	n := s.History.Count()
	return []string{engine.Sprint("command c1 put value=a%", n), engine.Sprint("command c2 put value=b%", n)}
}
