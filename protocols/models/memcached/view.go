package memcached

import "quorumlab/protocols/engine"

// View draws a server and its statistics, under the names that memcached's stats command uses.
func (s *server) View(v *engine.View) {
	if v.Status("serving"); s.full() {
		v.Status("full")
	}
	if v.Tier(1); v.Brief() {
		return
	}
	v.Field("curr_items", s.items.size())
	v.Field("get_hits", s.stats.Hits)
	v.Field("get_misses", s.stats.Misses)
	v.Field("evictions", s.stats.Evictions)
	v.Field("last token", s.lastToken)
}

// View draws a client.
func (c *client) View(v *engine.View) {
	v.Status("calling")
	if v.Tier(0); v.Brief() {
		return
	}
	v.Field("in flight", len(c.calls))
	v.Field("unanswered", c.errors)
	v.Field("recomputed", c.recomputes)
}
