package storecard

import "quorumlab/protocols/engine"

// Time formats a clock reading or a timestamp in whole milliseconds.
func Time(t engine.Time) string {
	return engine.Duration(t - t%engine.Time(engine.Millisecond)).Readable()
}

// Clock adds a fact that says how far a node's physical clock is from the true time.
func Clock(s *engine.Scene, c *engine.Card, id engine.NodeID) {
	const tolerance = engine.Time(engine.Millisecond)
	switch skew := s.Member(id).Clock - s.Now; {
	case skew >= tolerance:
		c.Fact("clock", "% ahead", Time(skew)).Mark = engine.Doubtful
	case skew <= -tolerance:
		c.Fact("clock", "% behind", Time(-skew)).Mark = engine.Doubtful
	default:
		c.Fact("clock", "accurate")
	}
}
