package eureka

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/discovery"
)

// endMinute closes a renewal counting window, which determines self-preservation until the next one.
func (s *server) endMinute(out *engine.Out) {
	was := s.preserves(&s.Params)
	s.last, s.renewed = s.renewed, 0
	is := s.preserves(&s.Params)
	renewals := say.Count(s.last, "renewal", "renewals")
	switch {
	case is && !was:
		out.Note("% enters self-preservation mode and stops evicting: % in the last minute, not above the threshold of %.", s.ID, renewals, s.Params.threshold(s.expected))
		out.Chapter("% stops evicting", s.ID)
		out.Remember(memoPreserves, engine.Sprint("%", s.last), int64(s.Params.threshold(s.expected)))
	case was && !is:
		out.Note("% leaves self-preservation mode: % in the last minute, above the threshold of %.", s.ID, renewals, s.Params.threshold(s.expected))
		out.Chapter("% resumes evicting", s.ID)
	default:
		out.Stays()
	}
}

// sweep evicts expired instances. Evictions are not replicated, because each peer tracks its own leases.
func (s *server) sweep(out *engine.Out) {
	expired := len(s.expired())
	gone := s.evict(&s.Params, out)
	for _, id := range gone {
		out.Note("% evicts %: its lease has expired.", s.ID, id)
		out.Chapter("% evicts %", s.ID, id)
		out.Remember(discovery.Noticed, id.String(), 0)
		out.Remember(discovery.Removed, id.String(), 0)
		s.leaseRemoved(id, out)
	}
	switch {
	case len(gone) > 0 && len(gone) < expired:
		out.Note("% defers % more to the next eviction run: the limit is % per run.", s.ID, expired-len(gone), len(gone))
	case len(gone) == 0 && expired > 0:
		out.Aside("% evicts no instances, although % expired.", s.ID, say.Count(expired, "lease has", "leases have"))
		out.Stays()
	case len(gone) == 0:
		out.Stays()
	}
}

// updateThreshold resets the expected number of instances to the registry's size, unless too many are missing.
func (s *server) updateThreshold(out *engine.Out) {
	n := len(s.leases)
	if !s.Params.SelfPreservation || int64(n)*1_000_000 > int64(s.Params.RenewalPercentThreshold)*int64(s.expected) {
		s.expected = n
	}
	out.Aside("% now expects renewals from %.", s.ID, say.Count(s.expected, "instance", "instances"))
}
