package abd

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/registerstage"
	"quorumlab/protocols/kit/register"
)

// stage draws the clients, the replicas with their values and timestamps, and the history of operations.
func stage(s *engine.Scene) {
	servers := s.OfRole("server")
	replicas := s.Group("Replicas")
	replicas.Note = engine.Sprint("quorum % of %", len(servers)/2+1, len(servers))
	if len(servers) > 3 {
		replicas.Columns = 2
	}
	registerstage.Clients(s, replicas.End(), 2)
	var newest Seq
	for _, n := range engine.Each[*server](&s.Global) {
		if newest.less(n.seq) {
			newest = n.seq
		}
	}
	for id, n := range engine.Each[*server](&s.Global) {
		n.draw(s.Card(id, "Replica", engine.DatabaseIcon, 1).In(replicas), newest)
		if len(s.Thumbnail) < 3 {
			s.Thumbnail = append(s.Thumbnail, engine.At(id))
		}
	}
	if len(servers) <= 3 { // a larger mesh would clutter the stage
		for i, a := range servers {
			for _, b := range servers[:i] {
				s.Link(engine.At(b), engine.At(a), engine.PeerLink, "")
			}
		}
	}
	s.Link(replicas.End(), replicas.End(), engine.PeerLink, "").State = engine.QuietLink
	s.Legend(engine.Sample(engine.Committed), "newest value; color is its timestamp").Ink = 2
	s.Legend(engine.Sample(engine.Doubtful), "older value")
}

// draw fills a replica's card. newest is the highest timestamp on any replica.
func (s *server) draw(c *engine.Card, newest Seq) {
	heard := 0
	if s.serves != nil {
		heard = len(s.serves.Heard)
	}
	switch o := s.serves; {
	case o == nil:
		c.Activity(engine.Circle, "ready")
	case !o.Recording:
		c.Activity(engine.Diamond, "phase 1: query")
	case o.Put:
		c.Activity(engine.Hexagon, "phase 2: write")
	default:
		c.Activity(engine.Hexagon, "phase 2: write back")
	}
	switch value := &s.drawCopy(c, 0).Lines[0].Cells[0]; {
	case s.seq.less(newest):
		value.Mark = engine.Doubtful
	case s.seq.Clock > 0:
		value.Mark, value.Epoch = engine.Committed, int64(s.seq.Clock)
	}
	c.Meter("quorum", heard, len(s.Of('n'))/2+1).Slots = true
}

// drawCopy draws the replica's value and timestamp in a color, for the stage and the panel.
func (s *server) drawCopy(c *engine.Card, ink int64) *engine.Widget {
	facts := c.Facts()
	facts.Chars, facts.Panel = registerstage.ValueChars+1, "copies"
	c.Fact("value", "%", register.Text(s.value)).Epoch = ink
	c.Fact("timestamp", "%", s.seq.String()).Epoch = ink
	return facts
}
