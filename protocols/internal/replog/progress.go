package replog

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
)

// explainProgress tells the latest story of a cluster whose leader has a majority.
func (s *situation) explainProgress() {
	leader, f := s.active, s.failover
	recent := f.won.Event > s.fault.Event
	op, text := s.inherited()
	switch d := lastDiscard(s.Past); {
	case d != nil && d.first.Event > s.fault.Event && d.first.Event > s.elected.Event:
		s.explainDiscard(d)
	case recent && text != "":
		s.explainInherited(op, text)
	case recent:
		s.explainFailover()
	case s.fault.Event > s.elected.Event && s.heldBack():
		s.explainHeldBack()
	case s.fault.Event > s.elected.Event:
		s.explainSurvival()
	default:
		s.explainHealth()
	}
	if last := leader.entry(leader.Last); !s.Reproposes && leader.Last > leader.Commit && int64(last.Epoch) < leader.Epoch && s.Verdict == engine.Good {
		s.Verdict, s.Label = engine.Degraded, "Uncommitted"
		s.Explain("% can't commit its entries from % % until it appends one in % %.", leader.ID, s.Epoch, last.Epoch, s.Epoch, leader.Epoch)
	}
}

func (s *situation) explainHealth() {
	leader := s.active
	commit := s.Past.Remembered(topicCommit).From(s.elected).Last(func(m engine.Moment) bool { return m.Text != NoOp })
	s.Conclude(engine.Good, "Healthy", "% leads % % with a majority", leader.ID, s.Epoch, leader.Epoch)
	s.becauseElected()
	if !commit.Happened() {
		return
	}
	when := "as soon as"
	if len(s.Past.Remembered(topicDeferral)) > 0 {
		when = "after"
	}
	s.Conclude(engine.Good, "Healthy", "% was % % a majority had it", commit.Text, s.Committed, when)
	tally := leader.count(s.holders(leader, int(commit.N)))
	s.Explain("% leads % %, and needs % servers for each entry, including itself.", leader.ID, s.Epoch, leader.Epoch, tally.Need)
	for op := range s.Recent(searchDepth) {
		if op.Call <= commit.Event && s.Write(op.In) == commit.Text {
			s.Because(s.Past.Called(op.ID), "", "% proposes %", op.Client, commit.Text)
			break
		}
	}
	s.becauseOfCommit(commit)
}

// heldBack reports whether messages are being held, and the leader has entries to commit but has committed none since.
func (s *situation) heldBack() bool {
	hold := s.Past.Actions().Last(engine.Is("hold", "release"))
	return hold.Name == "hold" && s.active.Last > s.active.Commit && !s.commitSince(hold, nil).Happened()
}

// explainHeldBack explains a leader that waits for responses, which a held message may be keeping from it.
func (s *situation) explainHeldBack() {
	leader := s.active
	index := leader.Last
	for index > leader.Commit+1 && leader.entry(index).Text == NoOp {
		index--
	}
	e := leader.entry(index)
	s.Conclude(engine.Degraded, "Uncommitted", "% leads % %, but % is not % yet", leader.ID, s.Epoch, leader.Epoch, e.Text, s.Committed)
	if int64(e.Epoch) < leader.Epoch && !s.Reproposes {
		s.Explain("It is from term %, and a leader counts replicas only for entries from its own term.", e.Epoch)
	}
	s.becauseElected()
	s.BecauseOf(s.Past.Actions().Last(engine.Is("hold")))
	s.Because(s.Past.Present(), logOf(leader.ID), "% is on % servers", e.Text, leader.count(s.holders(leader, index)).Text)
}

// explainSurvival explains a fault that the leader has outlasted.
func (s *situation) explainSurvival() {
	leader, group := s.active, s.supporters(s.active)
	tally := leader.count(group)
	s.Conclude(engine.Good, "Available", "% still leads % %, with % servers", leader.ID, s.Epoch, leader.Epoch, tally.Text)
	s.Explain("A majority takes %, so %s are still %.", tally.Need, s.item(), s.Committed)
	if wait := s.longestWrite(s.fault); wait >= patience/2 {
		s.Explain("One had to wait for %.", wait)
	}
	s.BecauseOf(s.fault)
	s.Because(s.repair, engine.At(cmp.Or(s.repair.Node, leader.ID)), "")
	ahead := slices.MaxFunc(s.servers, func(a, b *server) int { return int(a.Epoch - b.Epoch) })
	candidacy := s.Past.Statuses().From(s.fault).First(isCandidacy)
	switch {
	case ahead.Epoch > leader.Epoch && !ahead.Down && leader.count([]engine.NodeID{ahead.ID}) != leader.count(nil): // a voter
		s.Conclude(engine.Good, "Available", "% still leads, but % has reached % % and can depose it", leader.ID, ahead.ID, s.Epoch, ahead.Epoch)
		s.Explain("% will step down when it sees the higher %.", leader.ID, s.Epoch)
		candidacy = s.Past.Statuses().First(func(m engine.Moment) bool { return m.N > leader.Epoch && isCandidacy(m) })
		s.Why = nil
		s.BecauseOf(cmp.Or(cause.Apart(s.Past.Actions().Before(candidacy), leader.ID, candidacy.Node), s.fault))
		s.Because(s.repair, engine.At(cmp.Or(s.repair.Node, leader.ID)), "")
		s.Because(candidacy, "", "% starts an election, and each attempt raises its %", candidacy.Node, s.Epoch)
	case candidacy.Name == "pre-candidate":
		s.Because(candidacy, "", "% starts a pre-vote, which leaves its % unchanged", candidacy.Node, s.Epoch)
	case !s.repair.Happened():
		s.Because(s.fault, engine.At(leader.ID), "% still reaches % servers, which is a majority", leader.ID, tally.Text)
	}
	since := s.fault
	if s.repair.Happened() {
		since = s.repair
	}
	if s.becauseCommitted(since) {
		return
	}
	if commit := s.commitSince(since, nil); commit.Happened() {
		s.becauseOfCommit(commit)
	} else {
		s.Because(s.Past.Present(), engine.At(leader.ID), "% is still the leader", leader.ID)
	}
}

// longestWrite returns the latency of the slowest recent write that began after a moment and was acknowledged.
func (s *situation) longestWrite(since engine.Moment) (longest engine.Duration) {
	for op := range s.Recent(searchDepth) {
		if op.Call > since.Event && op.Acknowledged() && s.Write(op.In) != "" {
			longest = max(longest, cause.Between(s.Past.Called(op.ID), s.Past.Returned(op.ID)))
		}
	}
	return longest
}

// concludeTakeover says who took over, in which epoch and after how long.
func (s *situation) concludeTakeover() {
	f, took := s.failover, "took over"
	if f.won.Node == f.old.Node {
		took = "was elected again"
	}
	s.Conclude(engine.Good, "Failed over", "% % in % %, after %", f.won.Node, took, s.Epoch, f.won.N, f.won.At-f.cause.At)
}

func (s *situation) explainFailover() {
	f := s.failover
	s.concludeTakeover()
	rival := s.deposer()
	if old := s.stale(); old != nil {
		s.Label = "Two leaders"
		s.Explain("% still acts as leader of % %, but only % has a majority.", old.ID, s.Epoch, old.Epoch, f.won.Node)
	}
	// Only crashes and cuts are known to the network, so after any other fault the old leader may not have had a majority.
	unknown := s.Past.Actions().From(f.old).Before(f.cause).First(engine.Is("hold", "drop", "delay", "link", "slow"))
	if !f.byFault() && !unknown.Happened() && f.cause.Node == f.old.Node && rival.Happened() && f.cause.N > f.old.N && f.cause.N < f.won.N {
		s.Explain("%.", s.Title)
		s.Conclude(engine.Good, "Disrupted", "%'s higher % deposed %, although % had a majority", rival.Node, s.Epoch, f.old.Node, f.old.Node)
		s.BecauseOf(s.Past.Actions().From(f.old).Before(rival).Last(engine.IsFault))
		s.Because(rival, "", "% starts an election in % % that it doesn't win", rival.Node, s.Epoch, rival.N)
		s.Because(f.cause, "", "% sees % % and steps down", f.old.Node, s.Epoch, f.cause.N)
		s.becauseElected()
		return
	}
	if s.Reproposes {
		s.Explain("The promises reported every value that could have been chosen, so none was lost.")
	} else {
		s.Explain("Its log has every committed entry, so no acknowledged write was lost.")
	}
	s.becauseOfCause()
	candidacy := s.Past.Statuses().From(f.old).Before(f.won).Last(func(m engine.Moment) bool { return m.Node == f.won.Node && isCandidacy(m) })
	if f.byFault() && f.won.Node != f.old.Node && !s.campaignedOnCommand(f.cause) {
		s.Because(candidacy, "", "The heartbeats have stopped, so % times out and campaigns in % %", candidacy.Node, s.Epoch, f.won.N)
	} else {
		s.Because(candidacy, "", "% campaigns in % %", candidacy.Node, s.Epoch, f.won.N)
	}
	s.becauseElected()
	s.becauseCommitted(f.won)
}

// explainInherited says what became of a proposal that was open when its leader was replaced.
func (s *situation) explainInherited(op engine.Op, text string) {
	leader, f := s.active, s.failover
	s.concludeTakeover()
	s.Explain("%.", s.Title)
	index := leader.find(text)
	s.Because(s.Past.Called(op.ID), logOf(op.Client), "% proposes %, which is not % yet", op.Client, text, s.Committed)
	s.becauseOfCause()
	if index == 0 {
		s.Detail = ""
		s.Explain("The failover to % % took %.", s.Epoch, f.won.N, f.won.At-f.cause.At)
		s.Conclude(engine.Good, "Failed over", "% took over without %, which was never acknowledged", leader.ID, text)
		if keepers := s.where(func(x *server) bool { return x.find(text) > 0 }); len(keepers) > 0 {
			s.Explain("% % %, which may yet be % or overwritten.", list(keepers), verb(keepers, "still has", "still have"), text, s.Committed)
		}
		s.Because(f.won, logOf(leader.ID), "% wins % %, and its log does not have %", leader.ID, s.Epoch, f.won.N, text)
		return
	}
	e := leader.entry(index)
	switch {
	case s.Reproposes && int64(e.Epoch) == leader.Epoch:
		s.Because(f.won, "", "A promise reports % in slot %, so % proposes it again in ballot %", text, index, leader.ID, f.won.N)
	case int64(e.Epoch) < leader.Epoch:
		s.Because(f.won, "", "% wins % %, with % in its log", leader.ID, s.Epoch, f.won.N, text)
	default:
		s.becauseElected()
	}
	commit := s.commitSince(f.won, func(m engine.Moment) bool { return int(m.N) >= index })
	switch {
	case !e.Committed && int64(leader.entry(leader.Last).Epoch) < leader.Epoch && !s.Reproposes:
		s.Conclude(engine.Degraded, "Uncommitted", "% survived, but % can't commit it yet", text, leader.ID)
		s.Explain("A leader counts replicas only for entries from its own term, so % waits for the next write.", text)
		s.Because(s.Past.Present(), logOf(leader.ID), "% is on % servers, but it is from term %", text, leader.count(s.holders(leader, index)).Text, e.Epoch)
	case !e.Committed:
		s.Conclude(engine.Good, "Failed over", "% survived, and % is replicating it", text, leader.ID)
	case s.Reproposes:
		s.Conclude(engine.Good, "Recovered", "% finished %'s proposal: % is chosen in slot %", leader.ID, op.Client, text, index)
		s.Because(commit, logOf(leader.ID), "A majority accepts %, so it is chosen", text)
	default:
		s.Conclude(engine.Good, "Recovered", "% survived: % had it, and committed it in term %", text, leader.ID, leader.Epoch)
		s.Because(commit, logOf(leader.ID), "A majority stores %'s % from term %, which commits % too", leader.ID, commit.Text, leader.Epoch, text)
	}
}

func (s *situation) explainDiscard(d *discard) {
	leader := s.active
	s.Conclude(engine.Good, "Recovered", "% discarded %, which had not been acknowledged", list(d.servers), d.Text)
	s.Explain("It conflicted with the log of %, the leader of % %, and was not %.", leader.ID, s.Epoch, leader.Epoch, s.Committed)
	if index := leader.find(d.Text); index > 0 && s.Client != nil && leader.entry(index).Committed {
		s.Explain("The write was sent again, and is now committed at index %.", index)
	}
	s.becauseOfCause()
	s.Because(s.elected, "", "% wins % % without % in its log", leader.ID, s.Epoch, leader.Epoch, d.Text)
	s.Because(s.Past.Actions().From(s.elected).Before(d.first).Last(engine.IsRepair), engine.At(d.first.Node), "")
	s.Because(d.first, logOf(d.first.Node), "% overwrites % with what % has % %", d.first.Node, d.Text, leader.ID, s.At, d.index)
}
