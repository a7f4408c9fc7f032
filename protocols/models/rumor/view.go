package rumor

import "quorumlab/protocols/engine"

// View draws a site.
func (s *site) View(v *engine.View) {
	switch {
	case s.Hot:
		v.Status("spreading")
	case s.Knows:
		v.Status("knows")
	default:
		v.Status("unaware")
	}
	v.Field("times sent", s.Sent)
	v.Field("unnecessary contacts", s.Unnecessary)
}
