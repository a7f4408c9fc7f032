package dynamo

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
)

// sandboxKey is the key that the sandbox writes and reads.
const sandboxKey = "cart"

func sandbox() *engine.Sandbox {
	counts := []string{"1", "2", "3"}
	return &engine.Sandbox{
		Question: "Does R + W > N prevent stale reads?",
		// The writer also reads now and then, so that its next put reconciles any siblings.
		Scenario: "cluster dynamo node=6 latency=10ms seed=1\n" +
			"load c1 put key=" + sandboxKey + " value=v% think=1200ms\n" +
			"load c1 get key=" + sandboxKey + " every=7s\n" +
			"load c2 get key=" + sandboxKey + " think=1700ms\n",
		Settings: []engine.Setting{
			{Param: "node", Name: "nodes", Choices: []string{"4", "5", "6", "7", "8"}},
			{Param: "n", Name: "N", Choices: counts},
			{Param: "r", Name: "R", Choices: counts},
			{Param: "w", Name: "W", Choices: counts},
			{Param: "strict", Name: "strict quorum", Choices: []string{"false", "true"}},
			{Param: "tokens", Name: "tokens per node", Choices: []string{"1", "4", "16"}},
		},
		Incidents: []engine.Incident{
			{Title: "Partition the ring", Chapter: "The network splits", Icon: "cut", Lines: partitionRing},
			incident.Asking("Do writes continue with a replica down?", incident.Crash("Kill a replica", sandboxReplicas)),
			incident.WithClients(engine.Incident{Title: "Write concurrently", Question: "Which of two concurrent writes survives?",
				Chapter: "Two clients write", Icon: "command", Lines: func(*engine.Snapshot) []string {
					return []string{"command c1 put key=" + sandboxKey + " value=milk", "command c2 put key=" + sandboxKey + " value=tea"}
				}}),
			{Title: "Remove a replica", Question: "Where do a leaving node's keys go?",
				Chapter: "% leaves the ring", Icon: "remove", Lines: incident.First(sandboxReplicas, "command % leave")},
			incident.Restart("Restart nodes"),
			incident.Heal(),
		},
		Warmup: 3 * engine.Second,
		Settle: 12 * engine.Second,
		Fixes:  []string{"strict=true", "strict=true n=3 r=2 w=2"},
	}
}

// sandboxReplicas targets the preference list of the sandbox's key.
func sandboxReplicas(s *engine.Snapshot) []engine.NodeID {
	return latestView(&s.Global).preferenceList(sandboxKey)
}

// partitionRing splits the nodes in half. The reader's side has one replica of the sandbox's key, and the writer's side has the others.
func partitionRing(s *engine.Snapshot) []string {
	replicas, nodes := sandboxReplicas(s), s.OfRole("node")
	if s.Impaired || len(replicas) == 0 {
		return nil
	}
	last := replicas[len(replicas)-1]
	writer, reader := []engine.NodeID{engine.ID('c', 1)}, []engine.NodeID{engine.ID('c', 2), last}
	for _, id := range nodes {
		switch {
		case id == last:
		case !slices.Contains(replicas, id) && len(reader) <= len(nodes)/2:
			reader = append(reader, id)
		default:
			writer = append(writer, id)
		}
	}
	return []string{"partition " + string(engine.AppendIDs(nil, writer, ' ')) + " | " + string(engine.AppendIDs(nil, reader, ' '))}
}
