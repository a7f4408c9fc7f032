package serving

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
)

// Matching targets the running nodes of type T that match.
func Matching[T engine.Node](match func(T) bool) incident.Target {
	return func(s *engine.Snapshot) (ids []engine.NodeID) {
		for id, n := range engine.Each[T](s.Running) {
			if match(n) {
				ids = append(ids, id)
			}
		}
		return ids
	}
}

// Spike adds a burst of traffic. load is a load line that ends by itself.
func Spike(title, load string) engine.Incident {
	return engine.Incident{Title: title, Chapter: "Traffic spikes", Icon: "load", Lines: func(*engine.Snapshot) []string { return []string{load} }}
}

// Repair is [incident.Repair] for engines with faults of their own: it also applies actions to each broken node, and resumes
// the paused ones.
func Repair(broken incident.Target, actions ...string) engine.Incident {
	repair := incident.Repair()
	machines, commands := repair.Lines, incident.All(broken, actions...)
	repair.Lines = func(s *engine.Snapshot) []string {
		lines := append(machines(s), commands(s)...)
		for _, id := range s.Select(func(m engine.Member) bool { return m.Paused && !m.Down }) {
			lines = append(lines, "resume "+id.String())
		}
		return lines
	}
	return repair
}
