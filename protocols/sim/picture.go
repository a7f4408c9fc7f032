package sim

import (
	"slices"

	"quorumlab/protocols/engine"
)

// Picture returns the view of the node at an index of Global.IDs. Like the narration, it shows a step's result at once.
// Unsynced log records are marked Doubtful. A crashed node is shown as it was at the crash, without the writes that it lost.
func (w *World) Picture(slot int) engine.Picture {
	n := &w.nodes[slot]
	if n.impl == nil {
		return engine.Picture{}
	}
	now, firm := engine.Look(n.impl, false), w.durableState(n)
	if firm == n.impl {
		return now
	}
	rows := slices.DeleteFunc(engine.Look(firm, false).Rows, func(r *engine.Row) bool { return !w.isLog(r.Panel) })
	for _, r := range now.Rows {
		if w.isLog(r.Panel) {
			rows = appendUnsynced(rows, r)
		} else {
			rows = append(rows, r)
		}
	}
	now.Rows = rows
	return now
}

func (w *World) atOnce(status string) bool {
	for i := range w.protocol.Statuses {
		if s := &w.protocol.Statuses[i]; s.Name == status {
			return s.AtOnce
		}
	}
	return false
}

func (w *World) isLog(panel string) bool {
	for i := range w.protocol.Panels {
		if p := &w.protocol.Panels[i]; p.Name == panel {
			return p.Kind == engine.LogPanel
		}
	}
	return false
}

// appendUnsynced adds the cells of now that lie past the durable end of the log to its row in rows, marked Doubtful.
func appendUnsynced(rows []*engine.Row, now *engine.Row) []*engine.Row {
	var row *engine.Row
	for _, r := range rows {
		if r.Panel == now.Panel && r.Name == now.Name {
			row = r
		}
	}
	if row == nil {
		row = &engine.Row{Panel: now.Panel, Name: now.Name}
		rows = append(rows, row)
	}
	end := 0
	if len(row.Cells) > 0 {
		end = row.Cells[len(row.Cells)-1].At
	}
	for _, c := range now.Cells {
		if c.At > end {
			c.Mark = engine.Doubtful
			row.Cells = append(row.Cells, c)
		}
	}
	return rows
}

// show records changes to a node's flags, spans and status in the trace.
func (w *World) show(slot int32) {
	if !w.options.Watch || w.trace == nil {
		return
	}
	n := &w.nodes[slot]
	if f := n.flags(w.now) &^ FlagUnsynced; f != n.shown.flags {
		n.shown.flags = f
		*w.trace.effect() = Effect{Kind: ShownFlags, Type: f}
	}
	if !n.up || n.impl == nil {
		n.shown.spans = [engine.SpansMax]shownSpan{} // spans end with the process
		if n.shown.from > w.now {
			w.showStatus(n) // the announced status never became durable
		}
		return
	}
	w.showSpans(n)
	w.showStatus(n)
}

// showStatus records a node's status, epoch and tally in the trace if they changed.
func (w *World) showStatus(n *node) {
	p := w.view.Glance(n.impl)
	s := &n.shown
	status := s.status
	if status < 0 || w.protocol.Statuses[status].Name != p.Status {
		status = w.statusNumber(p.Status)
	}
	if status == s.status && p.Epoch == s.epoch && p.Tally == s.tally {
		return
	}
	s.status, s.epoch, s.tally = status, p.Epoch, p.Tally
	if s.from = 0; w.durableState(n) != n.impl && !w.atOnce(p.Status) {
		s.from = n.durable
	}
	*w.trace.effect() = Effect{Kind: ShownStatus, Type: s.status, Lands: engine.Time(s.epoch), Off: w.trace.put([]byte(s.tally)), Len: uint32(len(s.tally))}
}

// statusNumber returns the index of the last declared status with a name, or -1.
func (w *World) statusNumber(name string) int16 {
	i := len(w.protocol.Statuses) - 1
	for i >= 0 && w.protocol.Statuses[i].Name != name {
		i--
	}
	return int16(i)
}
