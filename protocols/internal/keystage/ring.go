// Package keystage draws the parts that the stages of partitioned key-value stores share: the clients, a hash ring with the key of the
// latest request, that key's replicas, and the hints that wait for handoff.
package keystage

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/hashring"
)

// The tiers of a store whose clients talk directly to the ring.
const (
	RingTier   = 1
	DetailTier = 2
)

const (
	inks    = 6 // the number of colors
	maxKeys = 5 // on a ring, besides the selected one
)

// Ink returns the color of a node.
func Ink(id engine.NodeID) int { return (id.Index()-1)%inks + 1 }

// Ring adds a group that is drawn as a hash ring. Its nodes are linked to each other only while they exchange messages.
func (s *Stage) Ring(name, note string) *engine.Group {
	g := s.Group(name)
	g.Ring, g.Note = true, note
	s.Link(g.End(), g.End(), engine.PeerLink, "").State = engine.QuietLink
	return g
}

// Own gives a node's card its color and its tokens.
func Own(c *engine.Card, id engine.NodeID, ring hashring.Ring) {
	c.Ink = Ink(id)
	for _, p := range ring {
		if p.Node == id {
			c.Tokens = append(c.Tokens, hashring.Around(p.At))
		}
	}
}

// MarkKeys selects the key of the latest request on a ring, and marks the keys of the requests before it.
func (s *Stage) MarkKeys(g *engine.Group, position func(key string) uint64) {
	for i := range s.requests {
		key := s.requests[i].Key
		if key == "" {
			continue
		}
		at := engine.KeyAt{Name: engine.Plain(key), At: hashring.Around(position(key))}
		if g.Selected.Name == "" {
			g.Selected = at
		} else if at != g.Selected && !slices.Contains(g.Keys, at) {
			if g.Keys = append(g.Keys, at); len(g.Keys) == maxKeys {
				return
			}
		}
	}
}

// NodeRow adds a table row that begins with a node's ID, in the node's color.
func NodeRow(table *engine.Widget, id engine.NodeID, texts ...string) *engine.Line {
	row := table.Row(append([]string{id.String()}, texts...)...)
	row.Cells[0].Mark, row.Cells[0].Epoch = engine.Committed, int64(Ink(id))
	return row
}
