package copysets

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/storecard"
)

// setsShown is the most copysets that the stage lists.
const setsShown = 6

// stage draws the master and the copysets, most damaged first, then the machines and the simulated outages.
func stage(s *engine.Scene) {
	p, plan := s.Params.(Params), &Plan{}
	machines := s.Group("Machines")
	machines.Columns = 3
	var placed []engine.NodeID
	for id, m := range engine.Each[*master](&s.Global) {
		if m.plans != nil {
			plan, placed = m.plans.of(""), m.placed
		}
		c := s.Card(id, "Master", engine.ControllerIcon, 0)
		c.Facts().Chars = 8
		c.Fact("placement", "%", p.Placement)
		c.Fact("chunks", "%", p.Chunks)
		s.Link(c.End, machines.End(), engine.DataLink, "chunks")
		m.outages.draw(s.Inset("outages", "Outages", engine.BreakerIcon, 2))
	}
	marks := map[engine.NodeID]engine.Mark{}
	for id, m := range engine.Each[*machine](&s.Global) {
		c := s.Card(id, "Machine", engine.DatabaseIcon, 1).In(machines)
		switch marks[id] = engine.Committed; {
		case slices.Contains(placed, id) && (len(m.chunks) == 0 || storecard.Wiped(&s.Snapshot, id)):
			marks[id] = engine.Lost
			c.Status(engine.Octagon, "disk lost")
			continue
		case s.Member(id).Down:
			marks[id] = engine.Doubtful
		}
		c.Status("", "%", say.Count(len(m.chunks), "chunk", "chunks"))
	}
	s.Thumbnail = []engine.End{plan.draw(s, p, marks).End}
	s.Legend(engine.Sample(engine.Committed), "has its replicas").Ink = storecard.Settled
	s.Legend(engine.Sample(engine.Doubtful), "down")
	s.Legend(engine.Sample(engine.Lost), "disk lost")
}

// draw adds a meter for each placement: how many of the simulated outages lost data.
func (c *outageResults) draw(card *engine.Card) {
	card.Status("", "not simulated")
	if c.Times > 0 {
		card.Status("", "losses if % fail", c.Dark)
	}
	for _, placement := range []string{random, copysets} {
		meter := card.Meter(placement, c.of(placement).losses(), max(1, c.Times))
		if meter.Mark = engine.Doubtful; c.Times == 0 {
			meter.Text = storecard.None
		}
	}
}

// expectedSets returns how many copysets the parameters allow.
func expectedSets(p Params, machines int) int {
	most := machines * (machines - 1) / 2
	if p.Copies == 3 {
		most = most * (machines - 2) / 3
	}
	if p.Placement == copysets {
		most = min(most, (p.Scatter+p.Copies-2)/(p.Copies-1)*(machines/p.Copies))
	}
	return max(1, min(most, p.Chunks))
}

// draw adds the card that lists the copysets. marks has the state of each machine that has not been removed.
func (p *Plan) draw(s *engine.Scene, params Params, marks map[engine.NodeID]engine.Mark) *engine.Card {
	c := s.Inset("copysets", "Copysets", engine.DatabaseIcon, 0).Status("", "% in use", len(p.Sets))
	columns := slices.Repeat([]engine.Column{{Chars: 3}}, params.Copies)
	height := min(expectedSets(params, len(s.OfRole("machine"))), setsShown)
	table := c.Table(height, append(columns, engine.Column{Name: "chunks", Chars: 10})...)
	byHealth := make([][]*engine.Line, params.Copies+1) // by the number of running machines that have their replicas
	for _, set := range p.Sets {
		row, healthy, lost := table.Row(), 0, true
		for _, id := range set.Machines {
			cell := row.Cell(id.String())
			if cell.Mark = marks[id]; cell.Mark == engine.Committed {
				cell.Epoch = storecard.Settled
				healthy++
			} else if cell.Mark == engine.Unmarked {
				cell.Mark = engine.Lost
			}
			lost = lost && cell.Mark == engine.Lost
		}
		switch chunks := strconv.Itoa(len(set.Chunks)); {
		case lost:
			row.Cell(chunks + " lost").Mark = engine.Lost
		case healthy == 0:
			row.Cell(chunks + " offline").Mark = engine.Doubtful
		default:
			row.Cell(chunks)
		}
		byHealth[healthy] = append(byHealth[healthy], row)
	}
	table.Lines = slices.Concat(byHealth...)
	return c
}
