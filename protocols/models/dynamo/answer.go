package dynamo

import (
	"cmp"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/prose"
	"quorumlab/protocols/internal/storeanswer"
	"quorumlab/protocols/internal/storeanswer/ringanswer"
)

// patience is how long a request may take before the store counts as unavailable.
const patience = 3 * engine.Second

// fallbackMark follows the name of a node that stands in for a replica.
const fallbackMark = " (fallback)"

// answer says whether reads have seen the acknowledged writes, and which nodes formed their quorums.
func answer(a *engine.Answer) {
	s, p, view := storeanswer.New(a, patience, keyAccesses, nil), a.Params.(Params), latestView(&a.Global)
	hints := &ringanswer.Hints{One: "hinted replica", Many: "hinted replicas", Delivered: a.Past.Handled(Handoff{})}
	key := s.LatestKey()
	r, w := min(p.R, p.N), min(p.W, p.N)
	overlap := r + w - p.N
	for _, n := range engine.Each[*node](&a.Global) {
		hints.Add(s, n.appendBacklogs(nil)...)
	}
	a.CountStale("Stale reads")
	s.CountFailed()
	a.Count("Hinted replicas", "%", hints.Total())
	a.Count("R + W − N", "%", overlap).Noting("read % + write % − % copies", r, w, p.N)
	ringanswer.CountShare(s, view.ring.places)

	siblings := s.Last(func(op engine.Op) bool { return len(s.Values(op)) > 1 })
	leave := a.Past.Handled(Leave{}).Last(nil)
	switch {
	case len(a.Lost) > 0:
		s.LostWrite()
	case len(a.Duplicated) > 0:
		s.DuplicateWrite()
	case len(a.Stale) > 0 && overlap > 0:
		if s.StaleRead("Despite R + W > N, "); strings.Contains(a.Detail, fallbackMark) {
			a.Explain("Fallback nodes count toward a sloppy quorum, so two quorums need not overlap.")
		}
	case len(a.Stale) > 0:
		s.StaleRead("")
	case s.Failing():
		s.Unavailable("Unavailable", obstacles(s, view), "% can't reach a quorum", s.Stuck.Client)
	case s.Idle():
	case a.Past.Returned(siblings.ID).Event > max(hints.Began(s), leave.Event):
		explainSiblings(s, siblings)
	case leave.Happened() && hints.Total() == 0 && key != "" && explainLeave(s, leave, view, key):
	default:
		ringanswer.Available(s, view.preferenceList(key), hints)
	}
}

// obstacles says which nodes the stuck request can't use: as seen from the coordinator that has refused it, or else from its client.
func obstacles(s *storeanswer.Store, view *coordinator) string {
	p, client, nodes := s.Params.(Params), s.Stuck.Client, s.OfRole("node")
	refusal := s.Past.Sent(UnavailableMsg{}).From(s.Past.Called(s.Stuck.ID)).First(func(m engine.Moment) bool { return m.Peer == client })
	if p.Strict && len(s.Reachable(client, nodes...)) > 0 {
		nodes = view.preferenceList(s.Key(s.Stuck))
	}
	size := p.R
	if s.Writes(s.Stuck) {
		size = p.W
	}
	return storeanswer.But("A quorum takes "+say.Count(min(size, p.N), "node", "nodes"), s.Obstacles(cmp.Or(refusal.Node, client), nodes...))
}

func explainSiblings(s *storeanswer.Store, read engine.Op) {
	values, key := s.Values(read), s.Key(read)
	s.Conclude(engine.Good, "Siblings", "Concurrent writes survived as siblings: % read %", read.Client, prose.List(values))
	s.Explain("Neither version's vector clock covers the other's, so Dynamo keeps both and leaves the merge to a client.")
	for _, value := range values[:2] {
		s.BecauseServed(s.Last(func(op engine.Op) bool {
			put, ok := op.In.(Put)
			return ok && put.Key == key && put.Value == value && op.Call < read.Return
		}))
	}
	s.BecauseServed(read)
	if later := s.Last(func(op engine.Op) bool { return !s.Writes(op) && s.Key(op) == key }); len(s.Values(later)) == 1 {
		s.Because(s.Past.Returned(later.ID), engine.AtName("replicas"), "% now reads a single version, %", later.Client, s.Values(later)[0])
	}
}

// explainLeave concludes that a node has left the ring. It returns false if the node is still in it.
func explainLeave(s *storeanswer.Store, leave engine.Moment, view *coordinator, key string) bool {
	left := leave.Value.(Leave).Node
	if left == 0 {
		left = leave.Node
	}
	replicas := view.preferenceList(key)
	if view.isIn(left) || slices.Contains(replicas, left) {
		return false
	}
	s.Conclude(engine.Good, "Rebalanced", "% has left, and % now belongs to %", left, key, prose.Nodes(replicas))
	s.Cost()
	s.Because(leave, engine.At(left), "% leaves the ring, and its ranges pass to other nodes", left)
	moved := s.Past.Handled(Handoff{}).From(leave).Last(func(m engine.Moment) bool { return m.Peer == left })
	s.Because(moved, "", "% receives a key that % used to store", moved.Node, left)
	s.BecauseServing()
	return true
}

// rememberQuorum records the nodes that have responded to a request.
func (r *request) rememberQuorum(out *engine.Out) {
	if !out.Explains() {
		return
	}
	var heard []string
	for _, s := range r.Slots {
		if s.Heard && s.At != s.Home {
			heard = append(heard, s.At.String()+fallbackMark)
		} else if s.Heard {
			heard = append(heard, s.At.String())
		}
	}
	storeanswer.Respond(out, r.Req.Client, prose.List(heard))
}
