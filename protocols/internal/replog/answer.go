package replog

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
)

// Answer is the engine's [engine.Protocol.Answer]: who leads, how the last leader was replaced, and what became of the writes at stake.
func (e *Engine) Answer(a *engine.Answer) {
	s := e.assess(a)
	s.countAll()
	switch {
	case len(a.Past.Remembered(topicBreach)) > 0:
		s.explainBreach()
		return
	case len(a.Lost)+len(a.Duplicated)+len(a.Stale)+len(a.Violations) > 0:
		s.explainHarm()
	case s.net.unknown || len(s.servers) == 0:
	case s.active == nil:
		s.explainOutage()
	case len(s.recentElections()) >= flapping:
		s.explainFlapping()
	case s.blocked.ID != 0:
		s.explainBlocked()
	default:
		s.explainProgress()
	}
	if len(a.Why) == 2 { // the fault that set off the election is over, or hit none of the servers named
		a.BecauseOf(cause.LastFault(a.Past))
	}
	if n := len(a.FailedButApplied); n > 0 && a.Title != "" {
		a.Explain("% failed, but took effect anyway.", say.Count(n, "write", "writes"))
	}
}

func (s *situation) countAll() {
	leaders := s.Count("Leaders", "%", len(s.leaders)).When(s.active == nil, engine.Degraded)
	switch {
	case s.net.unknown || len(s.leaders) == 0:
	case s.active == nil && len(s.leaders) > 1:
		leaders.Noting("none has a majority")
	case s.active == nil && s.leaders[0].Paused:
		leaders.Noting("% is paused", s.leaders[0].ID)
	case s.active == nil:
		leaders.Noting("% has no majority", s.leaders[0].ID)
	case slices.ContainsFunc(s.leaders, func(l *server) bool { return l != s.active && s.hasMajority(l) }):
		leaders.Noting("with different majorities")
	case len(s.leaders) > 1:
		leaders.Noting("only % has a majority", s.active.ID)
	default:
		leaders.Noting("%", s.active.ID)
	}

	highest := int64(0)
	for _, x := range s.servers {
		highest = max(highest, x.Epoch)
	}
	if epoch := s.Count("Highest "+s.Epoch, "%", highest); s.active != nil && highest > s.active.Epoch {
		epoch.Noting("at %", list(s.where(func(x *server) bool { return x.Epoch == highest })))
	}

	switch f := s.failover; {
	case !f.cause.Happened() || !f.won.Happened() && s.undisputed():
		s.Count("Failover time", "–")
	case f.won.Happened():
		s.Count("Failover time", "%", f.won.At-f.cause.At)
	default:
		s.CountSince("Failover time", f.cause).Noting("so far").When(true, engine.Degraded)
	}

	noun := "Writes "
	if s.Reproposes {
		noun = "Values "
	}
	writes := s.Count(noun+s.Committed, "%", s.committed).Noting("of %", s.writes).When(s.blocked.ID != 0, engine.Degraded)
	if at, _ := s.stuckAt(); at != nil {
		writes.Noting("of %; % is stuck at %", s.writes, s.Write(s.blocked.In), at.ID)
	}
	s.CountLost(noun + "lost")
}

// explainHarm has words for a committed entry that a later leader lacks or could lack, and for two leaders of one epoch.
func (s *situation) explainHarm() {
	if len(s.leaders) == 0 {
		return
	}
	newest := s.leaders[len(s.leaders)-1]
	if n := len(s.leaders); n > 1 && s.leaders[n-2].Epoch == newest.Epoch {
		s.Conclude(engine.Broken, "Split brain", "% and % both lead % %", s.leaders[n-2].ID, newest.ID, s.Epoch, newest.Epoch)
		other := s.leaders[n-2]
		if other.count(s.IDs) != newest.count(s.IDs) && s.hasMajority(other) && s.hasMajority(newest) {
			s.Explain("Each has a majority of a different configuration: % has %, and % has %.", other.ID,
				other.count(s.supporters(other)).Text, newest.ID, newest.count(s.supporters(newest)).Text)
		}
		s.BecauseOf(cmp.Or(cause.Apart(s.Past.Actions(), other.ID, newest.ID), s.fault))
		for _, l := range s.leaders[n-2:] {
			s.Because(s.electionOf(l), "", "% wins % %", l.ID, s.Epoch, l.Epoch)
		}
		return
	}
	elected := s.electionOf(newest)
	commit := s.Past.Remembered(topicCommit).Before(elected).Last(func(m engine.Moment) bool {
		return int(m.N) > newest.Snapshot && newest.entry(int(m.N)).Text != m.Text
	})
	if !commit.Happened() {
		s.explainUnsafeCommit(newest)
		return
	}
	s.Conclude(engine.Broken, "Entry lost", "% leads % % without %, which was %", newest.ID, s.Epoch, newest.Epoch, commit.Text, s.Committed)
	s.Because(commit, logOf(commit.Node), "% marks % as % % %", commit.Node, commit.Text, s.Committed, s.At, commit.N)
	s.BecauseOf(s.Past.Actions().From(commit).Before(elected).Last(engine.IsFault))
	s.Because(elected, "", "% wins % %", newest.ID, s.Epoch, newest.Epoch)
	s.Because(elected, logOf(newest.ID), "%'s log does not have % % %", newest.ID, commit.Text, s.At, commit.N)
}

// explainUnsafeCommit explains a write that counts as lost although the leader still has it, because a more up-to-date log does not.
func (s *situation) explainUnsafeCommit(leader *server) {
	commit := s.Past.Remembered(topicCommit).Last(func(m engine.Moment) bool { return m.Node == leader.ID && s.lost(&s.Snapshot, m.Text) })
	index, own := int(commit.N), leader.entry(leader.Last).Epoch
	i := slices.IndexFunc(s.servers, func(x *server) bool { return x.entry(x.Last).Epoch > own && x.find(commit.Text) == 0 })
	if !commit.Happened() || i < 0 || s.Reproposes {
		return
	}
	rival := s.servers[i]
	term := rival.entry(rival.Last).Epoch
	s.Conclude(engine.Broken, "Unsafe commit", "% acknowledged %, but % can still overwrite it", leader.ID, commit.Text, rival.ID)
	s.Explain("% servers have %, but it counts as lost: %'s log lacks it and is more up to date, so % can be elected.",
		leader.count(s.holders(leader, index)).Text, commit.Text, rival.ID, rival.ID)
	s.Because(s.electionOf(rival), logOf(rival.ID), "% wins term %, and its log does not have %", rival.ID, term, commit.Text)
	s.Because(s.electionOf(leader), "", "% wins term %", leader.ID, leader.Epoch)
	s.Because(commit, logOf(leader.ID), "% commits % by counting replicas, although it is from term %", leader.ID, commit.Text,
		leader.entry(index).Epoch)
}

// item returns what a client adds to the log.
func (w Words) item() string {
	if w.Reproposes {
		return "value"
	}
	return "write"
}

func (s *situation) electionOf(leader *server) engine.Moment {
	return s.Past.Statuses().Last(func(m engine.Moment) bool { return m.Node == leader.ID && m.Name == "leader" })
}

// explainOutage says why no leader can commit.
func (s *situation) explainOutage() {
	var best *server // the one that reaches the most servers, or else one that reaches a majority
	var group []engine.NodeID
	for _, x := range s.servers {
		if ids := s.reachable(x); len(ids) > len(group) && (best == nil || !best.count(group).Majority) || x.running() && x.count(ids).Majority {
			best, group = x, ids
		}
	}
	// Of the faults that last, the last two are named. If a majority is left, so is what ended the last leadership.
	faults, since := s.obstacles(best), s.failover.cause
	faults = faults[max(0, len(faults)-2):]
	if best != nil && best.count(group).Majority {
		s.becauseOfCause()
		faults = slices.DeleteFunc(faults[max(0, len(faults)-1):], func(m engine.Moment) bool { return len(s.Why) > 0 && m.At <= since.At })
	} else if len(faults) > 0 {
		since = faults[len(faults)-1]
	}
	for _, m := range faults {
		s.BecauseOf(m)
	}
	now, candidacies := s.Past.Present(), s.Past.Statuses().From(s.elected).From(since)
	first, last := candidacies.First(isCandidacy), candidacies.Last(isCandidacy)
	switch {
	case best == nil:
		s.Conclude(engine.Degraded, "Unavailable", "No server is running")
		s.Because(now, logOf(s.servers[0].ID), "The logs are on disk, but no server can respond")
	case !best.count(group).Majority:
		tally := best.count(group)
		s.Conclude(engine.Degraded, "No majority", "No server can take over: at most % can communicate", tally.Text)
		s.Explain("A majority takes %, so no new % is %. Nothing that was % is lost.", tally.Need, s.item(), s.Committed, s.Committed)
		if l := s.stale(); l != nil {
			s.Conclude(engine.Degraded, "No majority", "% still acts as leader, but reaches only % servers", l.ID, l.count(s.reachable(l)).Text)
		}
		if first.Happened() {
			s.Because(first, "", "% starts an election, but needs % %", first.Node, tally.Need, s.Votes)
		} else {
			s.Because(since, engine.At(best.ID), "% is left with % servers, and needs %", best.ID, tally.Text, tally.Need)
		}
		s.Because(now, logOf(best.ID), "Without a majority, no new % is %", s.item(), s.Committed)
	default:
		s.Conclude(engine.Degraded, "No leader", "A majority is running, but has not elected a leader yet")
		if l := s.stale(); l != nil && !l.count(s.reachable(l)).Majority {
			s.Explain("% still acts as leader, but reaches only % servers.", l.ID, l.count(s.reachable(l)).Text)
		}
		if last.N > first.N+1 {
			s.Explain("The candidates have gone from % % to % without a winner.", s.Epoch, first.N, last.N)
		}
		s.Explain("No new % is % until a candidate has % %.", s.item(), s.Committed, best.count(group).Need, s.Votes)
		if rival := s.deposer(); len(s.Why) < 2 && rival.Happened() {
			s.Because(rival, "", "% starts an election in % %", rival.Node, s.Epoch, rival.N)
		}
		s.Because(first, "", "% starts an election", first.Node)
		if last.Event != first.Event {
			s.Because(last, "", "No candidate has won, so % tries % %", last.Node, s.Epoch, last.N)
		}
		if last.Event == first.Event || len(s.Why) < 3 {
			s.Because(now, engine.At(best.ID), "No server has the % of a majority yet", s.Votes)
		}
	}
}

// obstacles returns the lasting faults that keep a server from the others, in order and one for each moment. For nil, they are the faults
// that have stopped the servers.
func (s *situation) obstacles(from *server) (faults engine.Moments) {
	actions := s.Past.Actions()
	for _, x := range s.servers {
		m := cause.Outage(actions, x.ID)
		if from != nil && !m.Happened() {
			m = cause.Cut(actions, from.ID, x.ID)
		}
		if m.Happened() {
			faults = append(faults, m)
		}
	}
	order.Func(faults, func(a, b engine.Moment) int { return int(a.Event - b.Event) })
	return slices.CompactFunc(faults, func(a, b engine.Moment) bool { return a.At == b.At && a.Name == b.Name })
}

// flapping is how many elections since the last fault or repair make a cluster unstable.
const flapping = 3

// explainFlapping explains a cluster in which each leader is soon deposed, as when one link between two servers is cut.
func (s *situation) explainFlapping() {
	elections := s.recentElections()
	before := elections[len(elections)-2]
	s.Conclude(engine.Degraded, "Unstable", "No leader lasts: there have been % elections in %", len(elections), s.Since(elections[0]))
	s.Explain("Each one is safe, but writes wait while it lasts.")
	s.BecauseOf(s.fault)
	s.Because(before, "", "% wins % %", before.Node, s.Epoch, before.N)
	candidacy := s.Past.Statuses().From(before).First(isCandidacy)
	s.Because(candidacy, "", "% starts another election", candidacy.Node)
	s.becauseElected()
}

// explainBlocked explains an operation that waits although a leader has a majority.
func (s *situation) explainBlocked() {
	op, leader, called := s.blocked, s.active, s.Past.Called(s.blocked.ID)
	text := s.Write(op.In)
	if at, index := s.stuckAt(); at != nil {
		tally := at.count(s.holders(at, index))
		s.Conclude(engine.Degraded, "Two leaders", "Only % can %; % is stuck at %", leader.ID, s.Commit, text, at.ID)
		s.Explain("% has not heard of % %, so it still acts as leader. But % is on % servers and needs %, so it is not acknowledged.",
			at.ID, s.Epoch, leader.Epoch, text, tally.Text, tally.Need)
		if apart := cause.Apart(s.Past.Actions(), leader.ID, at.ID); s.failover.old.Node != at.ID && apart.Happened() {
			s.BecauseOf(apart)
		} else {
			s.becauseOfCause()
		}
		s.Because(called, logOf(at.ID), "% goes to %, which can't replicate it to a majority", text, at.ID)
		s.becauseElected()
		if !s.becauseCommitted(s.elected) {
			s.Because(s.Past.Present(), engine.At(at.ID), "% still waits for a majority", at.ID)
		}
		return
	}
	if text == "" {
		text = "a request"
	}
	if s.reaches(op) {
		s.Conclude(engine.Degraded, "Waiting", "% leads, but % has had no response since %", leader.ID, op.Client, called.At)
		if own := s.server(op.Client); own != nil && own.find(text) > 0 && leader.find(text) == 0 {
			s.Explain("% is in %'s log, but not in the leader's. It stays there until a new entry overwrites it.", text, own.ID)
		}
	} else {
		s.Conclude(engine.Degraded, "Cut off", "% leads with a majority, but % can't reach it", leader.ID, op.Client)
		s.Explain("Its request needs the leader, so % is not served on this side of the partition.", op.Client)
	}
	actions := s.Past.Actions()
	s.BecauseOf(cmp.Or(cause.Apart(actions, op.Client, leader.ID), cause.Apart(actions.Before(s.elected), op.Client, leader.ID), s.fault))
	s.becauseElected()
	s.Because(called, "", "% issues %", op.Client, text)
	s.Because(s.Past.Present(), engine.At(op.Client), "% is still waiting", op.Client)
}

// becauseOfCause adds the step with which the last failover began.
func (s *situation) becauseOfCause() {
	if f := s.failover; f.byFault() {
		s.BecauseOf(f.cause)
	} else if f.cause.Node == f.old.Node && f.cause.Event != f.won.Event {
		s.Because(f.cause, "", "% steps down", f.old.Node)
	} else if f.won.Happened() {
		actions := s.Past.Actions().Before(f.cause)
		s.BecauseOf(cmp.Or(cause.Apart(actions, f.old.Node, f.cause.Node), actions.From(f.old).Last(engine.IsFault)))
	}
}

func (s *situation) becauseElected() {
	l := s.active
	s.Because(s.electionOf(l), "", "% gets the % of a majority, and leads % %", l.ID, s.Votes, s.Epoch, l.Epoch)
}

// becauseCommitted adds the first write that the active leader has committed since a moment, and reports whether there is one.
func (s *situation) becauseCommitted(since engine.Moment) bool {
	known := int64(0) // a new leader may have to commit again what an earlier one had committed
	for _, m := range s.Past.Remembered(topicCommit).Before(s.elected) {
		known = max(known, m.N)
	}
	commit := s.commitSince(since, func(m engine.Moment) bool { return m.Text != NoOp && m.N > known })
	s.becauseOfCommit(commit)
	return commit.Happened()
}

func (s *situation) becauseOfCommit(commit engine.Moment) {
	s.Because(commit, logOf(commit.Node), "A majority has % % %, so it is %", commit.Text, s.At, commit.N, s.Committed)
}
