package tickets

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/kit/lives"
)

// salesShown is the most sales that the office's card lists.
const salesShown = 5

// stage draws the clients with their request IDs, and the office with the log that it uses to detect duplicates.
func stage(s *engine.Scene) {
	for id, n := range engine.Each[*client](&s.Global) {
		c := s.Card(id, "Client", engine.ClientIcon, 0).NodeStatus()
		request, ticket := c.Fact("request ID", "–"), c.Fact("last ticket", "–")
		if n.lastID > 0 {
			request.Text = strconv.Itoa(lives.Count(n.lastID))
		}
		if len(n.tickets) > 0 {
			ticket.Text = strconv.Itoa(n.tickets[len(n.tickets)-1])
		}
		s.Link(c.End, engine.At(n.office()), engine.DataLink, "buy")
	}
	for id, o := range engine.Each[*office](&s.Global) {
		o.draw(s.Card(id, "Ticket office", engine.DatabaseIcon, 1), len(s.Lost))
		s.Thumbnail = []engine.End{engine.At(id)}
	}
}

// draw fills the office's card. lost is the number of acknowledged sales that its log lacks.
func (o *office) draw(c *engine.Card, lost int) {
	switch {
	case lost > 0:
		c.Status(engine.Octagon, "% lost", say.Count(lost, "sale", "sales"))
	case len(o.printing) > 0:
		c.Activity(engine.Diamond, "printing ticket %", o.printing[0])
	case len(o.log) >= o.Params.Tickets:
		c.Status(engine.Square, "sold out")
	default:
		c.Activity(engine.Circle, "open")
	}
	c.Meter("tickets sold", len(o.log), o.Params.Tickets).Slots = true
	table := c.Table(salesShown, engine.Column{Name: "ticket", Chars: 3}, engine.Column{Name: "client", Chars: 3},
		engine.Column{Name: "request ID", Chars: 4}, engine.Column{Chars: 9})
	table.Name, table.Text = "log of sales", "no sales yet"
	for i, entry := range slices.Backward(o.log) {
		row := table.Row(strconv.Itoa(i+1), entry.Client.String(), strconv.Itoa(lives.Count(entry.Number)), "")
		if row.Cells[0].Mark = engine.Committed; o.ticketOf(entry) != i+1 {
			row.Cells[3].Text, row.Cells[3].Mark = "duplicate", engine.Undone
		}
	}
}
