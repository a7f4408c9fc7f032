package replog

import (
	"quorumlab/protocols/engine"
)

// patience is how long an operation may be open before its client counts as blocked.
const patience = engine.Second

// A situation is what an answer is derived from.
type situation struct {
	*engine.Answer
	*cluster
	heartbeat engine.Duration // 0 without timers

	// active is the leader that can reach a majority of servers which still accept its epoch, or nil.
	active    *server
	elections engine.Moments
	// elected is the last of them, and failover the last change of leader, which may be incomplete.
	elected  engine.Moment
	failover failover

	writes, committed int
	refused           int
	decided           map[string]int // see committedRequests
	// blocked is the oldest operation that cannot complete or is overdue, or the zero value.
	blocked engine.Op
}

func (e *Engine) assess(a *engine.Answer) *situation {
	s := &situation{Answer: a, cluster: e.read(&a.Snapshot), heartbeat: e.Heartbeat(a.Params)}
	for _, l := range s.leaders {
		if s.hasMajority(l) {
			s.active = l
		}
	}
	s.findElections()
	if s.active == nil {
		s.failover = s.findFailover(s.elected, engine.Moment{})
	} else {
		s.failover = s.lastFailover()
	}
	s.countWrites()
	return s
}

// findElections leaves out those that late responses let a server win when a higher epoch already had a leader. They change nothing.
func (s *situation) findElections() {
	for _, m := range s.Past.Statuses() {
		if m.Name == "leader" && (m.N >= s.elected.N || s.active != nil && m.Event == s.electionOf(s.active).Event) {
			s.elections, s.elected = append(s.elections, m), m
		}
	}
}

// supports reports whether a server is in contact with a leader, and would accept its entries.
func (s *situation) supports(x, leader *server) bool {
	return s.inContact(leader, x) && x.Epoch <= leader.Epoch && !leader.strands(x)
}

func (s *situation) supporters(leader *server) []engine.NodeID {
	return s.where(func(x *server) bool { return s.supports(x, leader) })
}

// strands reports whether a leader counts on entries that a follower has lost. It never sends them again.
func (s *server) strands(follower *server) bool {
	if s.Match == nil {
		return false
	}
	match, _ := s.Match(follower.ID)
	return match > follower.Last && follower.Epoch <= s.Epoch
}

// hasMajority reports whether a leader's supporters are a majority in the leader's configuration.
func (s *situation) hasMajority(leader *server) bool {
	return leader.count(s.supporters(leader)).Majority
}

// stale returns the running leader with the highest epoch other than the active one, or nil.
func (s *situation) stale() (leader *server) {
	for _, l := range s.leaders {
		if l != s.active && s.runs(l.ID) {
			leader = l
		}
	}
	return leader
}

// undisputed reports whether the last leader still runs, and no server has campaigned since it lost its majority.
func (s *situation) undisputed() bool {
	return s.stale() != nil && !s.Past.Statuses().From(latest(s.elected, s.failover.start)).First(isCandidacy).Happened()
}

func isCandidacy(m engine.Moment) bool { return raisesEpoch(m) || m.Name == "pre-candidate" }

// raisesEpoch matches the candidacies other than pre-votes.
func raisesEpoch(m engine.Moment) bool { return m.Name == "candidate" || m.Name == "preparing" }

// campaignedOnCommand reports whether a command has started an election since a moment.
func (s *situation) campaignedOnCommand(since engine.Moment) bool {
	for op := range s.Recent(searchDepth) {
		if kind := engine.KindOf(op.In); op.Call >= since.Event && !op.Refused() && (kind == "Campaign" || kind == "Transfer") {
			return true
		}
	}
	return false
}

// reaches reports whether an operation's node can reach the active leader.
func (s *situation) reaches(op engine.Op) bool {
	return s.active != nil && s.Connected(op.Client, s.active.ID)
}

// stuckAt returns the running leader without a majority whose log has the blocked write, uncommitted, or nil.
func (s *situation) stuckAt() *server {
	for _, l := range s.leaders {
		if s.Write(s.blocked.In) != "" && s.runs(l.ID) && !s.hasMajority(l) && s.indexOf(l, s.blocked.ID) > l.Commit {
			return l
		}
	}
	return nil
}
