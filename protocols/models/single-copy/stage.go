package singlecopy

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/registerstage"
	"quorumlab/protocols/kit/register"
)

// stage draws the clients, each server's own value, and the history of operations.
func stage(s *engine.Scene) {
	ids := s.OfRole("server")
	var servers engine.End
	var group *engine.Group
	if len(ids) == 1 {
		servers = engine.At(ids[0])
	} else {
		group = s.Group("Servers")
		group.Note, servers = "no replication", group.End()
	}
	registerstage.Clients(s, servers, 2)
	for id, n := range engine.Each[*server](&s.Global) {
		c := s.Card(id, "Server", engine.DatabaseIcon, 1)
		if group != nil {
			c.In(group)
		}
		if facts := n.drawCopy(c); n.value != "" {
			facts.Lines[0].Cells[0].Mark = engine.Committed
		}
	}
	s.Thumbnail = []engine.End{engine.AtName(registerstage.History)}
}

// drawCopy draws the server's value, for the stage and the panel.
func (s *server) drawCopy(c *engine.Card) *engine.Widget {
	facts := c.Facts()
	facts.Chars, facts.Panel = registerstage.ValueChars, "copies"
	c.Fact("value", "%", register.Text(s.value))
	return facts
}
