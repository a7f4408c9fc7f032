package generals

import "quorumlab/protocols/engine"

// stage draws the two generals with the valley between them, and a tally that neither of them can see.
func stage(s *engine.Scene) {
	attacks := 0
	for i, id := range s.IDs {
		c := s.Card(id, "General", engine.UsersIcon, i).NodeStatus()
		g, ok := s.Nodes[i].(*general)
		if !ok {
			g = &general{}
		}
		c.Meter("handshake", max(g.sent, g.received), s.Params.(Params).Messages)
		c.Facts().Chars = 12
		if g.sent > g.received {
			c.Fact("unacknowledged", "message %", g.sent).Mark = engine.Doubtful
		} else {
			c.Fact("unacknowledged", "nothing")
		}
		attacks = max(attacks, g.attacks)
	}
	s.Link(engine.At(s.IDs[0]), engine.At(s.IDs[1]), engine.PeerLink, "the valley")

	_, lone := loneAttacker(&s.Global)
	tally := s.Inset("battlefield", "Battlefield", engine.EyeIcon, 2)
	tally.Fact("joint attacks", "%", attacks-lone)
	if cell := tally.Fact("lone attacks", "%", lone); lone > 0 {
		cell.Mark = engine.Undone
	}
	s.Legend(engine.Sample(engine.Diamond), "waiting for a message")
	s.Legend(engine.Sample(engine.Hexagon), "will attack at dawn")
	s.Thumbnail = []engine.End{engine.At(s.IDs[0]), engine.At(s.IDs[1])}
}
