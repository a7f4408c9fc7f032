package swim

import (
	"strconv"

	"quorumlab/protocols/engine"
)

const (
	maxLabeled  = 10 // a larger group has small discs, without notes
	maxOnCircle = 16 // a larger group is drawn as tiles or dots
	maxWithCard = 48 // in a larger group, a member's details are only in the inspector
	maxRows     = 10 // members in the table of opinions
)

// opinions counts the other running members that list a member in each State.
type opinions [Dead + 1]int

func (o opinions) total() int { return o[Alive] + o[Suspect] + o[Dead] }

// stage draws each member as the others see it, so that the suspect is marked and its observers are not.
func stage(s *engine.Scene) {
	group := s.Group("Members")
	group.Ring, group.Large = len(s.Members) <= maxOnCircle, len(s.Members) <= maxLabeled
	s.Link(group.End(), group.End(), engine.PeerLink, "").State = engine.QuietLink
	seen, running := opinionsOf(s.Running)
	latest := inquiryOf(s, seen)
	for id, m := range engine.Each[*Member](&s.Global) {
		c, down := s.Card(id, "Member", engine.ServerIcon, 0).In(group), s.Member(id).Down
		others := running
		if !down {
			others--
		}
		switch o := seen[id]; {
		case o[Dead] > 0:
			c.Status(engine.Octagon, "dead to % of %", o[Dead], others)
		case o[Suspect] > 0:
			c.Status(engine.Diamond, "suspect to % of %", o[Suspect], others)
		case o.total() == 0 && others > 0:
			c.Status(engine.Dashed, "in no list")
		case group.Large:
			c.Activity(engine.Circle, "alive")
		default:
			c.Status(engine.Circle, "")
		}
		if group.Large && !down {
			c.Note = latest.opinionOf(m)
		}
		if len(s.Members) <= maxWithCard {
			c.Fact("sees alive", "% of %", m.count(Alive), len(m.list))
			c.Fact("updates queued", "%", len(m.queue))
		}
		if target := m.probing.Target; group.Ring && !down && s.Member(target).ID != 0 {
			s.Link(c.End, engine.At(target), engine.ControlLink, "")
		}
	}
	latest.draw(s)
	opinionTable(s, seen)
	if group.Ring {
		s.Legend(engine.Sample(engine.ControlLink), "probe awaiting its ack")
	}
	s.Legend(engine.Sample(engine.Diamond), "suspected")
	s.Legend(engine.Sample(engine.Octagon), "declared dead")
	s.Thumbnail = []engine.End{group.End()}
}

// opinionsOf returns the opinions about each member, and the number of running members.
func opinionsOf(g *engine.Global) (seen map[engine.NodeID]opinions, running int) {
	var byIndex []opinions
	for id, m := range engine.Each[*Member](g) {
		running++
		for _, e := range m.list {
			for len(byIndex) <= e.ID.Index() {
				byIndex = append(byIndex, opinions{})
			}
			if e.ID != id {
				byIndex[e.ID.Index()][e.State]++
			}
		}
	}
	seen = make(map[engine.NodeID]opinions, len(g.IDs))
	for _, id := range g.IDs {
		if id.Index() < len(byIndex) {
			seen[id] = byIndex[id.Index()]
		}
	}
	return seen, running
}

// opinionTable adds the table of how many members see each one as alive, suspect and dead. If not all fit, the disputed ones come first.
func opinionTable(s *engine.Scene, seen map[engine.NodeID]opinions) {
	table := s.Inset("opinions", "As the others see it", engine.EyeIcon, 1).Table(max(1, min(len(s.Members), maxRows)), engine.Column{Chars: 4},
		engine.Column{Name: "incarnation", Chars: 3}, engine.Column{Name: "alive", Chars: 3}, engine.Column{Name: "suspect", Chars: 3}, engine.Column{Name: "dead", Chars: 3},
		engine.Column{Name: "false positive", Chars: 10})
	mistaken := map[engine.NodeID]engine.Time{}
	for _, d := range deaths(s.Past) {
		if d.alive {
			mistaken[d.member] = d.declared.At
		}
	}
	var first, rest []*Member
	for id, m := range engine.Each[*Member](&s.Global) {
		if o := seen[id]; len(s.Members) > maxRows && (o[Alive] < o.total() || s.Member(id).Down || mistaken[id] > 0) {
			first = append(first, m)
		} else {
			rest = append(rest, m)
		}
	}
	for _, m := range append(first, rest...) {
		row := table.Row(m.ID.String(), "")
		if e := m.find(m.ID); e != nil {
			row.Cells[1].Text = strconv.Itoa(e.Incarnation)
		}
		for state, count := range seen[m.ID] {
			if cell := row.Cell(""); count > 0 {
				cell.Text, cell.Mark = strconv.Itoa(count), [...]engine.Mark{engine.Unmarked, engine.Doubtful, engine.Undone}[state]
			}
		}
		if cell := row.Cell(""); mistaken[m.ID] > 0 {
			cell.Text, cell.Mark = engine.Sprint("at %", engine.Duration(mistaken[m.ID])), engine.Doubtful
		}
	}
}
