package replog

import "quorumlab/protocols/engine"

// PanelTail is how many of a log's last entries its panel shows.
const PanelTail = 48

// View shows the log in a panel. This is its line of the stage's grid, with no text shortened. It reads only Snapshot,
// Last, Commit and At.
func (l *Log) View(v *engine.View, panel string) {
	grid := engine.Widget{Kind: engine.GridWidget, Panel: panel, PanelTail: PanelTail, Keep: l.Snapshot}
	l.draw(&grid, "", func(i int) engine.Chip { return l.fullChip(l.At(i), i) })
	v.Widget(&grid)
}

// draw adds the log to a numbered grid.
func (l *Log) draw(grid *engine.Widget, name string, chip func(index int) engine.Chip) *engine.Line {
	line := grid.Numbered(name, max(1, l.Snapshot), l.Last+1, chip)
	if l.Commit > 0 {
		line.Bar = l.Commit + 1
	}
	return line
}

// fullChip returns the chip for an entry, with its whole text.
func (l *Log) fullChip(e Entry, index int) engine.Chip {
	chip := engine.Chip{Text: e.Text, Epoch: int64(e.Epoch)}
	switch {
	case index == l.Snapshot:
		chip.Text, chip.Mark = "snapshot", engine.Committed
	case e.Text == "" && e.Epoch == 0:
		chip.Mark = engine.Missing
	case e.Committed:
		chip.Mark = engine.Committed
	}
	return chip
}
