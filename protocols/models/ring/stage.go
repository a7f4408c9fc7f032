package ring

import (
	"strconv"

	"quorumlab/protocols/engine"
)

// stage draws the processes on a circle, each linked to its successor, beside a table of what each one knows.
func stage(s *engine.Scene) {
	ring := s.Group("Ring")
	ring.Ring = true
	for id, n := range engine.Each[*node](&s.Global) {
		status := s.Member(id).Status
		c := s.Card(id, "Process", engine.ServerIcon, 0).In(ring).Status(status.Shape, "ID %", n.number)
		if n.leads() {
			c.Status(status.Shape, "ID %, leader", n.number)
		}
		c.Ink = n.ink()
		if s.Member(n.next).ID != 0 {
			s.Link(c.End, engine.At(n.next), engine.DataLink, "")
		}
	}
	table := s.Inset("election", "Election", engine.EyeIcon, 1).Table(max(1, len(s.Members)), engine.Column{Chars: 3}, engine.Column{Name: "ID", Chars: 3},
		engine.Column{Name: "highest sent", Chars: 3}, engine.Column{Name: "state", Chars: 9})
	for id, n := range engine.Each[*node](&s.Global) {
		state := s.Member(id).Status.Label
		if state == "" {
			state = s.Member(id).Status.Name
		}
		row := table.Row(id.String(), "", "", state)
		row.Cells[1], row.Cells[2] = idCell(1, n.number), idCell(2, n.highest)
	}
	s.Legend(engine.Sample(engine.Diamond), "candidate")
	s.Legend(engine.Sample(engine.Dashed), "passive: has forwarded a higher ID")
	s.Legend(engine.Sample(engine.Square), "knows the leader")
	s.Legend(engine.Sample(engine.Double), "leader")
	s.Thumbnail = []engine.End{ring.End()}
}

// ink returns the color of the messages that carry the process's ID.
func (n *node) ink() int { return int((n.number+5)%6) + 1 }

// idCell shows an ID in its color, or nothing for 0.
func idCell(at int, id uint) engine.Cell {
	if id == 0 {
		return engine.Cell{At: at}
	}
	return engine.Cell{Text: strconv.Itoa(int(id)), Epoch: int64(id), Mark: engine.Committed, At: at}
}
