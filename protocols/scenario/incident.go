package scenario

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/sim"
)

// IncidentName returns an incident's name in a chapter line: kill-the-leader.
func IncidentName(in *engine.Incident) string {
	return strings.Join(strings.FieldsFunc(sim.InvariantWord(in.Title), func(r rune) bool { return (r < 'a' || r > 'z') && (r < '0' || r > '9') }), "-")
}

// FindIncident returns the incident of a protocol's sandbox that has a name, or nil.
func FindIncident(p *engine.Protocol, name string) *engine.Incident {
	for i := 0; p.Sandbox != nil && i < len(p.Sandbox.Incidents); i++ {
		if in := &p.Sandbox.Incidents[i]; IncidentName(in) == name {
			return in
		}
	}
	return nil
}

// IncidentLines returns an incident's actions in a world, or nil if it does not apply there or is not in its phase.
func IncidentLines(w *sim.World, in *engine.Incident) []string {
	s := w.Snapshot(nil)
	if in.When != nil && !in.When(s) {
		return nil
	}
	return in.Lines(s)
}

// ResolveIncident returns the actions that cause an incident in a world, and the chapter that they begin.
func (s *Script) ResolveIncident(w *sim.World, in *engine.Incident) (actions []sim.Action, c Chapter, err error) {
	for _, line := range IncidentLines(w, in) {
		words, err := engine.Words(line)
		if err != nil {
			return nil, c, err
		}
		a, err := s.ParseAction(words)
		if err == nil {
			a, err = w.Resolve(a)
		}
		if err != nil {
			return nil, c, err
		}
		actions = append(actions, a)
	}
	if len(actions) == 0 {
		return nil, c, say.Errorf("%q does not apply to the cluster at this time", in.Title)
	}
	title := in.Chapter
	if title == "" {
		title = in.Title
	}
	for i := range len(title) {
		if title[i] == '%' && (i == 0 || title[i-1] < '0' || title[i-1] > '9') { // not a percentage
			title = title[:i] + firstNode(actions) + title[i+1:]
			break
		}
	}
	return actions, Chapter{Title: title, Incident: IncidentName(in)}, nil
}

// firstNode returns the first node that any of the actions names.
func firstNode(actions []sim.Action) string {
	for _, a := range actions {
		for _, word := range strings.FieldsFunc(sim.Line(a), func(r rune) bool { return strings.ContainsRune(" ,=.", r) }) {
			if _, err := engine.ParseID(word); err == nil {
				return word
			}
		}
	}
	return "A node"
}
