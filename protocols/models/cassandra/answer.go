package cassandra

import (
	"cmp"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/keystage"
	"quorumlab/protocols/internal/storeanswer"
	"quorumlab/protocols/internal/storeanswer/ringanswer"
	"quorumlab/protocols/kit/hashring"
)

// patience is how long a statement may take before the cluster counts as unavailable.
const patience = 3 * engine.Second

// answer says whether reads have seen the acknowledged writes, and which replicas each waited for.
func answer(a *engine.Answer) {
	s := storeanswer.New(a, patience, keyAccesses, nil)
	hints := &ringanswer.Hints{One: "hint", Many: "hints", Delivered: a.Past.Handled(Hints{})}
	var ring hashring.Ring
	var replicas []engine.NodeID // of the row in use
	for id, n := range engine.Each[*node](&a.Global) {
		if ring == nil && n.self() != nil && !a.Member(id).Down {
			ring, replicas = n.ring, n.replicas(n.ring, cmp.Or(s.Key(s.Stuck), s.LatestKey()))
		}
		for _, q := range n.hints {
			if len(q.Hints) > 0 {
				hints.Add(s, keystage.Backlog{Holder: id, For: q.For, Count: len(q.Hints)})
			}
		}
	}
	a.CountStale("Stale reads")
	s.CountFailed()
	s.CountWait()
	a.Count("Hints", "%", hints.Total()).Noting("to replay")
	ringanswer.CountShare(s, ring)

	repair := s.Last(func(op engine.Op) bool { return op.In == any(Repair{}) })
	failover := a.Past.Sent(Query{}).Last(func(m engine.Moment) bool { return m.Value.(Query).Try > 1 })
	handoff := hints.Began(s)
	switch {
	case len(a.Lost) > 0:
		s.LostWrite()
		explainUnsynced(s)
	case len(a.Stale) > 0:
		s.StaleRead("")
		explainAlteredKeyspace(s)
	case s.Failing():
		explainOutage(s, replicas)
	case s.Idle():
	case a.Past.Called(repair.ID).Event > max(handoff, failover.Event):
		explainRepair(s, repair)
	case failover.Event > handoff && len(hints.Kept(s)) == 0 && len(s.Reachable(failover.Node, failover.Peer)) > 0:
		s.Conclude(engine.Good, "Failed over", "% took over as %'s coordinator, after a timeout", failover.Peer, failover.Node)
		s.Explain("Any node can coordinate, but the driver waits for its timeout first.")
		s.Cost()
		s.Because(failover, "", "% times out, and retries with % as its coordinator", failover.Node, failover.Peer)
		s.BecauseServing()
	default:
		ringanswer.Available(s, replicas, hints)
	}
	explainRefusal(a)
	explainLostDisk(a)
}

// explainUnsynced adds that a power outage has lost the page cache, unless a whole disk is gone too.
func explainUnsynced(s *storeanswer.Store) {
	actions := s.Past.Actions()
	outage := actions.Last(func(m engine.Moment) bool { return m.Name == "crash" && strings.Contains(m.Text, "disk=lost") })
	if outage.Happened() && !actions.Last(engine.Is("lose")).Happened() {
		s.Label = "Never synced"
		s.Explain("Nodes lost power before they had synced their commit logs.")
	}
}

// explainLostDisk says what the first node needs that has lost its disk, and has not been restarted.
func explainLostDisk(a *engine.Answer) {
	actions := a.Past.Actions()
	loss := actions.First(func(m engine.Moment) bool { return m.Name == "lose" && !cause.Repair(actions, m).Happened() })
	if loss.Happened() && a.Member(loss.Node).Role == "node" && a.Verdict == engine.Good && a.Title != "" {
		a.Explain("Hints can't restore %'s disk: a replacement must stream its rows from the other replicas.", loss.Node)
	}
}

// explainRefusal mentions the first node that has restarted without its data, and did not join.
func explainRefusal(a *engine.Answer) {
	refusal := a.Past.Remembered(refusedTopic).First(func(m engine.Moment) bool { return a.Member(m.Node).Down })
	if refusal.Happened() && a.Title != "" {
		a.Explain("% refuses to start with an empty disk, because its address is already in the ring.", refusal.Node)
	}
}

// explainOutage says whether the stuck statement lacks its coordinator or its replicas.
func explainOutage(s *storeanswer.Store, replicas []engine.NodeID) {
	client, queries := s.Stuck.Client, s.Past.Sent(Query{})
	if s.Stuck.Failed() {
		queries = queries.Before(s.Past.Returned(s.Stuck.ID))
	}
	coordinator := queries.Last(func(m engine.Moment) bool { return m.Node == client }).Peer
	lacksCoordinator, lacksReplicas := s.Obstacles(client, coordinator), s.Obstacles(coordinator, replicas...)
	if s.Stuck.Failed() && len(s.Reachable(client, s.OfRole("node")...)) > 0 || lacksCoordinator == "" && lacksReplicas != "" {
		why := storeanswer.But("The row is stored on "+names(replicas), lacksReplicas)
		s.Unavailable("Unavailable", why, "%'s % can't reach its consistency level", client, s.Name(s.Stuck))
	} else {
		why := storeanswer.But(engine.Sprint("% has sent the statement to %", client, coordinator), lacksCoordinator)
		s.Unavailable("No coordinator", why, "% gets no response from its coordinator", client)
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
	s.Because(began, "", "% starts a repair, and asks the replicas of its ranges for their Merkle trees", repair.Client)
	if last := s.Past.Handled(Validated{}).From(began).Before(ended).Last(nil); last.Happened() {
		s.Because(last, "", "% receives the last tree, and compares them", repair.Client)
	} else {
		s.Because(ended, "", "% has no other replica to compare with", repair.Client)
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
