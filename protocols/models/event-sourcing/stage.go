package eventsourcing

import (
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/storecard"
)

// linesShown is how many of its latest lines a statement's card lists.
const linesShown = 3

// stage draws commands flowing into the event log, and events flowing out to the read models.
func stage(s *engine.Scene) {
	n, ok := engine.Find[*store](&s.Global, engine.ID('n', 1))
	if !ok {
		return
	}
	if storecard.Wiped(&s.Snapshot, n.ID) {
		n = &store{Config: n.Config}
	}
	views := s.OfRole("projection")
	for id, c := range engine.Each[*client](&s.Global) {
		var open engine.OpID
		if c.open != nil {
			open = c.open.Op
		}
		card := storecard.Client(s, id)
		storecard.Request(s, card, id, open, describe)
		commands := s.Link(card.End, engine.At(n.ID), engine.DataLink, "append")
		if len(views) == 0 {
			continue
		}
		queries := s.Link(card.End, engine.At(views[0]), engine.DataLink, "query")
		if storecard.Latest(s, id, open).In == any(Balance{}) {
			commands.State = engine.QuietLink
		} else {
			queries.State = engine.QuietLink
		}
	}
	stream := n.draw(s)
	for id, p := range engine.Each[*projection](&s.Global) {
		view := p.view
		if storecard.Wiped(&s.Snapshot, id) {
			view = View{}
		}
		stream.Cursors = append(stream.Cursors, engine.Cursor{Name: id.String(), At: view.Next})
		p.draw(s, view, n).In(s.Group("Read models"))
		s.Link(engine.At(n.ID), engine.At(id), engine.DataLink, "")
	}
	s.Legend(engine.Sample(engine.Committed), "deposit").Ink = int(moneyDeposited)
	s.Legend(engine.Sample(engine.Committed), "withdrawal").Ink = int(moneyWithdrawn)
	s.Legend(engine.Sample(engine.Committed), "correction").Ink = int(eventCorrected)
	s.Legend(engine.Sample(engine.Undone), "duplicate")
	s.Legend(engine.CursorSample, "checkpoint")
	s.Thumbnail = []engine.End{engine.At(n.ID)}
}

// draw adds the store's card and returns its log.
func (s *store) draw(scene *engine.Scene) *engine.Line {
	c := scene.Card(s.ID, "Event store", engine.DatabaseIcon, 1)
	log := c.Log(1, "version")
	log.Chars, log.Label = 4, "end" // a label makes room for the cursors
	stream := log.Entries("account", 0, len(s.events), func(at int) engine.Cell {
		e := s.events[at]
		cell := engine.Cell{Text: e.String(), Epoch: int64(e.Type), Mark: engine.Committed}
		if e.Type == accountCreated {
			cell.Text = "open"
		} else if s.versions[e.Name.operation()][0] != at {
			cell.Mark, cell.Epoch = engine.Undone, 0
		}
		return cell
	})
	for _, h := range scene.Lost {
		op := scene.History.Op(h.Op)
		if a, ok := op.Out.(Appended); ok {
			stream.Gone = append(stream.Gone, engine.Cell{Text: effect(op.In), Mark: engine.Lost, At: a.Version})
		}
	}
	c.Facts().Chars = 20
	if balance := c.Fact("replayed balance", "%", dollars(s.state.Balance)); s.state.Balance < 0 {
		balance.Mark = engine.Undone
	}
	if s.snapshot == (Account{}) {
		c.Fact("snapshot", "none")
	} else {
		c.Fact("snapshot", "% at version %", dollars(s.snapshot.Balance), s.snapshot.Next-1)
	}
	return stream
}

// draw adds the projection's card, and compares its read model with the store's log.
func (p *projection) draw(s *engine.Scene, view View, source *store) *engine.Card {
	c := s.Card(p.ID, "Projection", engine.EyeIcon, 2).NodeStatus()
	lag := len(source.events) - view.Next
	if lag > 0 && !p.rebuilding {
		c.Status(engine.Diamond, "lag %", lag)
	}
	if keepsStatement(p.ID) {
		table := c.Table(linesShown, engine.Column{Chars: 3}, engine.Column{Name: "statement", Chars: 10}, engine.Column{Chars: 4})
		for _, l := range view.Lines[max(0, len(view.Lines)-linesShown):] {
			amount := l.Event.String()
			if l.Event.Type == accountCreated {
				amount = ""
			}
			table.Row(strconv.Itoa(l.Version), [...]string{"opened", "deposit", "withdrawal", "correction"}[l.Event.Type], amount)
		}
	}
	switch balance := c.Fact("balance", "%", dollars(view.Balance)); {
	case view.Next < len(source.balances) && view.Balance != source.balances[view.Next]:
		balance.Mark = engine.Undone
	case lag > 0:
		balance.Mark = engine.Doubtful
	}
	return c
}

// effect returns what a command's event would show in the log.
func effect(command any) string {
	switch c := command.(type) {
	case Deposit:
		return "+" + strconv.Itoa(c.Amount)
	case Withdraw:
		return "−" + strconv.Itoa(c.Amount)
	}
	return "fix"
}

func describe(op engine.Op) (request, response string) {
	switch r := op.Out.(type) {
	case Appended:
		response = "version " + strconv.Itoa(r.Version)
	case Amount:
		response = dollars(r.Dollars)
	}
	switch c := op.In.(type) {
	case Deposit:
		return "deposit " + dollars(c.Amount), response
	case Withdraw:
		return "withdraw " + dollars(c.Amount), response
	case Correct:
		return "correct " + strconv.Itoa(c.Event), response
	}
	return "get balance", response
}
