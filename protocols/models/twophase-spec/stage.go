package twophasespec

import (
	"slices"

	"quorumlab/protocols/engine"
)

// stage draws the TM above the RMs, with the specification's variables and the actions that each process has left.
func stage(s *engine.Scene) {
	s.Rows = true
	id, t := manager(&s.Snapshot)
	rms, heard := s.OfRole("rm"), t.names()
	rows := s.Card(id, "Transaction manager (TM)", engine.ControllerIcon, 0).Rows(3, 11, max(30, min(len(rms), 7)*5+4))
	state := rows.Line("tmState").Value(engine.LargeChip, "%", t.status.String())
	if t.status == working {
		state.Text = "init"
	}
	votes := rows.Line("tmPrepared")
	for _, r := range rms {
		chip := votes.Chip(engine.Missing, "%", r)
		if slices.Contains(heard, r) {
			chip.Mark = engine.Committed
		}
	}
	actions := rows.Line("actions")
	undecided := t.status == working && !s.Member(id).Down
	action(actions, "Commit", undecided && len(heard) == len(rms))
	action(actions, "Abort", undecided)
	s.Thumbnail = []engine.End{engine.At(id)}
	for i, r := range rms {
		drawRM(s, r)
		s.Link(engine.At(id), engine.At(r), engine.DataLink, "")
		if i == 0 {
			s.Thumbnail = append(s.Thumbnail, engine.At(r))
		}
	}
	s.Legend(engine.Sample(engine.Committed), "Prepared received")
	s.Legend(engine.Sample(engine.Outlined), "enabled")
	s.Legend(engine.Sample(engine.Struck), "disabled")
}

func drawRM(s *engine.Scene, id engine.NodeID) {
	c, status := s.Card(id, "RM", engine.DatabaseIcon, 1), statusOf(&s.Snapshot, id)
	c.Span = 1
	rows := c.Rows(2, 7, 18)
	state := rows.Line("rmState").Value(engine.LargeChip, "%", status.String())
	if status >= committed && consistent(&s.Global) != nil {
		state.Mark = engine.Lost
	}
	actions := rows.Line("actions")
	action(actions, "Prepare", status == working)
	action(actions, "Abort", status == working || status == prepared && s.Params.(Params).BreakPromise)
	switch status {
	case working:
		c.Footer(engine.Unmarked, "", "has not voted", "")
	case prepared:
		c.Footer(engine.Caution, engine.LockIcon, "waits for the TM", "")
	default:
		c.Footer(engine.Unmarked, "", "has decided", "")
	}
}

func action(l *engine.Line, name string, enabled bool) {
	chip := l.Chip(engine.Struck, "%", name)
	if enabled {
		chip.Mark = engine.Outlined
	}
}

// manager returns the TM, which is in its initial state before it has started.
func manager(s *engine.Snapshot) (engine.NodeID, *tm) {
	for id, t := range engine.Each[*tm](&s.Global) {
		return id, t
	}
	return engine.ID('t', 1), &tm{}
}

func statusOf(s *engine.Snapshot, id engine.NodeID) status {
	if r, ok := engine.Find[*rm](&s.Global, id); ok {
		return r.status
	}
	return working
}
