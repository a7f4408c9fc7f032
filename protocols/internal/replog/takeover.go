package replog

import "quorumlab/protocols/engine"

// explainTakeover explains the last change of leader.
func (s *situation) explainTakeover() {
	f, took := s.failover, "took over"
	if f.won.Node == f.old.Node {
		took = "was elected again"
	}
	s.Conclude(engine.Good, "Failed over", "% % in % %, after %", f.won.Node, took, s.Epoch, f.won.N, f.took())
	if s.disrupted() {
		s.explainDisruption()
		return
	}
	s.becauseCampaigned()
	if op := s.inherited(); op.ID != 0 {
		s.explainInherited(op)
	} else {
		s.explainCompleteness()
		s.becauseElected()
		s.becauseCommitted(f.won)
	}
	stale := s.explainStale()
	if x := s.disruptor(); x != nil && !s.inContact(x, s.active) {
		s.Explain("% is out of contact with %, and is already in % %.", x.ID, s.active.ID, s.Epoch, x.Epoch).Citing(s.contacts(s.active)...)
	}
	switch c := s.findContact(f.old.Node); {
	case s.Verdict != engine.Good:
	case len(c.returned) > 0 && s.caughtUp(c):
		s.Detail = s.Title + ". " + s.Detail
		s.Conclude(engine.Good, "Leader rejoined", "% is back as a follower of %, and has caught up", f.old.Node, f.won.Node)
		s.Why = s.Why[:min(len(s.Why), stepsMax-1)]
		s.becauseReturned(c)
	case stale && s.Label == "Failed over":
		s.Label = "Two leaders"
	}
}

// disrupted reports whether a server that timed out has deposed a leader that was in contact with a majority.
func (s *situation) disrupted() bool {
	f := s.failover
	commanded := s.campaignedOnCommand(f.old) && f.rival.N == f.won.N
	return !f.byAction && f.rival.Happened() && f.rival.Node != f.old.Node && !commanded && s.hadMajority(f.old, f.start)
}

func (s *situation) explainDisruption() {
	f, old := s.failover, s.failover.old.Node
	s.Explain("%.", s.Title)
	although := "had a majority"
	if s.Reproposes { // heartbeats get no response, so the history shows only one direction
		although = "was heard by a majority"
	}
	s.Conclude(engine.Good, "Disrupted", "%'s higher % deposed %, although % %", f.rival.Node, s.Epoch, old, old, although)
	if f.down.N != f.rival.N {
		s.Conclude(engine.Good, "Disrupted", "%'s election cost % its leadership, although % %", f.rival.Node, old, old, although)
	}
	first := s.Past.Statuses().First(func(m engine.Moment) bool { return m.Node == f.rival.Node && m.N > f.old.N && raisesEpoch(m) })
	// Its attempts may have begun before the old leader was elected.
	calm := s.Past.Statuses().Before(first).Last(func(m engine.Moment) bool { return m.Node == first.Node && !isCandidacy(m) })
	first = s.Past.Statuses().From(calm).First(func(m engine.Moment) bool { return m.Node == first.Node && raisesEpoch(m) })
	if first.Event < f.rival.Event {
		s.Because(first, "", "% starts an election, and repeated attempts raise its % to %", first.Node, s.Epoch, f.rival.N)
	} else {
		s.Because(f.rival, "", "% starts an election, which raises its % to %", f.rival.Node, s.Epoch, f.rival.N)
	}
	if f.deposed.Node != old && f.deposed.Node != f.rival.Node && f.down.N != f.rival.N {
		s.Because(f.deposed, "", "% adopts % %, which leaves % too few followers", f.deposed.Node, s.Epoch, f.deposed.N, old)
	}
	if f.down.N > f.old.N {
		s.becauseSteppedDown()
	}
	s.becauseElected()
	s.explainStale()
	s.offerPreVote()
}

// becauseCampaigned adds the start of the last failover, and the candidacy that ended it.
func (s *situation) becauseCampaigned() {
	f := s.failover
	statuses := s.Past.Statuses().Before(f.won)
	m := statuses.From(f.old).Last(func(m engine.Moment) bool { return m.Node == f.won.Node && raisesEpoch(m) })
	if m.Event != f.start.Event {
		s.becauseBegan()
	}
	following := statuses.Before(m).Last(func(o engine.Moment) bool {
		return o.Node == m.Node && (o.Name != "pre-candidate" || o.Event < f.start.Event)
	})
	silence, deposer := s.silence(m.Node, f.old.Node, m), s.candidacyBehind(f.down, f.old)
	timedOut := following.N == f.old.N && !isCandidacy(following) && m.Node != f.old.Node && !s.campaignedOnCommand(f.start)
	switch {
	case f.byAction && timedOut && silence.Since.N < f.start.Event:
		s.Because(m, "", "%'s heartbeats have stopped, so % times out and campaigns in % %", f.old.Node, m.Node, s.Epoch, m.N).Citing(silence)
	case deposer.Happened() && deposer.N < m.N && f.down.Event < m.Event && f.down.Name != "candidate":
		s.Because(m, "", "%'s campaign in % % deposed %, but did not win. Now % campaigns in % %", deposer.Node, s.Epoch, deposer.N,
			f.old.Node, m.Node, s.Epoch, m.N)
	case statuses.From(f.start).Before(m).First(func(o engine.Moment) bool { return raisesEpoch(o) && o.N < m.N }).Happened():
		s.Because(m, "", "No candidate has replaced % yet. Now % campaigns in % %", f.old.Node, m.Node, s.Epoch, m.N)
	default:
		s.Because(m, "", "% campaigns in % %", m.Node, s.Epoch, m.N)
	}
}

// explainCompleteness says that the new leader has what was committed before, if the last such entry bears that out.
func (s *situation) explainCompleteness() {
	commit := s.committedBefore(s.failover.won)
	if index := int(commit.N); !commit.Happened() || index > s.active.Snapshot && s.active.entry(index).Text != commit.Text {
		return
	}
	if s.Reproposes {
		s.Explain("After phase 1 it has every value that was chosen before, so none was lost.").Citing(claimCommit(commit))
	} else {
		s.Explain("Its log has every entry that was committed before, so none was lost.").Citing(claimCommit(commit))
	}
}

// inherited returns the last write that the old leader proposed itself, if it had not acknowledged that when the new one was elected.
func (s *situation) inherited() engine.Op {
	f := s.failover
	proposed := s.Past.Remembered(topicRequest).From(f.old).Before(f.won).Last(func(m engine.Moment) bool {
		return m.Node == f.old.Node && (!f.down.Happened() || m.Event < f.down.Event)
	})
	if !proposed.Happened() {
		return engine.Op{}
	}
	if op := s.History.Op(engine.OpID(proposed.N)); op.Return > f.won.Event {
		return op
	}
	return engine.Op{}
}

// explainInherited says what became of a proposal that was open when its leader was replaced.
func (s *situation) explainInherited(op engine.Op) {
	leader, f, text := s.active, s.failover, s.Write(op.In)
	open := claimAcknowledged(op.ID, f.won).Not()
	if returned := s.Past.Returned(op.ID); op.Acknowledged() {
		s.Explain("% acknowledged % at %, after %'s election.", op.Client, text, returned.At, leader.ID).
			Citing(open, claimAcknowledged(op.ID, returned))
	} else {
		s.Explain("% had proposed %, but has not acknowledged it.", op.Client, text).Citing(claimAcknowledged(op.ID, s.Past.Present()).Not())
	}
	s.Explain("The failover to % % took %.", s.Epoch, f.won.N, f.took())
	index := s.indexOf(leader, op.ID)
	if index == 0 {
		s.explainLeftBehind(op)
		return
	}
	e, commit := leader.entry(index), s.commitSince(f.won, s.covers(index))
	if s.Reproposes && commit.Happened() {
		s.Because(f.won, "", "A promise reports % in slot %, so % proposes it again in ballot %", text, index, leader.ID, f.won.N)
	} else {
		s.Because(f.won, "", "% wins % %, with % in its log", leader.ID, s.Epoch, f.won.N, text)
	}
	committed, learned := s.claimCommitted(op.ID, index), claimLearned(op.ID, commit)
	switch {
	case commit.Happened() && s.Reproposes:
		whose := op.Client.String() + "'s"
		if op.Client == leader.ID {
			whose = "its earlier"
		}
		s.Conclude(engine.Good, "Recovered", "% finished % proposal: % is chosen in slot %", leader.ID, whose, text, index).Citing(committed)
		s.Because(commit, logOf(leader.ID), "A majority has accepted %, so % learns that it is chosen", text, leader.ID).Citing(learned)
	case commit.Happened() && commit.Text != text:
		s.Conclude(engine.Good, "Recovered", "% survived: % had it, and committed it in term %", text, leader.ID, leader.Epoch).Citing(learned)
		s.Because(commit, logOf(leader.ID), "A majority stores %'s % from term %, which commits % too", leader.ID, commit.Text, leader.Epoch, text).
			Citing(learned, claimCommit(commit))
	case s.isCommitted(leader, index):
		s.Conclude(engine.Good, "Recovered", "% survived: it is %, and % has it", text, s.Committed, leader.ID).Citing(committed)
		if committed.Node = leader.ID; !e.Committed {
			s.becauseNow(logOf(leader.ID), "% does not know yet that % is %", leader.ID, text, s.Committed).Citing(committed.Not())
		}
	case int64(leader.entry(leader.Last).Epoch) < leader.Epoch && !s.Reproposes:
		s.Conclude(engine.Degraded, "Uncommitted", "% survived, but % can't commit it yet", text, leader.ID).Citing(committed.Not())
		s.Explain("A leader counts replicas only for entries from its own term, so % waits for the next write.", text)
		s.becauseNow(logOf(leader.ID), "% is on % servers, but it is from term %", text,
			leader.count(s.holders(leader, index)).Text, e.Epoch)
	default:
		s.Conclude(engine.Good, "Recovered", "% survived, and % is replicating it", text, leader.ID)
	}
}

// explainLeftBehind explains an open proposal that the new leader does not have.
func (s *situation) explainLeftBehind(op engine.Op) {
	leader, text := s.active, s.Write(op.In)
	s.Conclude(engine.Good, "Left behind", "% took over without %, which was never acknowledged", leader.ID, text).
		Citing(claimAcknowledged(op.ID, s.Past.Present()).Not())
	s.Because(s.failover.won, logOf(leader.ID), "% wins % %, and its log does not have %", leader.ID, s.Epoch, leader.Epoch, text)
	s.becauseProgress(s.failover.won)
	keepers := s.keepers(op.ID)
	if len(keepers) == 0 {
		return
	}
	fate := "may yet be " + s.Committed + " or overwritten"
	superseded := !s.Reproposes && int64(leader.entry(leader.Commit).Epoch) == leader.Epoch
	if superseded || s.indexOf(s.server(keepers[0]), op.ID) <= leader.Commit {
		fate = "can only be overwritten"
	}
	s.Explain("% % %, which %.", list(keepers), verb(keepers, "still has", "still have"), text, fate).Citing(s.claimCommitted(op.ID, 0).Not())
}
