package discovery

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
)

// Headlines of incidents that several registries have.
const (
	NoRegistry     = "Do calls still work without the registry?"
	LeaderKilled   = "How long is the registry without a leader?"
	LeaderIsolated = "How long until an isolated leader is replaced?"
	DiskLost       = "Does the registry survive its leader's disk?"
	CallerCutOff   = "What does a caller do without the registry?"
)

// KillInstance crashes an instance's machine, so that it does not even close its connections.
func KillInstance(title string) engine.Incident {
	return engine.Incident{Title: title, Chapter: "% crashes", Icon: "crash", Lines: incident.First(incident.Role("instance"), "crash % silent=true")}
}

// CutOff cuts the first running node of a role off from every server. Callers can still reach instances.
func CutOff(title, role string) engine.Incident {
	return engine.Incident{Title: title, Chapter: "% is cut off", Icon: "cut", Lines: func(s *engine.Snapshot) []string {
		if s.Impaired {
			return nil
		}
		var cuts []string
		for _, server := range s.OfRole("server") {
			cuts = append(cuts, "cut % "+server.String()+" both=true")
		}
		return incident.First(incident.Role(role), cuts...)(s)
	}}
}

// LoseQuorum crashes servers until only a minority is running.
func LoseQuorum() engine.Incident {
	return engine.Incident{Title: "Kill a majority", Chapter: "The quorum is lost", Icon: "crash", Question: NoRegistry, Lines: func(s *engine.Snapshot) (lines []string) {
		up := s.Select(func(m engine.Member) bool { return m.Role == "server" && !m.Down })
		minority := (len(s.OfRole("server")) - 1) / 2
		for _, id := range up[min(minority, len(up)):] {
			lines = append(lines, "crash "+id.String())
		}
		return lines
	}}
}

// PowerOutage cuts the power to every server, and restores it.
func PowerOutage() engine.Incident {
	return incident.Asking("Does the registry survive a power outage?", incident.PowerOutage(incident.Role("server")))
}
