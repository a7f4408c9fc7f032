// Package registerstage draws the clients of a read/write register and the history of their operations.
package registerstage

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/register"
)

// History names the card with the latest operations.
const History = "history"

// ValueChars is the room that a card reserves for a value.
const ValueChars = 7

// historyLines is the number of operations that the history shows.
const historyLines = 6

// Clients adds a card for each client, linked to servers, and a card with their latest operations in the given tier.
func Clients(s *engine.Scene, servers engine.End, historyTier int) {
	for id, n := range engine.Each[*register.Client](&s.Global) {
		c := s.Card(id, "Client", engine.ClientIcon, 0).NodeStatus()
		c.Facts().Chars = ValueChars
		if value, ok := n.Got(); ok {
			c.Fact("last read", "%", register.Text(value))
		} else {
			c.Fact("last read", "–")
		}
		s.Link(c.End, servers, engine.DataLink, "")
	}
	history(s, historyTier)
}

func history(s *engine.Scene, tier int) {
	table := s.Inset(History, "History", engine.EyeIcon, tier).Table(historyLines,
		engine.Column{Name: "client", Chars: 3}, engine.Column{Name: "request", Chars: 4 + ValueChars}, engine.Column{Name: "result", Chars: 7 + ValueChars})
	table.Name, table.Text = "newest first", "no operations yet"
	for op := range s.Recent(historyLines) {
		request := "get"
		if put, ok := op.In.(register.Put); ok {
			request = "put " + register.Text(put.Value)
		}
		result := outcome(s, op)
		table.Row(op.Client.String(), request, result.Text).Cells[2].Mark = result.Mark
	}
}

func outcome(s *engine.Scene, op engine.Op) engine.Cell {
	harmed := func(h engine.Harm) bool { return h.Op == op.ID }
	read, isRead := op.Out.(register.Value)
	switch {
	case op.Out == nil:
		return engine.Cell{Text: "…"}
	case op.Refused():
		return engine.Cell{Text: "rejected"}
	case slices.ContainsFunc(s.Lost, harmed):
		return engine.Cell{Text: "lost", Mark: engine.Lost}
	case slices.ContainsFunc(s.Stale, harmed):
		return engine.Cell{Text: "stale: " + register.Text(read.Value), Mark: engine.Undone}
	case isRead:
		return engine.Cell{Text: register.Text(read.Value)}
	}
	return engine.Cell{Text: "ok"}
}
