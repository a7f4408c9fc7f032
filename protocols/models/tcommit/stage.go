package tcommit

import (
	"slices"

	"quorumlab/protocols/engine"
)

// stage draws the two guards above the RMs, each with the actions that the guards leave it.
func stage(s *engine.Scene) {
	s.Rows = true
	id, n := specification(&s.Snapshot)
	guards := s.Card(id, "Specification", engine.ControllerIcon, 0).Rows(2, 13, 36)
	guard(guards.Line("canCommit"), n.canCommit(), "every RM is prepared or committed", n.firstIn(aborted, working))
	guard(guards.Line("notCommitted"), n.notCommitted(), "no RM has committed", n.firstIn(committed))
	enabled := n.enabled()
	for i, state := range n.rmState {
		rm := int8(i + 1)
		c := s.Inset(rmName(rm), rmName(rm), engine.DatabaseIcon, 1)
		c.Span = 1
		rows := c.Rows(2, 6, 24)
		now := rows.Line("state").Value(engine.LargeChip, "%", state.String())
		if n.isSplit() && state >= committed {
			now.Mark = engine.Lost
		}
		actions := rows.Line("actions")
		for k, action := range []any{Prepare{rm}, DecideCommit{rm}, DecideAbort{rm}} {
			chip := actions.Chip(engine.Struck, "%", [...]string{"Prepare", "Commit", "Abort"}[k])
			if slices.Contains(enabled, action) {
				chip.Mark = engine.Outlined
			}
		}
		switch {
		case state >= committed:
			c.Footer(engine.Unmarked, "", "this state is final", "")
		case n.count(aborted) > 0 && !n.start.CommitAlone:
			c.Footer(engine.Caution, engine.RefusedIcon, "can never commit", "")
		case n.count(committed) > 0:
			c.Footer(engine.Caution, engine.RefusedIcon, "can never abort", "")
		default:
			c.Footer(engine.Unmarked, "", "either outcome is possible", "")
		}
		if i < 2 {
			s.Thumbnail = append(s.Thumbnail, c.End)
		}
	}
	s.Legend(engine.Sample(engine.Outlined), "enabled")
	s.Legend(engine.Sample(engine.Struck), "disabled")
}

func guard(l *engine.Line, holds bool, why, whyNot string) {
	if l.Note = why; holds {
		l.Value(engine.BoldChip, "true")
		return
	}
	l.Note = whyNot
	l.Value(engine.BoldChip, "false")
}

// specification returns the only node. Before it has started, every RM is working.
func specification(s *engine.Snapshot) (engine.NodeID, *node) {
	for id, n := range engine.Each[*node](&s.Global) {
		return id, n
	}
	return engine.ID('s', 1), &node{rmState: make([]status, s.Params.(Params).Managers)}
}

func rmName(rm int8) string { return engine.Sprint("RM %", int(rm)) }

// firstIn names the first RM in one of some states, which are in order of preference: "RM 2 is working".
func (n *node) firstIn(states ...status) string {
	for _, s := range states {
		if i := slices.Index(n.rmState, s); i >= 0 {
			return rmName(int8(i+1)) + " is " + s.String()
		}
	}
	return ""
}

func (n *node) isSplit() bool { return n.count(committed) > 0 && n.count(aborted) > 0 }
