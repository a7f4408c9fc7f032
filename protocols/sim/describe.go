package sim

import (
	"strings"

	"quorumlab/protocols/engine"
)

// Describe returns the current state of a yes-or-no goal as a clause, for error messages. If the goal is false because the node that
// it names is down, or has a different status from the one the goal is named after, it says that instead: "n1 is a follower".
func (g *Goal) Describe(w *World) string {
	reached := g.Reached(w)
	if reached || len(g.names) != 1 {
		return g.Told(!reached)
	}
	id := g.names[0].Node
	slot := w.slot(id)
	if slot < 0 {
		return g.Told(true)
	}
	wanted := statusIndex(w.protocol, g.says.Name)
	if !w.nodes[slot].up {
		if wanted >= 0 {
			return id.String() + " is down"
		}
		return g.Told(true) + " (" + id.String() + " is down)"
	}
	status, _ := w.statusOf(&w.nodes[slot], w.durableState(&w.nodes[slot]))
	actual := statusIndex(w.protocol, InvariantWord(status.Name))
	if wanted < 0 || actual < 0 || actual == wanted {
		return g.Told(true)
	}
	return id.String() + statusClause(&w.protocol.Statuses[actual])
}

// statusClause completes a sentence that starts with a node ID. A status can be a noun or an adjective, so only those that look like
// agent nouns (follower, acceptor) get an article.
func statusClause(s *engine.Status) string {
	name := shownStatus(s)
	switch {
	case strings.Contains(name, " ") || !strings.HasSuffix(name, "er") && !strings.HasSuffix(name, "or"):
		return "'s status is " + name
	case strings.Contains("aeio", name[:1]):
		return " is an " + name
	}
	return " is a " + name
}
