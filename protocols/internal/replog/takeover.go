package replog

import (
	"slices"

	"quorumlab/protocols/engine"
)

// explainTakeover explains the last change of leader.
func (s *situation) explainTakeover(c contact) {
	f, took := s.failover, "took over"
	if f.won.Node == f.old.Node {
		took = "was elected again"
	}
	s.Conclude(engine.Good, "Failed over", "% % in % %, after %", f.won.Node, took, s.Epoch, f.won.N, f.won.At-f.cause.At)
	if s.disrupted() {
		s.explainDisruption()
		return
	}
	s.becauseCampaigned()
	from, to := s.lastGap()
	restored := to.Event > f.cause.Event && to.Event < f.won.Event
	if op, text := s.inherited(); text != "" {
		s.explainInherited(op, text)
	} else {
		s.explainFailover()
	}
	bystanders := !restored && !slices.Contains(c.returned, f.old.Node)
	unrelated := c.away.Event > f.cause.Event && (bystanders || c.away.Name == "pause") // their absence did not start the failover
	if c.back.Event > f.cause.Event && len(s.Why) < 4 && !unrelated {
		s.becauseReturned(c)
	}
	stale := s.explainStale()
	if x := s.disruptor(); x != nil && !s.net.connects(x.ID, f.won.Node) {
		s.Explain("% is out of contact with %, and has reached % %.", x.ID, f.won.Node, s.Epoch, x.Epoch)
	}
	rejoined := c.back.Event > f.cause.Event && slices.Contains(c.returned, f.old.Node) && s.caughtUp(c)
	switch {
	case s.Verdict != engine.Good:
	case restored:
		s.Label = "Majority restored"
		s.explainGap(from, to)
	case rejoined:
		s.Detail = s.Title + ". " + s.Detail
		s.Conclude(engine.Good, "Leader rejoined", "% is back as a follower of %, and has caught up", f.old.Node, f.won.Node)
	case stale && s.Label == "Failed over":
		s.Label = "Two leaders"
	}
}

// disrupted reports whether a server that timed out has deposed a leader with a majority. Only stopped nodes and cuts are known to the
// network, so after a fault of single messages the leader may not have had one.
func (s *situation) disrupted() bool {
	f := s.failover
	rival, _ := s.deposer()
	unknown := s.Past.Actions().From(f.old).Before(f.cause).First(engine.Is("hold", "drop", "delay", "link"))
	commanded := s.campaignedOnCommand(f.old) && f.cause.N == f.won.N
	return rival.Happened() && !f.byFault() && !unknown.Happened() && !commanded
}

func (s *situation) explainDisruption() {
	old := s.failover.old.Node
	rival, down := s.deposer()
	s.Explain("%.", s.Title)
	s.Conclude(engine.Good, "Disrupted", "%'s higher % deposed %, although % had a majority", rival.Node, s.Epoch, old, old)
	if first := s.instigator(); first.Happened() {
		s.Conclude(engine.Good, "Disrupted", "%'s election cost % its leadership, although % had a majority", first.Node, old, old)
		s.Because(first, "", "% campaigns in term %. It does not win, but % adopts that term and stops following %", first.Node, first.N,
			rival.Node, old)
	}
	s.Because(rival, "", "% starts an election, which raises its % to %", rival.Node, s.Epoch, rival.N)
	s.Because(down, "", "% sees % % and steps down", old, s.Epoch, down.N)
	s.becauseElected()
	s.offerPreVote()
}

// becauseCampaigned adds the candidacy that won the last election, and why none could win before.
func (s *situation) becauseCampaigned() {
	f := s.failover
	candidacies := s.Past.Statuses().From(f.old).Before(f.won)
	m := candidacies.Last(func(m engine.Moment) bool { return m.Node == f.won.Node && isCandidacy(m) })
	wasCampaigning := isCandidacy(s.Past.Statuses().Before(f.cause).Last(func(o engine.Moment) bool { return o.Node == m.Node }))
	rival, down := s.deposer()
	deposedByLoser := rival.Happened() && rival.N < f.won.N && down.Event < m.Event
	switch _, restored := s.lastGap(); {
	case restored.Event > f.cause.Event && restored.Event < m.Event:
		s.Because(m, "", "There was no majority until %. Now % campaigns in % %", until(restored), m.Node, s.Epoch, f.won.N)
	case restored.Event > f.cause.Event && restored.Event < f.won.Event:
		s.Because(m, "", "% campaigns in % %, but had no majority until %", m.Node, s.Epoch, f.won.N, until(restored))
	case deposedByLoser:
		s.Because(m, "", "%'s campaign in % % deposed %, but did not win. Now % campaigns in % %", rival.Node, s.Epoch, rival.N,
			f.old.Node, m.Node, s.Epoch, f.won.N)
	case f.byFault() && m.Node != f.old.Node && !wasCampaigning && !s.campaignedOnCommand(f.cause):
		s.Because(m, "", "%'s heartbeats have stopped, so % times out and campaigns in % %", f.old.Node, m.Node, s.Epoch, f.won.N)
	default:
		s.Because(m, "", "% campaigns in % %", m.Node, s.Epoch, f.won.N)
	}
}

func (s *situation) explainFailover() {
	if s.Reproposes {
		s.Explain("The promises reported every value that could have been chosen, so none was lost.")
	} else {
		s.Explain("Its log has every committed entry, so no acknowledged write was lost.")
	}
	s.becauseElected()
	s.becauseCommitted(s.failover.won)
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

// explainInherited says what became of a proposal that was open when its leader was replaced.
func (s *situation) explainInherited(op engine.Op, text string) {
	leader, f := s.active, s.failover
	s.Explain("% had proposed %, and not yet acknowledged it.", op.Client, text)
	s.Explain("The failover to % % took %.", s.Epoch, f.won.N, f.won.At-f.cause.At)
	index := leader.find(text)
	if index == 0 {
		s.explainLeftBehind(text)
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
		s.becauseNow(logOf(leader.ID), "% is on % servers, but it is from term %", text,
			leader.count(s.holders(leader, index)).Text, e.Epoch)
	case !e.Committed:
		s.Conclude(engine.Good, "Recovered", "% survived, and % is replicating it", text, leader.ID)
	case s.Reproposes:
		s.Conclude(engine.Good, "Recovered", "% finished %'s proposal: % is chosen in slot %", leader.ID, op.Client, text, index)
		s.Because(commit, logOf(leader.ID), "A majority has accepted %, so % learns that it is chosen", text, leader.ID)
	default:
		s.Conclude(engine.Good, "Recovered", "% survived: % had it, and committed it in term %", text, leader.ID, leader.Epoch)
		s.Because(commit, logOf(leader.ID), "A majority stores %'s % from term %, which commits % too", leader.ID, commit.Text, leader.Epoch, text)
	}
}

// explainLeftBehind explains an open proposal that the new leader does not have.
func (s *situation) explainLeftBehind(text string) {
	leader := s.active
	s.Conclude(engine.Good, "Left behind", "% took over without %, which was never acknowledged", leader.ID, text)
	s.Because(s.failover.won, logOf(leader.ID), "% wins % %, and its log does not have %", leader.ID, s.Epoch, leader.Epoch, text)
	s.becauseProgress(s.failover.won)
	keepers := s.keepers(text)
	if len(keepers) == 0 {
		return
	}
	fate := "may yet be " + s.Committed + " or overwritten"
	superseded := !s.Reproposes && int64(leader.entry(leader.Commit).Epoch) == leader.Epoch
	if superseded || s.server(keepers[0]).find(text) <= leader.Commit {
		fate = "can only be overwritten"
	}
	s.Explain("% % %, which %.", list(keepers), verb(keepers, "still has", "still have"), text, fate)
}
