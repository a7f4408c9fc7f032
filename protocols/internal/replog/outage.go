package replog

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
)

// explainOutage says why no leader can commit.
func (s *situation) explainOutage() {
	best, tally := s.bestConnected()
	switch l := s.stale(); {
	case best == nil:
		s.Conclude(engine.Degraded, "Unavailable", "No server is running")
		if slices.ContainsFunc(s.servers, (*server).running) {
			s.Conclude(engine.Degraded, "Unavailable", "No server that belongs to the cluster is running")
		}
		s.Explain("No new % is % until a majority is back.", s.item(), s.Committed)
		s.becauseElected()
		s.becauseNow(logOf(s.servers[0].ID), "No member can respond")
	case !tally.Majority:
		s.explainMinority(best, tally)
	case l != nil && s.preventsElection(l):
		s.explainDeafLeader(l)
	default:
		s.explainElection(best, tally)
	}
}

// bestConnected returns a running server that reaches a majority, or else the one that reaches the most servers, and their count. It
// returns nil if no running server knows a configuration.
func (s *situation) bestConnected() (best *server, tally Tally) {
	most := 0
	for _, x := range s.servers {
		ids := s.reachable(x)
		count := x.count(ids)
		if count.Text != "" && !tally.Majority && (count.Majority || len(ids) > most) {
			best, tally, most = x, count, len(ids)
		}
	}
	return best, tally
}

func (s *situation) explainMinority(best *server, tally Tally) {
	s.Conclude(engine.Degraded, "No majority", "No server can take over: at most % can communicate", tally.Text)
	s.Explain("A majority takes %, so no new % is %. Nothing that was % is lost.", tally.Need, s.item(), s.Committed, s.Committed)
	switch l := s.stale(); {
	case l == nil:
	case l.Epoch < s.elected.N: // its successor's fate is what stopped the cluster
		s.Explain("% has not heard that % replaced it.", l.ID, s.elected.Node)
		s.becauseElected()
	default:
		best, tally = l, l.count(s.reachable(l))
		s.Conclude(engine.Degraded, "No majority", "% still acts as leader, but reaches only % servers", l.ID, tally.Text)
	}
	s.becauseHalted()
	since, _ := s.lastGap()
	candidacy := s.Past.Statuses().From(s.elected).From(since).First(isCandidacy)
	s.Because(candidacy, "", "% starts an election, but needs % %", candidacy.Node, tally.Need, s.Votes)
	s.becauseWaiting()
	if len(s.Why) == 0 {
		s.becauseElected()
	}
	s.becauseNow(engine.At(best.ID), "% reaches % servers, counting itself, and needs %", best.ID, tally.Text, tally.Need)
}

// preventsElection reports whether a leader's heartbeats reach every server that could win an election.
func (s *situation) preventsElection(leader *server) bool {
	return s.Timed(s.Params) && !slices.ContainsFunc(s.servers, func(x *server) bool {
		follows := !s.net.cut[[2]engine.NodeID{leader.ID, x.ID}] && x.Epoch <= leader.Epoch
		return !follows && s.reachesMajority(x)
	})
}

// explainDeafLeader explains a leader that can't commit, but that the servers which could replace it still hear from.
func (s *situation) explainDeafLeader(leader *server) {
	tally := leader.count(s.supporters(leader))
	s.Conclude(engine.Degraded, "Deaf leader", "% can't %, but its heartbeats prevent an election", leader.ID, s.Commit)
	s.Explain("Only % servers, counting itself, can acknowledge its entries, and it needs %.", tally.Text, tally.Need)
	if s.explainStranded(leader) {
		s.Label = "Stuck leader"
	} else if s.CheckQuorum != "" {
		s.Fixes = []string{s.CheckQuorum}
	}
	s.becauseElected()
	s.becauseWaiting()
	s.becauseNow(engine.At(leader.ID), "Every server that could win an election still gets %'s heartbeats, and doesn't time out",
		leader.ID)
}

// explainStranded names the running servers that a leader can't bring up to date, and reports whether there are any.
func (s *situation) explainStranded(leader *server) bool {
	ids := s.where(func(x *server) bool { return x.running() && leader.strands(x) })
	if len(ids) > 0 {
		s.Explain("% lost entries after acknowledging them, and % doesn't send those again.", list(ids), leader.ID)
	}
	return len(ids) > 0
}

// explainElection explains a majority that has no leader.
func (s *situation) explainElection(best *server, tally Tally) {
	_, restored := s.lastGap()
	candidacies := s.Past.Statuses().From(s.elected).From(s.failover.cause).From(restored)
	first, last := candidacies.First(isCandidacy), candidacies.Last(isCandidacy)
	s.Conclude(engine.Degraded, "No leader", "A majority is running, but has not elected a leader yet")
	if l := s.stale(); l != nil && !s.reachesMajority(l) {
		s.Explain("% still acts as leader, but reaches only % servers.", l.ID, l.count(s.reachable(l)).Text)
	}
	if able := s.where(s.reachesMajority); len(able) == 1 {
		s.Explain("Only % reaches a majority.", able[0])
	}
	if last.N > first.N+1 {
		s.Explain("The candidates have gone from % % to % without a winner.", s.Epoch, first.N, last.N)
	}
	s.Explain("No new % is % until a candidate has % %.", s.item(), s.Committed, tally.Need, s.Votes)
	if rival, down := s.deposer(); rival.Happened() && down.Happened() && !s.failover.byFault() {
		s.Because(rival, "", "% starts an election in % %", rival.Node, s.Epoch, rival.N)
		s.Because(down, "", "% steps down", down.Node)
		s.offerPreVote()
	} else {
		s.Because(first, "", "% starts an election", first.Node)
	}
	if last.Event != first.Event {
		s.Because(last, "", "No candidate has won, so % tries % %", last.Node, s.Epoch, last.N)
	}
	s.becauseNow(engine.At(best.ID), "No server has the % of a majority yet", s.Votes)
}

// flaps returns the recent elections of a cluster in which each leader is soon deposed, or nil. They are those since the link between
// the last two leaders was cut, or else since the last fault or repair.
func (s *situation) flaps() (won engine.Moments) {
	actions, least := s.Past.Actions(), 3
	since := actions.Last(func(m engine.Moment) bool { return engine.IsFault(m) || engine.IsRepair(m) })
	previous := s.Past.Statuses().Before(s.elected).Last(engine.Is("leader"))
	a, b := s.server(previous.Node), s.server(s.elected.Node)
	if b == nil || !s.reachesMajority(b) || s.Since(s.elected) >= patience {
		return nil
	}
	if cut := cause.Cut(actions, previous.Node, b.ID); cut.Happened() && a != nil && s.reachesMajority(a) {
		since, least = cut, 2
	}
	for _, m := range s.Past.Statuses().From(since) {
		if m.Name == "leader" {
			won = append(won, m)
		}
	}
	if len(won) < least || s.campaignedOnCommand(since) {
		return nil
	}
	return won
}

func (s *situation) explainFlapping() {
	elections := s.flaps()
	before := elections[len(elections)-2]
	s.Conclude(engine.Degraded, "Unstable", "No leader lasts: there have been % elections in %", len(elections), s.Since(elections[0]))
	s.Explain("Each election is safe, but no % is % during one.", s.item(), s.Committed)
	s.Because(before, "", "% wins % %", before.Node, s.Epoch, before.N)
	candidacy := s.Past.Statuses().From(before).First(isCandidacy)
	s.Because(candidacy, "", "% hears no heartbeat in time, and starts another election", candidacy.Node)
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

// becauseWaiting adds the call of the blocked operation, if there is one.
func (s *situation) becauseWaiting() {
	if s.blocked.ID != 0 {
		s.becauseCalled(s.blocked, "% issues %, which is not acknowledged", s.blocked.Client, s.request())
	}
}

// explainBlocked explains an operation that waits although a leader has a majority.
func (s *situation) explainBlocked() {
	op, leader, text := s.blocked, s.active, s.request()
	s.becauseElected()
	if at := s.stuckAt(); at != nil {
		s.explainStuck(at)
		return
	}
	if s.reaches(op) {
		s.Conclude(engine.Degraded, "Waiting", "% leads, but % has had no response to % for %", leader.ID, op.Client, text,
			s.Since(s.Past.Called(op.ID)))
		if own := s.server(op.Client); own != nil && own.find(text) > 0 && leader.find(text) == 0 {
			s.Explain("% is in %'s log, but not in the leader's. It stays there until a new entry overwrites it.", text, own.ID)
		}
	} else {
		s.Conclude(engine.Degraded, "Cut off", "% leads with a majority, but % can't reach it", leader.ID, op.Client)
		s.Explain("Its request needs the leader, so % is not served.", op.Client)
	}
	s.becauseWaiting()
	s.becauseNow(engine.At(op.Client), "% is still waiting for a response to %", op.Client, text)
}

// explainStuck explains a write that waits at a replaced leader.
func (s *situation) explainStuck(at *server) {
	leader, text, tally := s.active, s.request(), at.count(s.supporters(at))
	s.Explain("% has not heard of % %, so it still acts as leader.", at.ID, s.Epoch, leader.Epoch)
	s.Explain("But it reaches only % servers, counting itself, and needs %, so it can't acknowledge %.", tally.Text, tally.Need, text)
	if s.committedElsewhere() {
		index := leader.find(text)
		s.Conclude(engine.Degraded, "Unacknowledged", "% is %, but % has not learned that", text, s.Committed, at.ID)
		commit := s.commitSince(s.elected, func(m engine.Moment) bool { return int(m.N) >= index })
		s.Because(commit, logOf(leader.ID), "% has taken % over, and learns that it is %", leader.ID, text, s.Committed)
	} else {
		s.Conclude(engine.Degraded, "Two leaders", "Only % can %; % is stuck at %", leader.ID, s.Commit, text, at.ID)
		s.becauseCalled(s.blocked, "% issues %, which ends up in %'s log", s.blocked.Client, text, at.ID)
		s.becauseCommitted(s.elected)
	}
	s.becauseNow(logOf(at.ID), "% still waits for a majority to acknowledge %", at.ID, text)
	if s.CheckQuorum != "" && s.reaches(s.blocked) {
		s.Fixes = []string{s.CheckQuorum}
	}
}
