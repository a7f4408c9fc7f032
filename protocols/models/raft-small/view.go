package raftsmall

import "quorumlab/protocols/engine"

// The names of statuses and of the panel.
const (
	statusLeader    = "leader"
	statusCandidate = "candidate"
	statusFollower  = "follower"
	statusOutsider  = "outsider"

	panelLogs = "logs"
)

func statuses() []engine.Status {
	return []engine.Status{
		{Name: statusLeader, Shape: engine.Double, Means: "appends values to the log and replicates them", AtOnce: true},
		{Name: statusCandidate, Shape: engine.Diamond, Means: "requests votes to become leader of its term"},
		{Name: statusFollower, Shape: engine.Circle, Means: "replicates the leader's log", AtOnce: true},
		{Name: statusOutsider, Label: "non-member", Shape: engine.Dashed, Means: "is not a cluster member and does not count toward a quorum", AtOnce: true},
	}
}

func panels() []engine.Panel {
	return []engine.Panel{{Name: panelLogs, Kind: engine.LogPanel, Widget: engine.GridWidget, OnStage: true,
		Legend: "filled entries are known to be committed; color shows the entry's term"}}
}

func spans() []engine.Span {
	return []engine.Span{{Name: "leads", Label: "leader", Means: "considers itself the leader", Costs: engine.Leads,
		Holds: engine.SpanOf(func(s *server) (bool, engine.Time) { return s.status == leader, 0 })}}
}

func (s *server) shown() string {
	switch {
	case s.status == leader:
		return statusLeader
	case s.status == candidate:
		return statusCandidate
	case s.outside():
		return statusOutsider
	}
	return statusFollower
}

// View is a server's picture.
func (s *server) View(v *engine.View) {
	v.Status(s.shown())
	v.Epoch(int64(s.Term))
	if s.status == candidate {
		v.Tally("% votes", s.newest().count(s.votes))
	}
	if v.Brief() {
		return
	}
	v.Field("current term", s.Term)
	if s.Vote == 0 {
		v.Field("voted for", "none")
	} else {
		v.Field("voted for", s.Vote)
	}
	if s.last() == 0 {
		v.Field("log", "empty")
	} else {
		v.Fieldf("log", "last index %, term %", s.last(), s.term(s.last()))
	}
	v.Field("commit index", s.commit)
	v.Fieldf("quorum", "%", s.newest().String())
	for _, p := range s.others {
		v.Fieldf("match "+p.id.String(), "%, next %", p.match, p.next)
	}
	if n := len(s.pending); n > 0 {
		v.Field("pending operations", n)
	}
	s.shownLog().View(v, panelLogs)
}
