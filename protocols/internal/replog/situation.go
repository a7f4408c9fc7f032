package replog

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
)

// patience is how long an operation may be open before its client counts as blocked.
const patience = engine.Second

// A situation is what an answer is derived from.
type situation struct {
	*engine.Answer
	*cluster
	net *network

	// active is the leader that can reach a majority of servers which still accept its epoch, or nil.
	active *server
	// elected is the last election, and failover the last change of leader, which may be incomplete.
	elected  engine.Moment
	failover failover

	writes, committed int
	// blocked is the oldest operation that cannot complete or is overdue, or the zero value.
	blocked engine.Op
}

func (e *Engine) assess(a *engine.Answer) *situation {
	s := &situation{Answer: a, cluster: e.read(&a.Snapshot), net: newNetwork(a.IDs)}
	for _, m := range a.Past.Actions() {
		s.net.apply(m)
	}
	for _, m := range a.Members {
		s.net.stopped[m.ID] = m.Down || m.Paused
	}
	for _, l := range s.leaders {
		if s.hasMajority(l) {
			s.active = l
		}
	}
	s.elected = a.Past.Statuses().Last(engine.Is("leader"))
	if s.active == nil {
		s.failover = s.findFailover(s.elected, engine.Moment{})
	} else {
		// If an epoch has two leaders, the first of them ended the failover.
		old, won := a.Past.Statuses().Before(s.elected).Last(engine.Is("leader")), s.elected
		if old.Happened() && old.N == won.N && old.Node != won.Node {
			old, won = a.Past.Statuses().Before(old).Last(engine.Is("leader")), old
		}
		s.failover = s.findFailover(old, won)
		s.failover.cause = cmp.Or(s.instigator(), s.failover.cause)
	}
	s.countWrites()
	return s
}

// reachable returns the running servers that one of them can reach, including itself.
func (s *situation) reachable(from *server) []engine.NodeID {
	return s.where(func(x *server) bool { return s.net.connects(from.ID, x.ID) })
}

// supporters returns the servers that a leader can reach and that would accept its entries.
func (s *situation) supporters(leader *server) []engine.NodeID {
	return s.where(func(x *server) bool {
		return s.net.connects(leader.ID, x.ID) && x.Epoch <= leader.Epoch && !leader.strands(x)
	})
}

// strands reports whether a leader counts on entries that a follower has lost. It never sends them again.
func (s *server) strands(follower *server) bool {
	if s.Match == nil {
		return false
	}
	match, _ := s.Match(follower.ID)
	return match > follower.Last && follower.Epoch <= s.Epoch
}

func (s *situation) reachesMajority(x *server) bool { return s.net.givesMajority(x) }

// keepers returns the servers that have a write in their log or on their disk.
func (s *situation) keepers(text string) []engine.NodeID {
	return s.where(func(x *server) bool { return x.find(text) > 0 && cause.Outage(s.Past.Actions(), x.ID).Name != "lose" })
}

// hasMajority reports whether a leader's supporters are a majority in the leader's configuration.
func (s *situation) hasMajority(leader *server) bool {
	return leader.count(s.supporters(leader)).Majority
}

// stale returns the running leader with the highest epoch other than the active one, or nil.
func (s *situation) stale() (leader *server) {
	for _, l := range s.leaders {
		if l != s.active && l.running() {
			leader = l
		}
	}
	return leader
}

// undisputed reports whether the last leader still runs, and no server has campaigned since it lost its majority.
func (s *situation) undisputed() bool {
	return s.stale() != nil && !s.Past.Statuses().From(s.failover.cause).First(isCandidacy).Happened()
}

func isCandidacy(m engine.Moment) bool {
	return engine.Is("candidate", "pre-candidate", "preparing")(m)
}

// campaignedOnCommand reports whether a command has started an election since a moment.
func (s *situation) campaignedOnCommand(since engine.Moment) bool {
	for op := range s.Recent(searchDepth) {
		if kind := engine.KindOf(op.In); op.Call > since.Event && (kind == "Campaign" || kind == "Transfer") {
			return true
		}
	}
	return false
}

// countWrites counts the writes that are acknowledged, or else committed in some log, and finds the blocked operation.
func (s *situation) countWrites() {
	var unsure []string
	recent, served := map[string]int{}, map[engine.NodeID]engine.Time{}
	for id := engine.OpID(1); int(id) <= s.History.Count(); id++ {
		op := s.History.Op(id)
		text := s.Write(op.In)
		abandoned := cause.Abandoned(&s.Snapshot, op)
		if abandoned && cause.Outage(s.Past.Actions().Before(s.Past.Called(id)), op.Client).Happened() {
			continue // a stopped client never sent it
		}
		if text != "" {
			s.writes++
		}
		switch {
		case op.Acknowledged():
			served[op.Client] = max(served[op.Client], s.Past.Returned(id).At)
			if text == "" {
				break
			}
			if s.committed++; int(id) > s.History.Count()-2*searchDepth {
				recent[text]--
			}
			if s.blocked.ID != 0 && !s.Member(s.blocked.Client).Outside && s.reaches(s.blocked) { // that proposal was dropped on its way
				s.blocked = engine.Op{}
			}
		case text != "" && !op.Refused():
			unsure = append(unsure, text)
		}
		open := op.Out == nil && !op.Unsure && !abandoned
		if s.blocked.ID == 0 && open && cause.Runs(&s.Snapshot, op.Client) {
			if waited := engine.Duration(s.Now - max(s.Past.Called(id).At, served[op.Client])); waited >= patience || !s.reaches(op) {
				s.blocked = op
			}
		}
	}
	if len(unsure) == 0 || len(s.servers) == 0 {
		return
	}
	ahead := slices.MaxFunc(s.servers, func(a, b *server) int { return a.Commit - b.Commit })
	for i := ahead.Commit; i > max(ahead.Snapshot, ahead.Commit-searchDepth); i-- {
		recent[ahead.At(i).Text]++
	}
	for _, text := range unsure {
		if recent[text] > 0 {
			recent[text]--
			s.committed++
		}
	}
}

// reaches reports whether an operation's node can reach the active leader.
func (s *situation) reaches(op engine.Op) bool {
	return s.active != nil && s.net.connects(op.Client, s.active.ID)
}

// stuckAt returns the running leader without a majority whose log has the blocked write, uncommitted, or nil.
func (s *situation) stuckAt() *server {
	text := s.Write(s.blocked.In)
	for _, l := range s.leaders {
		if text != "" && l.running() && !s.hasMajority(l) && l.find(text) > l.Commit {
			return l
		}
	}
	return nil
}

// committedElsewhere reports whether the active leader has committed the blocked write.
func (s *situation) committedElsewhere() bool {
	return s.active != nil && s.active.entry(s.active.find(s.Write(s.blocked.In))).Committed
}

// committedBefore returns the highest index that any leader had committed before a moment.
func (s *situation) committedBefore(moment engine.Moment) (index int) {
	for _, m := range s.Past.Remembered(topicCommit).Before(moment) {
		index = max(index, int(m.N))
	}
	return index
}

// commitSince returns the active leader's first commit since a moment that matches. A nil match accepts any.
func (s *situation) commitSince(m engine.Moment, match func(engine.Moment) bool) engine.Moment {
	return s.Past.Remembered(topicCommit).From(m).First(func(m engine.Moment) bool {
		return m.Node == s.active.ID && (match == nil || match(m))
	})
}
