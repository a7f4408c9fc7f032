package quorum

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/prose"
	"quorumlab/protocols/internal/storeanswer"
	"quorumlab/protocols/internal/storecard"
	"quorumlab/protocols/kit/register"
)

// overdue is how long a request may take before the register counts as unavailable.
const overdue = 2 * engine.Second

// answer says whether reads have seen the acknowledged writes, and which replicas formed their quorums.
func answer(a *engine.Answer) {
	p := a.Params.(Params)
	s := storeanswer.New(a, overdue, register.Model().Accesses, func(out any) bool { return out == any(OneWriter{}) })
	var newest Number
	copies := 0
	for id, r := range engine.Each[*replica](&a.Global) {
		switch order := r.copy.Number.compare(newest); {
		case storecard.Wiped(&a.Snapshot, id) || r.copy.Number == Number{}:
		case order > 0:
			newest, copies = r.copy.Number, 1
		case order == 0:
			copies++
		}
	}
	a.CountStale("Stale reads")
	overlap := "R + W − N"
	if p.R+p.W <= p.N {
		overlap = "as R + W ≤ N"
	}
	a.Count("Quorum overlap", "%", max(0, p.R+p.W-p.N)).Noting("%", overlap)
	a.Count("Newest value on", "%", copies).Noting("of % nodes", len(a.OfRole("replica")))
	s.CountFailed()
	a.CountLost("Writes lost")

	nodes := a.OfRole("replica")
	homes := nodes[:min(p.N, len(nodes))]
	switch {
	case len(a.Lost) > 0:
		s.LostWrite()
	case len(a.Stale) > 0:
		s.StaleRead("")
	case s.Failing():
		if !p.Standins {
			nodes = homes
		}
		size := p.R
		if s.Writes(s.Stuck) {
			size = p.W
		}
		why := storeanswer.But("A quorum takes "+say.Count(size, "replica", "replicas"), s.Obstacles(s.Stuck.Client, nodes...))
		s.Unavailable("Unavailable", why, "%'s % can't reach a quorum", s.Stuck.Client, s.Name(s.Stuck))
	case s.Idle():
	case s.Clients.Acknowledged > 0:
		explainService(s, homes)
	}
}

// explainService concludes that requests succeed, and that no read was stale.
func explainService(s *storeanswer.Store, homes []engine.NodeID) {
	absent := slices.DeleteFunc(slices.Clone(homes), func(id engine.NodeID) bool { return s.Absence(id, s.OfRole("client")...) == "" })
	switch {
	case len(absent) > 0:
		s.Conclude(engine.Good, "Available", "Quorums form without %, and no read was stale", prose.Nodes(absent))
	case s.Recovered():
		return
	default:
		s.Conclude(engine.Good, "No stale read", "No read has missed an acknowledged write")
	}
	if p := s.Params.(Params); p.R+p.W <= p.N {
		s.Explain("That is not guaranteed: a read quorum need not overlap a write quorum.")
	}
	s.Cost()
	s.BecauseServing()
}

// rememberQuorum records the replicas that have responded in an operation's last phase. After a write-back, those are not the ones
// that the read asked, so it records none.
func (c *client) rememberQuorum(out *engine.Out) {
	if !out.Explains() || c.open.Writing != c.open.Put {
		return
	}
	var heard []string
	for _, r := range c.open.Responses {
		if r.From.Index() > c.open.N {
			heard = append(heard, r.From.String()+" (fallback)")
		} else {
			heard = append(heard, r.From.String())
		}
	}
	storeanswer.Respond(out, c.ID, prose.List(heard))
}
