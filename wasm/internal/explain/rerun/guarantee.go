package rerun

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/explain/story"
)

// A bearing is what a candidate does to the guarantees whose violation is the original's harm.
type bearing uint8

const (
	unknown   bearing = iota // the harm violates no guarantee that a setting has waived
	unrelated                // one of them is still waived, by a setting that the candidate leaves alone
	named                    // it changes a setting that has waived each, but another still waives one
	restores                 // all of them are guaranteed again
)

// bearingOf returns the bearing of a candidate whose rerun has these findings.
func (s *Search) bearingOf(fix *Fix, after *story.Findings) bearing {
	lapses := s.ownLapses()
	switch {
	case len(lapses) > 0:
	case fix.answered && s.before.Harmed(): // the engine has traced this very harm to the setting
		return named
	default:
		return unknown
	}
	least := restores
	for _, l := range lapses {
		switch {
		case !strings.Contains(l.Because, "="): // no setting is to blame
			least = unknown
		case !slices.Contains(after.Waived, l.Name):
		case sharesKey(fix.Settings, l.Because):
			least = min(least, named)
		default:
			return unrelated
		}
	}
	return least
}

// ownLapses returns the lapses that stand for the original's worst harm, or the first lapse if there is no other harm.
func (s *Search) ownLapses() []sim.Lapse {
	switch worst, lapses := s.before.Worst(), s.before.Lapses; {
	case s.before.Violated():
		return nil
	case worst == nil:
		return lapses[:min(1, len(lapses))]
	default:
		p := s.original.Script.Cluster.Protocol
		return slices.DeleteFunc(slices.Clone(lapses), func(l sim.Lapse) bool { return counterOf(p, l.Name) != worst.Kind.String() })
	}
}

// counterOf returns the counter that measures the same harm as an invariant or a monitor, or "".
func counterOf(p *engine.Protocol, name string) string {
	for _, inv := range slices.Concat(p.Invariants, p.Final) {
		if inv.Name == name {
			return inv.Counterpart.Counter
		}
	}
	for _, m := range p.Monitors {
		if m.Name == name {
			return m.Counterpart.Counter
		}
	}
	return ""
}
