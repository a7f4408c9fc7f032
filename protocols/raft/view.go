package raft

import (
	"strconv"

	lib "go.etcd.io/etcd/raft/v3"
	"go.etcd.io/etcd/raft/v3/tracker"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/engine/say"
)

// The names of statuses and panels.
const (
	statusLeader       = "leader"
	statusCandidate    = "candidate"
	statusPreCandidate = "pre-candidate"
	statusFollower     = "follower"
	statusLearner      = "learner"
	statusOutsider     = "outsider"
	statusHalted       = "halted"
	statusIdle         = "idle"
	statusWaiting      = "waiting"

	panelLogs  = "logs"
	panelStore = "store"
)

// keysMax is the most keys that the store panel shows of one server.
const keysMax = 24

func statuses() []engine.Status {
	return append(statusesOfServers(),
		engine.Status{Name: statusIdle, Shape: engine.Pill, Means: "a client with no request in flight", AtOnce: true},
		engine.Status{Name: statusWaiting, Shape: engine.Pill, Means: "a client waiting for a response", AtOnce: true})
}

func statusesOfServers() []engine.Status {
	return []engine.Status{
		{Name: statusLeader, Shape: engine.Double, Means: "appends requests to the log and replicates them", AtOnce: true},
		{Name: statusCandidate, Shape: engine.Diamond, Means: "requests votes to become leader of its term"},
		{Name: statusPreCandidate, Shape: engine.Diamond, Means: "runs a pre-vote before it starts a new term"},
		{Name: statusFollower, Shape: engine.Circle, Means: "replicates the leader's log", AtOnce: true},
		{Name: statusLearner, Shape: engine.Dashed, Means: "replicates the log but does not vote or count toward a quorum", AtOnce: true},
		{Name: statusOutsider, Label: "non-member", Shape: engine.Dashed, Means: "is not a cluster member and does not count toward a quorum", AtOnce: true},
		{Name: statusHalted, Shape: engine.Octagon, Means: "has stopped because its disk lost acknowledged data", AtOnce: true},
	}
}

func panels() []engine.Panel {
	return []engine.Panel{
		{Name: panelLogs, Kind: engine.LogPanel, Widget: engine.GridWidget, OnStage: true,
			Legend: "filled entries are committed; color shows the entry's term"},
		{Name: panelStore, Kind: engine.TablePanel, Legend: "each server's key-value state machine"},
	}
}

func (s *server) status() string {
	if s.halted != "" {
		return statusHalted
	}
	switch p := s.progress(); {
	case s.leads():
		return statusLeader
	case p == nil:
		return statusOutsider
	case p.IsLearner:
		return statusLearner
	}
	switch s.raft.state() {
	case lib.StateCandidate:
		return statusCandidate
	case lib.StatePreCandidate:
		return statusPreCandidate
	}
	return statusFollower
}

// View is a server's picture.
func (s *server) View(v *engine.View) {
	v.Status(s.status())
	if s.rn == nil {
		v.Epoch(int64(s.log.hard.Term))
		v.Field("halted", s.halted)
		return
	}
	v.Epoch(int64(s.raft.term()))
	if campaigns(s.raft.state()) {
		yes, _ := s.votes()
		v.Tally("% votes", yes.String())
	}
	if v.Brief() {
		return
	}
	s.viewFields(v)
	s.viewClock(v)
	s.shownLog().View(v, panelLogs)
	if !s.hosted {
		s.viewStore(v.Row(panelStore))
	}
}

func (s *server) viewFields(v *engine.View) {
	r := s.raft
	v.Field("term", r.term())
	v.Field("voted for", named(r.vote()))
	v.Field("leader", named(r.lead()))
	s.viewExtent(v)
	v.Field("commit index", r.committed())
	v.Field("applied index", s.store.applied)
	s.viewMembers(v)
	if t := r.transferee(); t != lib.None {
		v.Field("transferring to", named(t))
	}
	if r.state() == lib.StateLeader {
		s.rn.WithProgress(func(id uint64, _ lib.ProgressType, p tracker.Progress) {
			if id != raftID(s.ID) {
				v.Fieldf("match "+serverID(id).String(), "%, next %, %", p.Match, p.Next, progressWord(&p))
			}
		})
	}
	if n := len(s.pending); n > 0 {
		v.Fieldf("pending", "%", say.Count(n, "request", "requests"))
	}
	for i := range s.reads {
		if !s.hosted {
			s.reads[i].view(v)
		}
	}
	if s.halted != "" {
		v.Field("halted", s.halted)
	}
}

func (s *server) viewExtent(v *engine.View) {
	begin, last := s.log.begin(), s.log.last()
	switch term := s.log.at(last).Term; {
	case last == 0:
		v.Field("log", "empty")
	case begin == 0:
		v.Fieldf("log", "last index %, term %", last, term)
	case begin == last:
		v.Fieldf("log", "snapshot at index %, term %", begin, term)
	default:
		v.Fieldf("log", "snapshot at index %, last index %, term %", begin, last, term)
	}
}

// viewMembers shows who decides.
func (s *server) viewMembers(v *engine.View) {
	t := s.raft.tracker()
	v.Field("voters", someNames(t.Voters[0].Slice()))
	if len(t.Voters[1]) > 0 {
		v.Fieldf("old voters", "% (their majority is also required)", names(t.Voters[1].Slice()))
	}
	if ids := t.LearnerNodes(); len(ids) > 0 {
		v.Field("learners", names(ids))
	}
}

func someNames(ids []uint64) string {
	if len(ids) == 0 {
		return "none known"
	}
	return names(ids)
}

func named(id uint64) string {
	if id == lib.None {
		return "none"
	}
	return serverID(id).String()
}

// progressWord is how a leader sends to a follower.
func progressWord(p *tracker.Progress) string {
	switch {
	case p.State == tracker.StateProbe && p.ProbeSent:
		return "probing, paused"
	case p.State == tracker.StateProbe:
		return "probing"
	case p.State == tracker.StateReplicate:
		return "replicating"
	}
	return "snapshot in flight"
}

// viewClock shows the timer that the library itself counts.
func (s *server) viewClock(v *engine.View) {
	if s.armed != byTick {
		return
	}
	r := s.raft
	switch {
	case r.state() == lib.StateLeader:
		v.Clock("heartbeat", tick{}, s.ticks(r.heartbeatElapsed()), s.ticks(r.heartbeatTimeout()))
	case s.promotable():
		v.Clock("election", tick{}, s.ticks(r.electionElapsed()), s.ticks(r.randomized()))
	}
}

func (s *server) viewStore(row *engine.Row) {
	keys := order.Keys(s.store.values)
	for i, k := range keys {
		if i == keysMax {
			row.Cell("and "+strconv.Itoa(len(keys)-i)+" more", 0, engine.Unmarked)
			return
		}
		row.Cell(engine.Plain(k)+"="+engine.Plain(s.store.values[k]), 0, engine.Unmarked)
	}
}

// View is a client's picture.
func (c *client) View(v *engine.View) {
	if !c.open {
		v.Status(statusIdle)
	} else {
		v.Status(statusWaiting)
	}
	if v.Brief() {
		return
	}
	v.Fieldf("session", "%, %", c.session, say.Count(c.seq, "request", "requests"))
	if c.open {
		v.Field("request", c.op.labelled(c.how))
		v.Fieldf("sent to", "%, %", c.asked, say.Count(c.tries, "attempt", "attempts"))
	}
	if c.leader != 0 {
		v.Field("leader", c.leader)
	}
	if c.gets > 0 {
		v.Field("last read", quoteValue(c.got))
	}
}
