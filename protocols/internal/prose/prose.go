// Package prose formats the lists in engines' answers.
package prose

import (
	"strings"

	"quorumlab/protocols/engine"
)

// List joins items as a sentence does: "a, b and c".
func List(items []string) string {
	if last := len(items) - 1; last > 0 {
		return strings.Join(items[:last], ", ") + " and " + items[last]
	}
	return strings.Join(items, "")
}

// Nodes lists nodes: "n1, n2 and n3".
func Nodes(ids []engine.NodeID) string {
	names := make([]string, len(ids))
	for i, id := range ids {
		names[i] = id.String()
	}
	return List(names)
}

// NodesThat lists nodes with the form of a verb that agrees with them: "n1 is", "n1 and n2 are".
func NodesThat(ids []engine.NodeID, singular, plural string) string {
	if len(ids) == 1 {
		return Nodes(ids) + " " + singular
	}
	return Nodes(ids) + " " + plural
}
