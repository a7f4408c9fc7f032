package replog

import (
	"slices"

	"quorumlab/protocols/engine"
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
	// fault and repair are the last of their kind; the repair follows the fault.
	fault, repair engine.Moment
	// elected is the last election, and failover the last change of leader, which may be incomplete.
	elected  engine.Moment
	failover failover

	writes, committed int
	// blocked is the oldest operation that cannot complete or is overdue, or the zero value.
	blocked engine.Op
}

// A failover leads from the loss of a leader to the election of the next.
type failover struct {
	old   engine.Moment // the old leader's election
	cause engine.Moment // the action that took its majority away, the moment it stepped down, or the first candidacy
	won   engine.Moment // not yet happened while there is no new leader
}

func (f failover) byFault() bool { return engine.IsFault(f.cause) }

func (e *Engine) assess(a *engine.Answer) *situation {
	s := &situation{Answer: a, cluster: e.read(&a.Snapshot), net: newNetwork(a.IDs)}
	actions := a.Past.Actions()
	for _, m := range actions {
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
	if s.fault = actions.Last(engine.IsFault); s.fault.Happened() {
		s.fault = actions.First(func(m engine.Moment) bool { return m.At == s.fault.At && engine.IsFault(m) })
		s.repair = actions.From(s.fault).Last(func(m engine.Moment) bool { return engine.IsRepair(m) && m.At > s.fault.At })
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
	return s.where(func(x *server) bool { return s.net.connects(leader.ID, x.ID) && x.Epoch <= leader.Epoch })
}

// hasMajority reports whether a leader's supporters are a majority in the leader's configuration.
func (s *situation) hasMajority(leader *server) bool {
	return leader.count(s.supporters(leader)).Majority
}

// deposer returns the candidacy whose epoch made the last leader step down, if that began the failover.
func (s *situation) deposer() engine.Moment {
	f := s.failover
	return s.Past.Statuses().From(f.old).Before(f.cause).First(func(m engine.Moment) bool { return isCandidacy(m) && m.N == f.cause.N })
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

// recentElections returns the elections since the last fault or repair, unless the last of them has lasted or was commanded.
func (s *situation) recentElections() (won engine.Moments) {
	since := s.Past.Actions().Last(func(m engine.Moment) bool { return engine.IsFault(m) || engine.IsRepair(m) })
	if s.Since(s.elected) >= patience || s.campaignedOnCommand(since) {
		return nil
	}
	for _, m := range s.Past.Statuses().From(since) {
		if m.Name == "leader" {
			won = append(won, m)
		}
	}
	return won
}

// undisputed reports whether the last leader still runs, and no server has campaigned since it lost its majority.
func (s *situation) undisputed() bool {
	return s.stale() != nil && !s.Past.Statuses().From(s.failover.cause).First(isCandidacy).Happened()
}

func isCandidacy(m engine.Moment) bool {
	return engine.Is("candidate", "pre-candidate", "preparing")(m)
}

// findFailover finds out why the leader that was elected at old has been replaced, or needs to be.
func (s *situation) findFailover(old, won engine.Moment) failover {
	if !old.Happened() {
		return failover{}
	}
	until := won
	if !won.Happened() {
		until = engine.Moment{Event: s.Past.Present().Event + 1}
	}
	between := s.Past.Statuses().From(old).Before(until)
	cause := between.First(func(m engine.Moment) bool { return m.Node == old.Node && m.Name != "leader" })
	candidacy := between.First(func(m engine.Moment) bool {
		return isCandidacy(m) && (!won.Happened() || m.Node == won.Node && m.N == won.N)
	})
	if !cause.Happened() && !won.Happened() { // a cut-off server's candidacy does not depose a leader
		if lost := s.lossOfMajority(old, until, between); lost.Happened() {
			return failover{old: old, cause: lost}
		}
	}
	if !cause.Happened() || candidacy.Happened() && won.Happened() && candidacy.Event < cause.Event {
		cause = candidacy
	}
	if !cause.Happened() {
		cause = until
	}
	if lost := s.lossOfMajority(old, cause, between); lost.Happened() {
		cause = lost
	} else if cause.Event == until.Event && !won.Happened() {
		return failover{old: old}
	}
	return failover{old, cause, won}
}

// lossOfMajority returns the action since which an elected leader had no majority, at the latest at the moment until. A loss that was
// repaired counts only if the leader had crashed, or another server had begun to campaign.
func (s *situation) lossOfMajority(elected, until engine.Moment, statuses engine.Moments) (lost engine.Moment) {
	net, leader := newNetwork(s.IDs), s.server(elected.Node)
	for _, m := range s.Past.Actions().Before(until) {
		if !net.apply(m) || m.Event < elected.Event {
			continue
		}
		has := !net.stopped[elected.Node] &&
			(leader == nil || leader.Count(func(id engine.NodeID) bool { return net.connects(leader.ID, id) }).Majority)
		crashed := lost.Node == elected.Node && engine.Is("crash", "lose")(lost)
		if !has && !lost.Happened() {
			lost = m
		} else if has && !crashed && !statuses.From(lost).Before(m).First(isCandidacy).Happened() {
			lost = engine.Moment{}
		}
	}
	if !lost.Happened() {
		return lost
	}
	return s.Past.Actions().First(func(m engine.Moment) bool {
		return m.At == lost.At && m.Name == lost.Name && (m.Name == "cut" || m.Event == lost.Event)
	})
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
		if m := s.Member(op.Client); s.blocked.ID == 0 && op.Out == nil && !op.Unsure && m.ID != 0 && !m.Down && !m.Paused {
			if op.Call < s.net.crashed[op.Client] { // its process is gone
				continue
			}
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

// stuckAt returns the leader without a majority whose log has the blocked write, uncommitted, and the write's index.
func (s *situation) stuckAt() (*server, int) {
	text := s.Write(s.blocked.In)
	for _, l := range s.leaders {
		if l == s.active || text == "" {
			continue
		}
		if i := l.find(text); i > l.Commit {
			return l, i
		}
	}
	return nil, 0
}

// inherited returns the last write that the old leader was given and had not acknowledged when the new one was elected. It applies only
// where servers take proposals themselves.
func (s *situation) inherited() (op engine.Op, text string) {
	for op := range s.Recent(searchDepth) {
		text := s.Write(op.In)
		if text != "" && op.Client == s.failover.old.Node && op.Call > s.failover.old.Event && op.Call < s.failover.won.Event {
			if op.Out != nil && op.Return < s.failover.won.Event {
				break
			}
			return op, text
		}
	}
	return engine.Op{}, ""
}

// commitSince returns the active leader's first commit since a moment that matches. A nil match accepts any.
func (s *situation) commitSince(m engine.Moment, match func(engine.Moment) bool) engine.Moment {
	return s.Past.Remembered(topicCommit).From(m).First(func(m engine.Moment) bool {
		return m.Node == s.active.ID && (match == nil || match(m))
	})
}
