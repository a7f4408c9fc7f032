package replog

import "quorumlab/protocols/engine"

// termChars is the room for an entry that has only a term: "t120".
const termChars = 4

// TermGrid adds a shaded card for aligned logs whose commands are not known. Add each with [Log.DrawTerms].
func TermGrid(s *engine.Scene, name string, servers, tier int) *engine.Widget {
	card := s.Inset(logsName+" "+name, "", "", tier)
	card.Style = engine.ShadedCard
	grid := card.NumberedGrid(servers, Raft().Index, termChars)
	grid.Label = logsName
	return grid
}

// DrawTerms adds the log to a [TermGrid]. It reads only Snapshot, Last, Commit and At. A gap is an entry that is not known.
func (l *Log) DrawTerms(grid *engine.Widget, name string) *engine.Line {
	return l.draw(grid, name, func(index int) engine.Chip {
		chip := l.fullChip(l.At(index), index)
		if index == l.Snapshot {
			chip.Text = "snap"
		} else if chip.Mark == engine.Missing {
			chip.Text = "?"
		}
		return chip
	})
}

// Legend explains the entries and the bar of logs.
func (w Words) Legend(s *engine.Scene) {
	s.Legend(engine.Sample(engine.Committed), w.Committed)
	s.Legend(engine.Sample(engine.Unmarked), "not known here to be "+w.Committed)
	s.Legend(engine.BarSample, w.Bar)
}
