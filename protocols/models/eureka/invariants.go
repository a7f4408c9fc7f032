package eureka

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

func invariants() []engine.Invariant {
	return []engine.Invariant{
		{Name: "at most a share", Title: "An eviction run never exceeds the eviction limit", Check: ofServers(func(s *server) error {
			if w := s.swept; w.Evicted > w.Limit {
				return engine.Violated("evicted %s in one run, but the limit is %d", say.Count(w.Evicted, "instance", "instances"), w.Limit)
			}
			return nil
		})},
		{Name: "preserved", Title: "No instance is evicted while renewals are at or below the threshold", Check: ofServers(func(s *server) error {
			if w := s.swept; w.Evicted > 0 && w.Renewals <= w.Threshold {
				return engine.Violated("evicted %s after a minute with %s, but eviction requires more than %d",
					say.Count(w.Evicted, "instance", "instances"), say.Count(w.Renewals, "renewal", "renewals"), w.Threshold)
			}
			return nil
		}), Says: func(g *engine.Global) (text string) {
			for id, s := range engine.Each[*server](g) {
				if text != "" {
					text += ", "
				}
				text += say.Sprintf("%v: %s (threshold %d)", id, say.Count(s.last, "renewal", "renewals"), s.Params.threshold(s.expected))
			}
			return text
		}},
	}
}

func ofServers(check func(s *server) error) func(g *engine.Global) error {
	return func(g *engine.Global) error {
		for id, s := range engine.Changed[*server](g) {
			if err := check(s); err != nil {
				return engine.Violated("%v %w", id, err)
			}
		}
		return nil
	}
}
