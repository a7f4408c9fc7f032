package rumor

import "quorumlab/protocols/engine"

// maxOnCircle is the largest group that is drawn on a circle. A larger one is drawn as tiles or dots.
const maxOnCircle = 12

// infectiveInk is the color of the sites that spread the rumor.
const infectiveInk = 2

// stage draws every site in its state, beside the number of sites in each state.
func stage(s *engine.Scene) {
	sites := s.Group("Sites")
	sites.Ring = len(s.Members) <= maxOnCircle
	s.Link(sites.End(), sites.End(), engine.PeerLink, "").State = engine.QuietLink
	diedOut := spreading(s.Running) == 0 && anyKnows(s.Running)
	var susceptible, infective, removed, sent int
	for id, n := range engine.Each[*site](&s.Global) {
		c := s.Card(id, "Site", engine.DatabaseIcon, 0).In(sites)
		sent += n.Sent
		switch {
		case n.Hot && !s.Member(id).Down:
			infective++
			c.Activity(engine.Double, "infective").Ink = infectiveInk
		case n.Knows:
			removed++
			c.Status(engine.Circle, "lost interest")
		case diedOut:
			susceptible++
			c.Status(engine.Diamond, "never heard")
		default:
			susceptible++
			c.Status(engine.Dashed, "susceptible")
		}
	}
	c, all := s.Inset("epidemic", "Epidemic", engine.EyeIcon, 1), max(1, len(s.Members))
	unreached := c.Meter("susceptible", susceptible, all)
	c.Meter("infective", infective, all)
	c.Meter("lost interest", removed, all)
	c.Fact("times sent", "%", sent)
	switch {
	case infective > 0:
		c.Status("", "spreading")
	case removed == 0:
		c.Status("", "no rumor yet")
	case susceptible == 0:
		c.Status("", "reached every site")
	default:
		c.Status(engine.Diamond, "died out")
		unreached.Mark = engine.Doubtful
	}
	s.Legend(engine.Sample(engine.Dashed), "susceptible: has not heard the rumor")
	s.Legend(engine.Sample(engine.Double), "infective: spreads it").Ink = infectiveInk
	s.Legend(engine.Sample(engine.Circle), "has it, but lost interest")
	s.Legend(engine.Sample(engine.Diamond), "residue: never heard it")
	s.Thumbnail = []engine.End{sites.End()}
}
