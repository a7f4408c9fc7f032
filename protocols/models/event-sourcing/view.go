package eventsourcing

import (
	"strconv"

	"quorumlab/protocols/engine"
)

const panelEvents = "events"

// View shows the log and the snapshot.
func (s *store) View(v *engine.View) {
	v.Status("store")
	v.Tier(1)
	v.Epoch(int64(len(s.events) - 1))
	v.Tally("%", dollars(s.state.Balance))
	if v.Brief() {
		return
	}
	if s.snapshot != (Account{}) {
		v.Fieldf("snapshot", "% at version %", dollars(s.snapshot.Balance), s.snapshot.Next-1)
	}
	row := v.Row(panelEvents)
	for at := max(1, len(s.events)-maxLines); at < len(s.events); at++ {
		cell(row, at, s.events[at].String(), engine.Committed)
	}
}

// cell adds a cell in a version's column. Version 0 has no column.
func cell(row *engine.Row, version int, text string, mark engine.Mark) {
	if version > 0 {
		row.Cell(text, 0, mark)
		row.Cells[len(row.Cells)-1].At = version
	}
}

// View shows the read model and its checkpoint.
func (p *projection) View(v *engine.View) {
	v.Tier(2)
	v.Place(p.ID.Index())
	v.Status("listening")
	switch {
	case p.rebuilding:
		v.Status("rebuilding")
	case p.view.Next < p.logLength:
		v.Status("behind")
	}
	if p.view.Next > 0 {
		v.Epoch(int64(p.view.Next - 1))
	}
	v.Tally("%", dollars(p.view.Balance))
	if v.Brief() {
		return
	}
	row := v.Row(panelEvents)
	row.Bar = max(0, p.view.Next-1)
	if !keepsStatement(p.ID) {
		v.Field("read model", "balance")
		cell(row, row.Bar, dollars(p.view.Balance), engine.Committed)
		return
	}
	v.Field("read model", "statement")
	for _, l := range p.view.Lines {
		cell(row, l.Version, l.Event.String(), engine.Committed)
		text := l.Event.text()
		if l.Event.Corrects > 0 {
			text += ", reverses version " + strconv.Itoa(l.Event.Corrects)
		}
		v.Field("version "+strconv.Itoa(l.Version), text)
	}
}

// View shows the client's current operation.
func (c *client) View(v *engine.View) {
	v.Status("client")
	v.Field("operations", c.count)
	if c.open != nil {
		v.Field("current operation", engine.Print(c.open.Command))
	}
}
