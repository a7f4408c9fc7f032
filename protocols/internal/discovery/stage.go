// Package discovery has the parts of a stage and of a sandbox that all service registries share: the callers with their instance lists,
// the calls that bypass the registry, and the common incidents.
package discovery

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/fleet"
)

// The titles of the groups that [Calls] links.
const (
	Callers   = "Callers"
	Instances = "Instances"
)

// cellsPerLine is the most instances in one line of a list.
const cellsPerLine = 10

// A lister is a node that embeds [fleet.Caller].
type lister interface {
	engine.Node
	List() []engine.NodeID
}

// Gone reports whether an instance has crashed, stopped or been removed.
func Gone(s *engine.Scene, id engine.NodeID) bool {
	m := s.Member(id)
	return m.ID == 0 || m.Down || m.Status.Name == fleet.Ended
}

// List adds a list of instances to a card. entry returns the mark of each listed one.
func List(s *engine.Scene, c *engine.Card, name string, listed []engine.NodeID, entry func(i int) engine.Mark) {
	all := max(1, len(s.OfRole("instance")))
	blocks := c.Blocks((all-1)/cellsPerLine+1, min(all, cellsPerLine))
	line := blocks.Line(name)
	for i, id := range listed {
		if len(line.Cells) == blocks.Width {
			line = blocks.Line("")
		}
		line.Cell(id.String()).Mark = entry(i)
	}
}

// Caller adds a caller's card, with its cached instance list. Entries for instances that are gone are marked as stale.
func Caller(s *engine.Scene, id engine.NodeID, icon engine.Icon, tier int, list []engine.NodeID) *engine.Card {
	c := s.Card(id, "Caller", icon, tier).In(s.Group(Callers))
	List(s, c, "instance list", list, func(i int) engine.Mark {
		if Gone(s, list[i]) {
			return engine.Doubtful
		}
		return engine.Committed
	})
	return c
}

// recentOps is how many client operations Calls examines to find out who is calling.
const recentOps = 16

// Calls links the callers to the group of instances. It adds a failing link to each instance that is still being called although it is
// gone, or although hung reports true for it. hung may be nil.
func Calls(s *engine.Scene, instances *engine.Group, hung func(engine.NodeID) bool) {
	if len(s.OfRole("caller")) == 0 || len(s.OfRole("instance")) == 0 {
		return
	}
	var called []engine.NodeID
	for op := range s.Recent(recentOps) {
		if _, calls := op.In.(fleet.Call); calls {
			if c, ok := engine.Find[lister](&s.Global, op.Client); ok && !s.Member(op.Client).Down {
				called = append(called, c.List()...)
			}
		}
	}
	from := engine.AtName(Callers)
	if l := s.Link(from, instances.End(), engine.DataLink, "calls"); len(called) == 0 {
		l.State = engine.IdleLink
	}
	for _, id := range s.OfRole("instance") {
		if slices.Contains(called, id) && (Gone(s, id) || hung != nil && hung(id)) {
			s.Link(from, engine.At(id), engine.DataLink, "calls fail").State = engine.FailingLink
		}
	}
}
