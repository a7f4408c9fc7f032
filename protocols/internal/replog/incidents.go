package replog

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
)

// Sizes are the fixes for a cluster that has lost its majority.
func Sizes() []string { return []string{"server=3", "server=5", "server=7"} }

func leaders(s *engine.Snapshot) []engine.NodeID { return incident.Status("leader")(s) }

// Partition puts the leader on the smaller side of a partition, with the servers that follow it in the ring and the first client. The
// other clients are on the other side. It applies only to a healthy network.
func Partition() engine.Incident {
	return engine.Incident{Title: "Partition 2–3", Chapter: "The network splits", Icon: "cut", Lines: func(s *engine.Snapshot) []string {
		servers, clients, leader := s.OfRole("server"), s.OfRole("client"), incident.First(leaders, "%")(s)
		if s.Impaired || len(servers) < 2 || leader == nil {
			return nil
		}
		at := slices.IndexFunc(servers, func(id engine.NodeID) bool { return id.String() == leader[0] })
		ring, half, first := slices.Concat(servers[at:], servers[:at]), len(servers)/2, min(1, len(clients))
		line := engine.AppendIDs([]byte("partition "), slices.Concat(ring[:half], clients[:first]), ' ')
		return []string{string(engine.AppendIDs(append(line, " | "...), slices.Concat(ring[half:], clients[first:]), ' '))}
	}}
}

// Incidents returns the incidents of a log that has no clients, and whose leader takes the command "propose value=V". Each fault comes
// with a proposal, so that an entry is at stake. Values are numbered by the operations so far: "v4".
func Incidents(w Words) []engine.Incident {
	propose := func(s *engine.Snapshot) []string {
		return incident.First(leaders, "command % propose value=v"+strconv.Itoa(s.History.Count()))(s)
	}
	return []engine.Incident{
		incident.Between(propose, incident.Crash("Kill the leader", leaders), nil),
		incident.Asking("The leader is cut off. What becomes of its value?",
			incident.Between(nil, incident.Isolate("Isolate the leader", leaders), propose)),
		{Title: "Propose a value", Chapter: "% proposes a value", Icon: "command", Lines: propose, Question: "When is a value " + w.Committed + "?"},
		incident.Asking("The network splits. Which side makes progress?", incident.Between(nil, Partition(), propose)),
		incident.Restart("Restart servers"),
		incident.Heal(),
	}
}
