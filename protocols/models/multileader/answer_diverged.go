package multileader

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/storeanswer"
)

// A divergence is a key on which a leader that has lost its disk differs from another, and that no leader is going to send.
type divergence struct {
	key           string
	erased, other engine.NodeID
}

// divergences returns one divergence for each such key. A crashed leader takes no part, because it resends all its keys on restart.
func divergences(a *engine.Answer) (found []divergence) {
	var leaders []*leader
	skipped := map[string]bool{}
	for id, n := range engine.Each[*leader](&a.Global) {
		if a.Member(id).Down {
			continue
		}
		leaders = append(leaders, n)
		for _, key := range n.pending {
			skipped[key] = true
		}
	}
	for _, n := range leaders {
		erases := func(m engine.Moment) bool { return m.Name == "lose" && m.Node == n.ID }
		if !slices.ContainsFunc(a.Past.Actions(), erases) {
			continue
		}
		for _, other := range leaders {
			for _, o := range other.objects {
				if !skipped[o.Key] && !o.same(&n.object(o.Key).Object) {
					skipped[o.Key] = true
					found = append(found, divergence{o.Key, n.ID, other.ID})
				}
			}
		}
	}
	return found
}

func explainDivergence(s *storeanswer.Store, d divergence) {
	s.Conclude(engine.Degraded, "Diverged", "% lost its disk, and still differs from % on %", d.erased, d.other, d.key)
	s.Explain("Once a key is acknowledged, a leader resends it only after a change or its own restart.")
	s.Explain("No acknowledged write is lost, but a read of % depends on which leader serves it.", d.key)
	becauseWrote(s, latestWrite(s, d.key, 0))
	s.Because(s.Past.Present(), engine.At(d.other), "% has %, and assumes that % has the same", d.other,
		stored(s, d.other, d.key).describe(), d.erased)
}
