package replog

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
)

// explainOutage says why no leader can commit.
func (s *situation) explainOutage() {
	best, tally := s.bestConnected()
	switch l := s.stale(); {
	case best == nil:
		s.Conclude(engine.Degraded, "Unavailable", "No server is running")
		if slices.ContainsFunc(s.servers, func(x *server) bool { return s.runs(x.ID) }) {
			s.Conclude(engine.Degraded, "Unavailable", "No server that belongs to the cluster is running")
		} else if slices.ContainsFunc(s.servers, func(x *server) bool { return !x.Down && !x.Paused }) {
			s.Conclude(engine.Degraded, "Unavailable", "No server is running, except by hand")
		}
		s.Explain("The cluster can't % until a majority is back.", s.Commit)
		s.becauseWaiting()
		s.becauseOutage()
		s.becauseNow(logOf(s.servers[0].ID), "No member can respond")
	case !tally.Majority:
		s.explainMinority(best, tally)
	case l != nil && s.preventsElection(l):
		s.explainDeafLeader(l)
	case l != nil && s.heartbeat == 0 && l.Epoch == s.elected.N && s.undisputed() && s.awaited(l) > 0: // no timer will replace it
		s.explainStalled(l)
		s.Explain("% reaches only % servers.", l.ID, l.count(s.reachable(l)).Text).Citing(s.contacts(l)...)
	default:
		s.explainElection(best, tally)
	}
}

// bestConnected returns a running voter that reaches a majority, or else the one that reaches the most servers, and their count. It
// returns nil if no voter runs.
func (s *situation) bestConnected() (best *server, tally Tally) {
	most := 0
	for _, x := range s.servers {
		ids := s.reachable(x)
		count := x.count(ids)
		if x.countsVote(x.ID) && !tally.Majority && (count.Majority || len(ids) > most) {
			best, tally, most = x, count, len(ids)
		}
	}
	return best, tally
}

// becauseOutage adds the loss of the last leader if there is room.
func (s *situation) becauseOutage() {
	if s.failover.start.Happened() && len(s.Why) < stepsMax-1 {
		s.becauseBegan()
	}
}

func (s *situation) explainMinority(best *server, tally Tally) {
	s.Conclude(engine.Degraded, "No majority", "No server can take over: at most % can communicate", tally.Text).Citing(s.contacts(best)...)
	s.Explain("A majority takes %, so the cluster can't %.", tally.Need, s.Commit)
	switch l := s.stale(); {
	case l == nil:
	case l.Epoch < s.elected.N: // its successor's fate is what stopped the cluster
		s.explainUnaware(l)
	default:
		best, tally = l, l.count(s.reachable(l))
		s.Conclude(engine.Degraded, "No majority", "% still acts as leader, but reaches only % servers", l.ID, tally.Text).
			Citing(s.contacts(l)...)
	}
	s.becauseReconfigured(best)
	s.becauseHalted()
	s.becauseWaiting()
	s.becauseOutage()
	since := after(latest(s.elected, s.failover.start))
	if m := s.Past.Statuses().From(since).First(isCandidacy); len(s.Why) < stepsMax-1 && s.server(m.Node) != nil {
		s.Because(m, "", "% campaigns, but needs % %", m.Node, s.server(m.Node).count(nil).Need, s.Votes)
	}
	s.becauseNow(engine.At(best.ID), "% reaches % servers, counting itself, and needs %", best.ID, tally.Text, tally.Need).
		Citing(s.contacts(best)...)
}

// explainUnaware says that a replaced leader does not know it.
func (s *situation) explainUnaware(l *server) {
	if claim := s.silence(l.ID, s.elected.Node, s.Past.Present()); claim.Since.Event < s.elected.Event {
		s.Explain("% has not heard that % replaced it, so it still acts as leader.", l.ID, s.elected.Node).Citing(claim)
	} else {
		s.Explain("% still acts as leader of % %.", l.ID, s.Epoch, l.Epoch)
	}
}

// becauseReconfigured adds the last membership change that a server has applied.
func (s *situation) becauseReconfigured(x *server) {
	changes := s.Past.Remembered(topicVoters)
	index := changes.Last(at(x.ID)).N
	m := changes.First(func(m engine.Moment) bool { return m.N == index })
	voters, change := cutNumber(m.Text)
	s.Because(m, logOf(m.Node), "% applies “%”, so a majority is now % of %", m.Node, change, voters/2+1, voters)
}

// preventsElection reports whether a leader's heartbeats reach every server that could win an election.
func (s *situation) preventsElection(leader *server) bool {
	return s.heartbeat > 0 && !slices.ContainsFunc(s.servers, func(x *server) bool {
		follows := s.Links.Passes(leader.ID, x.ID) && !s.silent(leader, x) && x.Epoch <= leader.Epoch
		return !follows && x.countsVote(x.ID) && s.reachesMajority(x)
	})
}

// explainDeafLeader explains a leader that can't commit, but that the servers which could replace it still hear from.
func (s *situation) explainDeafLeader(leader *server) {
	tally := leader.count(s.supporters(leader))
	s.Conclude(engine.Degraded, "Deaf leader", "% gets too few responses to %, but its heartbeats prevent an election", leader.ID, s.Commit)
	s.Explain("Only % servers, counting itself, confirm its entries, and it needs %.", tally.Text, tally.Need).
		Citing(s.contacts(leader)...)
	if s.explainStranded(leader) {
		s.Conclude(engine.Degraded, "Stuck leader", "% can't %, but its heartbeats prevent an election", leader.ID, s.Commit)
	} else if s.CheckQuorum != "" {
		s.Fixes = []string{s.CheckQuorum}
	}
	s.becauseWaiting()
	if len(s.Why) == 0 {
		s.becauseElected()
	}
	s.becauseNow(engine.At(leader.ID), "Every server that could win an election still gets %'s heartbeats, and doesn't time out",
		leader.ID)
}

// explainStranded names the running servers that a leader can't bring up to date, and reports whether there are any.
func (s *situation) explainStranded(leader *server) bool {
	ids := s.where(func(x *server) bool { return s.runs(x.ID) && leader.strands(x) })
	if len(ids) > 0 {
		s.Explain("% lost entries after acknowledging them, and % still counts them as replicated.", list(ids), leader.ID)
	}
	return len(ids) > 0
}

// explainElection explains a majority that has no leader.
func (s *situation) explainElection(best *server, tally Tally) {
	f := s.failover
	candidacies := s.Past.Statuses().From(s.elected).From(f.start)
	first := candidacies.First(isCandidacy)
	var last engine.Moment // with the highest epoch: a candidate that is out of contact may lag behind
	for _, m := range candidacies {
		if raisesEpoch(m) && m.N >= max(last.N, first.N) {
			last = m
		}
	}
	s.Conclude(engine.Degraded, "No leader", "A majority is running, but has not elected a leader yet")
	if l := s.stale(); l != nil {
		s.Conclude(engine.Degraded, "No working leader", "% still acts as leader, but only % servers can follow it", l.ID,
			l.count(s.supporters(l)).Text)
	}
	if able := s.where(s.reachesMajority); len(able) == 1 {
		s.Explain("Only % reaches a majority.", able[0]).Citing(s.contacts(best)...)
	}
	if from := candidacies.First(raisesEpoch); last.N > from.N+1 {
		s.Explain("The candidates have gone from % % to % without a winner.", s.Epoch, from.N, last.N)
	}
	s.Explain("The cluster can't % until a candidate has % %.", s.Commit, tally.Need, s.Votes)
	if f.start.Happened() {
		s.becauseBegan()
	} else {
		s.becauseElected()
	}
	if !f.byAction && f.rival.Happened() {
		s.offerPreVote()
	}
	if first.Event == f.start.Event && f.down.N == first.N {
		s.becauseSteppedDown()
	} else if first.Event != f.start.Event {
		s.becauseCandidacy(first)
	}
	if last.Event != first.Event {
		s.Because(last, "", "No candidate has won, so % tries % %", last.Node, s.Epoch, last.N)
	}
	s.becauseNow(engine.At(best.ID), "No new leader has been elected yet")
}

// flaps returns the elections since the last action if each leader is soon deposed, or else nil. That takes three elections, or two
// if the cause remains: both winners reach a majority but not each other, or the deposer can send to the leader but not hear it.
func (s *situation) flaps() engine.Moments {
	since, least := s.Past.Actions().Last(nil), 3
	a, b := s.server(s.elections.Before(s.elected).Last(nil).Node), s.server(s.elected.Node)
	if b == nil || s.Since(s.elected) >= patience || !s.reachesMajority(b) {
		return nil
	}
	deposer := s.failover.rival.Node
	if a != nil && !s.inContact(a, b) && s.reachesMajority(a) || s.Links.Passes(deposer, b.ID) && !s.Links.Passes(b.ID, deposer) {
		least = 2
	}
	won := s.elections.From(since)
	if len(won) < least || s.campaignedOnCommand(since) {
		return nil
	}
	return won
}

func (s *situation) explainFlapping() {
	elections := s.flaps()
	before := elections[len(elections)-2]
	s.Conclude(engine.Degraded, "Unstable", "No leader lasts: there have been % elections in %", len(elections), s.Since(elections[0]))
	s.Explain("Each election is safe, but it can hold up a new %.", s.item())
	s.Because(before, "", "% wins % %", before.Node, s.Epoch, before.N)
	candidacy := s.Past.Statuses().From(before).Before(s.elected).Last(func(m engine.Moment) bool {
		return m.Node == s.elected.Node && raisesEpoch(m)
	})
	if down := s.Past.Statuses().From(after(before)).First(at(before.Node)); before.Node == candidacy.Node && down.Event < candidacy.Event {
		s.Because(down, "", "% steps down", down.Node)
	}
	s.Because(candidacy, "", "% times out, and starts another election", candidacy.Node)
	s.becauseElected()
	s.offerPreVote()
}

// offerPreVote proposes the settings that keep a server from deposing a leader that has a majority.
func (s *situation) offerPreVote() {
	if s.PreVote != "" {
		s.Fixes = []string{s.PreVote, s.PreVote + " " + s.CheckQuorum}
	}
}

// request names the blocked operation.
func (s *situation) request() string { return cmp.Or(s.Write(s.blocked.In), "a request") }

// becauseWaiting adds the call of the blocked operation, if there is one. An outage does not explain a wait that began under an earlier
// leader.
func (s *situation) becauseWaiting() {
	if s.blocked.ID != 0 && (s.active != nil || s.blocked.Call > s.elected.Event) {
		s.becauseCalled(s.blocked, "% issues %, which is not acknowledged", s.blocked.Client, s.request()).
			Citing(claimAcknowledged(s.blocked.ID, s.Past.Present()).Not())
	}
}

// explainBlocked explains an operation that waits although a leader has a majority.
func (s *situation) explainBlocked() {
	op, leader, text := s.blocked, s.active, s.request()
	stale := s.stuckAt()
	if stale != nil || s.elected.Event > op.Call {
		s.becauseElected()
	}
	if stale != nil {
		s.explainStuck(stale)
		return
	}
	now := s.Past.Present()
	if s.reaches(op) {
		s.Conclude(engine.Degraded, "Waiting", "% leads, but % has waited % for % to be acknowledged", leader.ID, op.Client,
			s.Since(s.Past.Called(op.ID)), text).Citing(claimAcknowledged(op.ID, now).Not())
	} else {
		s.Conclude(engine.Degraded, "Cut off", "% leads with a majority, but % can't reach it", leader.ID, op.Client).
			Citing(engine.Claim{Kind: engine.ClaimsUnreachable, Node: op.Client, Peer: leader.ID, At: now})
	}
	switch index, own := s.committedAt(op.ID), s.server(op.Client); {
	case index > 0:
		s.Explain("% is % % %, but % has not learned that.", text, s.Committed, s.At, index, op.Client).Citing(s.claimCommitted(op.ID, index))
	case s.indexOf(leader, op.ID) > 0:
		s.Explain("% has % % %, and waits for a majority to acknowledge it.", leader.ID, text, s.At, s.indexOf(leader, op.ID))
	case own != nil && s.indexOf(own, op.ID) > 0:
		s.Explain("% is in %'s log, but not in the leader's. It stays there until a new entry overwrites it.", text, own.ID)
	case !s.reaches(op):
		s.Explain("Its request needs the leader, so % is not served.", op.Client)
	default:
		s.Explain("A leader is not enough: the request and its response must also get through.")
	}
	s.becauseWaiting()
	s.becauseNow(engine.At(op.Client), "% is still waiting for a response to %", op.Client, text)
}

// explainStuck explains a write that waits at a replaced leader.
func (s *situation) explainStuck(stale *server) {
	op, leader, text, tally := s.blocked, s.active, s.request(), stale.count(s.reachable(stale))
	s.explainUnaware(stale)
	if !tally.Majority {
		s.Explain("But it reaches only % servers, counting itself, and needs %, so it can't acknowledge %.", tally.Text, tally.Need, text).
			Citing(s.contacts(stale)...)
	}
	if index := s.committedAt(op.ID); index > 0 {
		s.Conclude(engine.Degraded, "Unacknowledged", "% is %, but % has not learned that", text, s.Committed, stale.ID).
			Citing(s.claimCommitted(op.ID, index))
		commit := s.commitSince(s.elected, s.covers(index))
		s.Because(commit, logOf(leader.ID), "% has % too, and learns that it is %", leader.ID, text, s.Committed).
			Citing(claimLearned(op.ID, commit))
	} else {
		s.Conclude(engine.Degraded, "Two leaders", "Only % can %; % is stuck at %", leader.ID, s.Commit, text, stale.ID).
			Citing(s.claimCommitted(op.ID, 0).Not())
		s.becauseCalled(op, "% issues %, which ends up in %'s log", op.Client, text, stale.ID)
		s.becauseCommitted(s.elected)
	}
	s.becauseNow(logOf(stale.ID), "% still waits for a majority to acknowledge %", stale.ID, text)
	if s.CheckQuorum != "" && s.reaches(s.blocked) {
		s.Fixes = []string{s.CheckQuorum}
	}
}
