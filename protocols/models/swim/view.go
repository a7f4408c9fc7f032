package swim

import (
	"strconv"

	"quorumlab/protocols/engine"
)

const panelViews = "views"

// statuses describe observers, so all have the shape of a healthy member. The stage marks the member that they suspect.
func statuses() []engine.Status {
	return []engine.Status{
		{Name: "calm", Label: "all alive", Shape: engine.Circle, Means: "sees every member in its list as alive", AtOnce: true},
		{Name: "suspicious", Label: "suspecting", Shape: engine.Circle, Means: "suspects at least one member", AtOnce: true},
		{Name: "missing some", Label: "sees dead", Shape: engine.Circle, Means: "sees at least one member as dead", AtOnce: true},
	}
}

func panels() []engine.Panel {
	return []engine.Panel{{Name: panelViews, Label: "member lists", Kind: engine.TablePanel,
		Legend: "each member's view of the others; in groups larger than 12, only suspect and dead members are shown"}}
}

func spans() []engine.Span {
	return []engine.Span{{Name: "suspects", Label: "suspecting", Means: "suspects a member that can still refute the suspicion", Holds: engine.SpanOf(func(m *Member) (bool, engine.Time) {
		return len(m.suspicions) > 0, 0
	})}}
}

// count returns how many members in the list are in state s.
func (m *Member) count(s State) (n int) {
	for i := range m.list {
		if m.list[i].State == s {
			n++
		}
	}
	return n
}

// View draws a member and its view of the group.
func (m *Member) View(v *engine.View) {
	switch suspects, dead := m.count(Suspect), m.count(Dead); {
	case dead > 0:
		v.Status("missing some")
		v.Tally("% dead", dead)
	case suspects > 0:
		v.Status("suspicious")
		v.Tally("% suspected", suspects)
	default:
		v.Status("calm")
	}
	if v.Brief() {
		return
	}
	if e := m.find(m.ID); e != nil {
		v.Field("incarnation", e.Incarnation)
	}
	v.Fieldf("alive", "% of %", m.count(Alive), len(m.list))
	if m.probing.Target != 0 {
		v.Field("probing", m.probing.Target)
	}
	if len(m.queue) > 0 {
		v.Field("queued updates", len(m.queue))
	}
	if m.ID.Index() <= viewsMax {
		m.viewList(v)
	}
}

// viewsMax limits the panel's rows, and the cells in each row.
const viewsMax = 12

func (m *Member) viewList(v *engine.View) {
	var row *engine.Row
	for i := range m.list {
		e := &m.list[i]
		if e.ID == m.ID || e.State == Alive && !m.few() {
			continue
		}
		if row == nil {
			row = v.Row(panelViews)
		}
		text := e.ID.String()
		if e.Incarnation > 1 {
			text += " (" + strconv.Itoa(e.Incarnation) + ")"
		}
		row.Cell(text, 0, [...]engine.Mark{engine.Committed, engine.Doubtful, engine.Undone}[e.State])
		if len(row.Cells) == viewsMax {
			return
		}
	}
}
