package keystage

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
)

// Replicas adds the card that compares the replicas of a ring's selected key.
func (s *Stage) Replicas(ring *engine.Group) *engine.Card {
	title := "Replicas"
	if ring.Selected.Name != "" {
		title += " of " + ring.Selected.Name
	}
	return s.Inset("replicas", title, engine.DatabaseIcon, DetailTier)
}

// Replica adds a row to a table of replicas: the node, its value, any further texts, and its state. A stale replica lacks a write that
// some other node has.
func (s *Stage) Replica(table *engine.Widget, id engine.NodeID, value string, stale bool, texts ...string) *engine.Line {
	row := NodeRow(table, id, append([]string{value}, texts...)...)
	state, mark := "newest", engine.Unmarked
	switch {
	case stale:
		state, row.Cells[1].Mark = "stale", engine.Doubtful
	case value == "":
		state = ""
	default:
		row.Cells[1].Mark = engine.Committed
	}
	if value == "" {
		row.Cells[1].Text = "no data"
	}
	if s.Member(id).Down {
		state, mark = "down", engine.Undone
	}
	row.Cell(state).Mark = mark
	return row
}

// A Version is a value with its vector clock.
type Version struct{ Value, Clock string }

// VersionedReplicas adds the card of the selected key's replicas for a store with vector clocks. It has room for count replicas. stored
// returns a replica's versions, and newest are those that no version in the cluster supersedes.
func (s *Stage) VersionedReplicas(ring *engine.Group, count int, newest []Version, stored func(engine.NodeID) []Version) {
	c := s.Replicas(ring)
	table := c.Table(count, engine.Column{Name: "node", Chars: 4}, engine.Column{Name: "value", Chars: 21}, engine.Column{Chars: 8})
	table.Text = "no requests yet"
	for _, id := range ring.Replicas {
		versions := stored(id)
		values := make([]string, len(versions))
		for i, v := range versions {
			values[i] = v.Value
		}
		stale := slices.ContainsFunc(newest, func(v Version) bool { return !slices.Contains(versions, v) })
		row := s.Replica(table, id, strings.Join(values, ", "), stale)
		hasNewest := slices.ContainsFunc(newest, func(v Version) bool { return slices.Contains(versions, v) })
		switch {
		case s.Member(id).Down:
		case stale && hasNewest: // what it lacks is concurrent with its own version, not newer
			row.Cells[2].Text = "conflict"
		case !stale && len(versions) > 1:
			row.Cells[2].Text = "siblings"
		}
	}
	clocks := c.Table(2, engine.Column{Name: "version", Chars: 11}, engine.Column{Name: "vector clock", Chars: 22})
	for _, v := range newest {
		if row := clocks.Row(v.Value, v.Clock); s.IsLost(s.Latest(0).Key, v.Value) {
			row.Cells[0].Mark = engine.Lost
		}
	}
}

// ReplicaLegend explains the ring and the table of replicas. arc is what the store calls a range of the ring.
func (s *Stage) ReplicaLegend(arc string) {
	s.Legend(engine.ArcSample, arc+", in its owner's color").Ink = 1
	s.Legend(engine.ReplicasSample, "from the key to its replicas")
	s.Legend(engine.Sample(engine.Doubtful), "stale, or not yet delivered")
}
