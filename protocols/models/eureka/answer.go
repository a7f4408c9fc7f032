package eureka

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/discovery"
	"quorumlab/protocols/internal/prose"
)

// Topics of [engine.Out.Remember].
const (
	memoPreserves = "preserves" // the text is the last minute's renewals, and the number the threshold
	memoExpired   = "expired"   // the text is the instance's ID
)

// answer says whether dead instances are evicted, and if not, whether self-preservation keeps them.
func answer(a *engine.Answer) {
	r := discovery.Registry{Entry: "lease", Store: engine.AtName("Eureka peers"), Leaderless: true, Notice: func(m engine.Moment) string {
		return engine.Sprint("%'s lease has expired, so %'s next eviction run removes it", m.Text, m.Node)
	}}
	r.Headline = func(x discovery.Removal) string {
		return engine.Sprint("Callers stopped calling % %", x.Instance, x.After(x.Delisted))
	}
	r.Source = func(m engine.Moment) engine.NodeID {
		if delta := a.Past.Handled(Delta{}).From(m).First(nil); delta.Event == m.Event {
			return delta.Peer
		}
		return a.Past.Handled(Applications{}).From(m).First(nil).Peer
	}
	var preserving []*server
	var evicting []engine.NodeID
	for id, n := range engine.Each[*server](a.Running) {
		if a.Member(id).Paused {
			continue
		}
		if n.phase == open {
			r.Serving = id
		}
		if n.phase != syncing && n.preserves(&n.Params) {
			preserving = append(preserving, n)
		} else if n.phase == open {
			evicting = append(evicting, id)
		}
	}
	for id, c := range engine.Each[*caller](a.Running) {
		if c.stale {
			r.Detached = append(r.Detached, id)
		}
	}
	r.Keeps = func(x discovery.Removal, id engine.NodeID) bool {
		c, _ := engine.Find[*caller](a.Running, id)
		for _, n := range preserving {
			if _, keeps := n.find(x.Instance); keeps && (c.server == n.ID || c.server == 0) {
				a.Conclude(engine.Degraded, "Self-preservation", "% gets too few renewals, so it evicts nothing, not even %", n.ID, x.Instance)
				a.Explain("Eureka assumes that so many missing renewals mean a network partition, not dead instances.")
				n.explainPreservation(a)
				expired := a.Past.Remembered(memoExpired).From(x.Failed).First(func(m engine.Moment) bool {
					return m.Node == n.ID && cause.Subject(m) == x.Instance
				})
				a.Because(expired, "", "%'s lease expires, but no eviction run removes it", x.Instance)
				a.Because(a.Past.Present(), engine.AtName(discovery.Callers), "% still lists %, and its calls to it fail", id, x.Instance)
				return true
			}
		}
		return false
	}
	r.Answer(a)
	counter := a.Count("Self-preservation", "%", len(preserving)).Noting("of %", say.Count(len(a.OfRole("server")), "server", "servers"))
	counter.When(len(preserving) > 0, engine.Degraded)

	for _, n := range preserving {
		if a.Label == "" || a.Verdict != engine.Good || len(n.expired()) == 0 {
			continue
		}
		a.Detail, a.Why = "", nil
		a.Conclude(engine.Degraded, "Not evicting", "% misses renewals, but keeps the instances listed", n.ID)
		a.Explain("No running caller's list is wrong, but % evicts no instance, dead or alive.", n.ID)
		if len(evicting) > 0 {
			a.Verdict = engine.Good
			a.Explain("% normally.", prose.NodesThat(evicting, "still works", "still work"))
		}
		n.explainPreservation(a)
		a.Because(a.Past.Present(), engine.At(n.ID), "% keeps its expired leases: % of %", n.ID, len(n.expired()), len(n.leases))
		return
	}
}

func (s *server) explainPreservation(a *engine.Answer) {
	m := a.Past.Remembered(memoPreserves).Last(func(m engine.Moment) bool { return m.Node == s.ID })
	a.Because(m, "", "Renewals drop to % a minute, not above the threshold of %, so % stops evicting", m.Text, m.N, s.ID)
}
