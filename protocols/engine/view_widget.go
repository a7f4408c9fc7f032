package engine

// Widget derives rows from a widget, adds them to the panel that its Panel field names, and returns them. A node draws
// the widget with one function, on its card for the stage and on a blank card here:
//
//	if !v.Brief() {
//		v.Widget(n.drawLog(new(engine.Card)))
//	}
//
// Facts become one row of values. In other widgets each line becomes a row, with the line's name unless the widget has
// room for only one. A row without a name is shown under the node's ID. [Panel.Widget] lists the kinds that are suitable.
func (v *View) Widget(w *Widget) []*Row {
	if v.brief {
		return nil
	}
	start := len(v.pic.Rows)
	var row *Row
	for _, l := range w.Lines {
		if row == nil || w.Kind != FactsWidget {
			row = v.Row(w.Panel)
		}
		if w.Height > 1 && w.Kind != FactsWidget {
			row.Name = l.Name
		}
		if l.entry != nil || l.chip != nil {
			row.fillLog(w, l)
			continue
		}
		for _, c := range l.Cells {
			row.Cell(c.Text, c.Epoch, c.Mark)
		}
	}
	return v.pic.Rows[start:]
}

// fillLog gives the row a line's bar, the entry at the widget's Keep, and the tail.
func (r *Row) fillLog(w *Widget, l *Line) {
	origin := l.first // the index in the panel's first column
	if l.chip != nil {
		origin = 1
	}
	r.Bar = max(0, l.Bar-origin)
	tail := w.PanelTail
	if tail <= 0 {
		tail = logWindow
	}
	from := max(l.first, l.Length-tail)
	if from >= l.Length {
		return
	}
	r.Cells = make([]Cell, 0, l.Length-from+1)
	if w.Keep > 0 && l.first <= w.Keep && w.Keep < from {
		r.addEntry(l, w.Keep, origin)
	}
	for i := from; i < l.Length; i++ {
		r.addEntry(l, i, origin)
	}
}

// addEntry adds a log's entry, unless it is a gap.
func (r *Row) addEntry(l *Line, index, origin int) {
	var c Cell
	if l.chip != nil {
		chip := l.chip(index)
		c = Cell{Text: chip.Text, Epoch: chip.Epoch, Mark: chip.Mark}
	} else {
		c = l.entry(index)
	}
	if c.Mark != Missing {
		c.Text, c.At = Plain(c.Text), index-origin+1
		r.Cells = append(r.Cells, c)
	}
}
