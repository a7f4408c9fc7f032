package eureka

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/fleet"
)

type (
	serverForm struct {
		Server engine.NodeID `arg:"true" optional:"true"`
	}
	callerForm struct {
		Caller engine.NodeID `arg:"true" optional:"true"`
	}
)

func goals() []engine.Goal {
	most := func(name, help, label string, of func(s *server) int) engine.Goal {
		return engine.Measure(name, help+" (the maximum over all servers if none is named)", func(g *engine.Global, f serverForm) int64 {
			n := 0
			for id, s := range engine.Each[*server](g) {
				if f.Server == 0 || f.Server == id {
					n = max(n, of(s))
				}
			}
			return int64(n)
		}).Labeled(label).Said(label + "[ on {server}]").Now()
	}
	return append([]engine.Goal{
		most("evicted", "how many instances a server has evicted", "evicted instances", func(s *server) int { return s.evicted }),
		most("renews", "how many renewals a server received in the last full minute", "renewals in the last minute", func(s *server) int { return s.last }),
		most("renews-threshold", "the number of renewals per minute at or below which a server enters self-preservation mode", "renewal threshold",
			func(s *server) int { return s.Params.threshold(s.expected) }),
		engine.When("preserving", "whether a server is in self-preservation mode and has stopped evicting instances", func(g *engine.Global, f serverForm) bool {
			for id, s := range engine.Each[*server](g) {
				if (f.Server == 0 || f.Server == id) && s.phase != syncing && s.preserves(&s.Params) {
					return true
				}
			}
			return false
		}).Labeled("self-preservation starts").Said("{server|a server} is in self-preservation mode / {server|every server} is out of self-preservation mode").
			Aliased("self-preservation").Now(),
		engine.When("stale", "whether a caller's last registry fetch failed, so that it is using its cached list", func(g *engine.Global, f callerForm) bool {
			for id, c := range engine.Each[*caller](g) {
				if (f.Caller == 0 || f.Caller == id) && c.stale {
					return true
				}
			}
			return false
		}).Labeled("a caller cannot refresh its list").Said("{caller|a caller} cannot refresh its cached list / {caller|every caller} is refreshing its cached list").Now(),
	}, fleet.Goals()...)
}
