package cassandra

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/hashring"
	"quorumlab/protocols/internal/keystage"
	"quorumlab/protocols/internal/storeanswer"
	"quorumlab/protocols/internal/storeanswer/ringanswer"
)

// patience is how long a statement may take before the cluster counts as unavailable.
const patience = 3 * engine.Second

// answer says whether reads have seen the acknowledged writes, and which replicas each waited for.
func answer(a *engine.Answer) {
	s := storeanswer.New(a, patience, keyAccesses, nil)
	hints := &ringanswer.Hints{One: "hint", Many: "hints", Delivered: a.Past.Handled(Hints{})}
	var ring hashring.Ring
	for id, n := range engine.Each[*node](&a.Global) {
		if ring == nil && n.self() != nil && !a.Member(id).Down {
			ring = n.ring
			if key := s.Key(s.Stuck); s.Failing() && key != "" {
				s.Involved = n.replicas(ring, key)
			}
		}
		for _, q := range n.hints {
			if len(q.Hints) > 0 {
				hints.Backlogs = append(hints.Backlogs, keystage.Backlog{Holder: id, For: q.For, Count: len(q.Hints)})
			}
		}
	}
	if c, ok := engine.Find[*client](&a.Global, s.Stuck.Client); ok && s.Involved != nil {
		s.Involved = append(slices.Clip(s.Involved), c.currentCoordinator())
	}
	a.CountStale("Stale reads")
	s.CountFailed()
	s.CountWait()
	a.Count("Hints", "%", hints.Total()).Noting("to replay")
	ringanswer.CountShare(s, ring)

	repair := s.Last(func(op engine.Op) bool { return op.In == any(Repair{}) })
	failover := a.Past.Sent(Query{}).From(s.Fault).First(func(m engine.Moment) bool { return m.Value.(Query).Try > 1 })
	switch {
	case len(a.Lost) > 0:
		s.LostWrite()
	case len(a.Stale) > 0:
		s.StaleRead("")
		explainAlteredKeyspace(s)
	case s.Failing() && s.Stuck.Failed():
		s.Unavailable("%'s % can't reach its consistency level", s.Stuck.Client, s.Name(s.Stuck))
	case s.Failing():
		s.Unavailable("% gets no response from its coordinator", s.Stuck.Client)
	case a.Past.Called(repair.ID).Event > s.Fault.Event:
		explainRepair(s, repair)
	case failover.Happened() && hints.Total() == 0 && !s.Repair().Happened():
		s.Conclude(engine.Good, "Failed over", "% took over as %'s coordinator, after a timeout", failover.Peer, failover.Node)
		s.Explain("Any node can coordinate, but the driver waits for its timeout first.")
		s.Cost()
		silent := a.Past.Sent(Query{}).Before(failover).Last(func(m engine.Moment) bool { return m.Node == failover.Node }).Peer
		s.BecauseOf(s.FaultOf(silent))
		s.Because(failover, "", "% times out, and retries with % as its coordinator", failover.Node, failover.Peer)
		s.BecauseServing()
	default:
		ringanswer.Available(s, "node", hints)
	}
}

// explainAlteredKeyspace adds a change of the replication factor, if it came between the latest stale read and the write that it missed.
func explainAlteredKeyspace(s *storeanswer.Store) {
	read := s.History.Op(s.Stale[len(s.Stale)-1].Op)
	written := s.Past.Called(s.WriteBefore(read).ID)
	altered := s.Past.Actions().From(written).Before(s.Past.Returned(read.ID)).Last(func(m engine.Moment) bool {
		return m.Name == "set" && strings.Contains(m.Text, "replication-factor=")
	})
	if written.Happened() && altered.Happened() {
		s.Explain("Changing the replication factor moves no data: a row's new replicas get it from a repair.")
		s.Because(altered, "", "The keyspace's replication factor changes, and no data is streamed")
	}
}

func explainRepair(s *storeanswer.Store, repair engine.Op) {
	began, ended := s.Past.Called(repair.ID), s.Past.Returned(repair.ID)
	streams := s.Past.Handled(Stream{}).From(began).Before(ended)
	if len(streams) == 0 {
		s.Conclude(engine.Good, "Repaired", "%'s repair had no data to stream between replicas", repair.Client)
	} else {
		s.Conclude(engine.Good, "Repaired", "%'s repair found differences, and sent %", repair.Client, say.Count(len(streams), "stream", "streams"))
	}
	s.Explain("A repair compares the replicas' Merkle trees, and streams only the ranges that differ.")
	s.Because(began, "", "% asks the replicas of its ranges for their Merkle trees", repair.Client)
	if last := s.Past.Handled(Validated{}).From(began).Before(ended).Last(nil); last.Happened() {
		s.Because(last, "", "% receives the last tree, and compares them", repair.Client)
	} else {
		s.Because(began, "", "% has no other replica to compare with", repair.Client)
	}
	first := streams.First(nil)
	s.Because(first, "", "% receives a range that differs from %", first.Node, first.Peer)
	s.Because(ended, "", "The repair completes")
}

// rememberReplicas records the replicas whose acknowledgments the client's write has waited for.
func (w *write) rememberReplicas(n *node, out *engine.Out) {
	if out.Explains() {
		storeanswer.Respond(out, w.Client, w.acknowledgers(n))
	}
}

// acknowledgers lists the replicas that have acknowledged a write. It returns "" if one was marked up or down since the write began.
func (w *write) acknowledgers(n *node) string {
	ids := slices.DeleteFunc(slices.Clone(w.Counted), func(id engine.NodeID) bool { return slices.Contains(w.Waits, id) || !n.alive(id) })
	if len(ids) != w.Got {
		return ""
	}
	return names(ids)
}

// rememberReplicas records the replicas that a read has asked.
func (r *read) rememberReplicas(out *engine.Out) {
	if !out.Explains() {
		return
	}
	var ids []engine.NodeID
	for _, a := range r.Replicas {
		ids = append(ids, a.Node)
	}
	storeanswer.Respond(out, r.Client, names(ids))
}
