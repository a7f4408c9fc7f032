package paxos

import (
	"slices"

	"quorumlab/protocols/engine"
)

const tableEnd engine.End = "@ballots"

const ballotsShown = 3

func (b *ballot) name() string { return engine.Sprint("ballot %", b.number) }

// shown returns the ballots that the table has room for: the latest, and the first to be chosen.
func (h *history) shown() []*ballot {
	latest := h.ballots[max(0, len(h.ballots)-ballotsShown):]
	if len(h.chosen) > 0 && !slices.Contains(latest, h.chosen[0]) {
		return append([]*ballot{h.chosen[0]}, latest[1:]...)
	}
	return latest
}

// rowOf returns the place where the stage shows a ballot.
func (h *history) rowOf(b *ballot) engine.End {
	if slices.Contains(h.shown(), b) {
		return tableEnd.Row(b.name())
	}
	return tableEnd
}

// drawTable shows which acceptors have ever accepted each ballot's value.
func (h *history) drawTable(s *engine.Scene) {
	c := s.Inset("ballots", "", "", tableTier)
	c.Style = engine.ShadedCard
	c.Text(90, "A value is chosen",
		engine.Sprint("when % of % accept it in the same ballot. No single server sees this table.", h.majority(), h.acceptors))
	w := c.Grid(ballotsShown)
	w.Chars, w.Text = 14, "no ballots yet"
	for i := range h.acceptors {
		id := engine.ID('n', i+1)
		w.Columns, w.Over = append(w.Columns, engine.Column{Name: id.String(), Chars: 8}), append(w.Over, engine.At(id))
	}
	inFlight := h.Running.InFlight()
	for _, b := range h.shown() {
		line, seen, unseen := w.Line(b.name()), 0, 0
		line.Epoch = int64(b.number)
		for i := range h.acceptors {
			id := engine.ID('n', i+1)
			chip := line.Chip(engine.Missing, "")
			switch {
			case h.hidden(id) && b.proposed.Happened():
				chip.Text = "?"
				unseen++
			case b.acceptedBy(id):
				chip.Mark, chip.Text, chip.Epoch = engine.Committed, b.value, line.Epoch
				seen++
			case b.rejected.with(id) == b.rejected:
				chip.Text = "rejected"
			case slices.ContainsFunc(inFlight, func(e engine.Envelope) bool {
				m, ok := e.Body.(Accept)
				return ok && e.To == id && m.Ballot == b.number
			}):
				chip.Mark, chip.Text, chip.Epoch = engine.Unmarked, "in flight", line.Epoch
			}
		}
		switch line.Note = engine.Sprint("% of %", seen, h.acceptors); {
		case seen >= h.majority() && b != h.chosen[0] && b.value == h.chosen[0].value:
			line.Note = "again, " + line.Note
		case seen >= h.majority():
			line.Tag = b.value + " is chosen"
			if b.value != h.chosen[0].value {
				for _, chip := range line.Chips {
					if chip.Mark == engine.Committed {
						chip.Mark = engine.Lost
					}
				}
			}
		case unseen > 0:
			line.Note = engine.Sprint("% to % of %", seen, seen+unseen, h.acceptors)
		case b.proposed.Happened():
		case b.preempted.Happened():
			line.Note = "preempted"
		case b.timedOut.Happened():
			line.Note = "timed out"
		case b.declined.Happened():
			line.Note = "rejected"
		case slices.Contains(h.active(), b.proposer) && h.lastOf(b.proposer) == b:
			line.Note = "preparing"
		default:
			line.Note = "abandoned"
		}
	}
}
