package replog

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
)

// explainProgress tells the latest story of a cluster whose leader has a majority.
func (s *situation) explainProgress() {
	leader, c := s.active, s.findContact(0)
	complete := leader.count(s.supporters(leader)) == leader.Count(func(engine.NodeID) bool { return true })
	returned := len(c.returned) > 0 && c.away.Event > s.failover.won.Event
	outlasted := returned && cause.Between(c.away, c.back) >= heartbeatsMissed*s.heartbeat
	restored := outlasted && c.back.Event > c.lost.Event && !leader.count(s.hadContact(s.electionOf(leader), c.back)).Majority
	caughtUp := returned && complete && s.committedBefore(c.back).N > s.committedBefore(c.away).N
	switch d := lastDiscard(s.Past); {
	case d != nil && d.first.Event > max(c.lost.Event, c.away.Event, s.elected.Event) && s.overwrote(d):
		s.explainDiscard(d)
	case s.stalled():
		s.explainStalled(leader)
	case restored:
		s.explainRestored(c)
	case caughtUp:
		s.explainCatchUp(c)
	case s.failover.won.Event > c.lost.Event:
		s.explainTakeover()
	case !complete:
		s.explainSurvival(c)
	default:
		s.explainHealth()
	}
	s.explainStranded(leader)
	last := leader.entry(leader.Last)
	if !s.Reproposes && last.Text != "" && int64(last.Epoch) < leader.Epoch && s.Verdict == engine.Good && !s.isCommitted(leader, leader.Last) {
		s.Detail = ""
		s.concludeUncommitted(leader, leader.Last)
		s.Explain("% can't commit its entries from % % until it appends one in % %.", leader.ID, s.Epoch, last.Epoch, s.Epoch, leader.Epoch)
	}
}

func (s *situation) concludeUncommitted(leader *server, index int) {
	e := leader.entry(index)
	s.Conclude(engine.Degraded, "Uncommitted", "% leads % %, but % is not % yet", leader.ID, s.Epoch, leader.Epoch, e.Text, s.Committed).
		Citing(s.claimEntry(e, index).Not())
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
	s.Conclude(engine.Good, "Healthy", "% was % % a majority had it", commit.Text, s.Committed, when).Citing(claimCommit(commit))
	tally := leader.count(s.holders(leader, int(commit.N)))
	s.Explain("% leads % %, and needs % servers for each entry, including itself.", leader.ID, s.Epoch, leader.Epoch, tally.Need)
	if op := opOf(s.Past, leader.entry(int(commit.N))); op != 0 {
		s.becauseCalled(s.History.Op(op), "% proposes %", s.History.Op(op).Client, commit.Text)
	}
	s.becauseOfCommit(commit)
}

// awaited returns the index of the last command that a leader has yet to commit, or else of its first no-op, or 0.
func (s *situation) awaited(leader *server) (index int) {
	for i := leader.Last; i > max(leader.Commit, leader.Last-searchDepth) && !leader.entry(index).hasCommand(); i-- {
		if !s.isCommitted(leader, i) {
			index = i
		}
	}
	return index
}

// stalled reports whether the active leader has entries to commit, but has committed none since the last action, although it has had
// the time. Without timers nothing says how long to wait, so it takes no time.
func (s *situation) stalled() bool {
	index, action := s.awaited(s.active), s.Past.Actions().Last(nil)
	if index == 0 || action.Event < s.elected.Event && s.heartbeat == 0 {
		return false
	}
	sent, _ := sendings(s.Past, s.active.entry(index).Request)
	since := latest(action, s.elected, sent)
	inherited := !s.Reproposes && int64(s.active.entry(s.active.Last).Epoch) < s.active.Epoch // it waits for a write, not for responses
	return !inherited && !s.commitSince(since, nil).Happened() && (s.heartbeat == 0 || s.Since(since) >= patience)
}

// explainStalled explains a leader that waits for responses.
func (s *situation) explainStalled(leader *server) {
	index := s.awaited(leader)
	e := leader.entry(index)
	s.concludeUncommitted(leader, index)
	if int64(e.Epoch) < leader.Epoch && !s.Reproposes {
		s.Explain("It is from term %, and a leader counts replicas only for entries from its own term.", e.Epoch)
	}
	s.becauseElected()
	s.becauseNow(logOf(leader.ID), "% is on % servers", e.Text, leader.count(s.holders(leader, index)).Text)
}

// labelMax is the length of the longest label that a card has room for.
const labelMax = 20

// explainSurvival explains a leader that does without some servers. Its label has their count, so that each one's fault is named.
func (s *situation) explainSurvival(c contact) {
	leader := s.active
	tally := leader.count(s.supporters(leader))
	label := "Available (" + tally.Text + ")"
	if len(label) > labelMax {
		label = "Available"
	}
	s.Conclude(engine.Good, label, "% still leads % %, with % servers", leader.ID, s.Epoch, leader.Epoch, tally.Text).Citing(s.contacts(leader)...)
	s.Explain("A majority takes %, so % can still %.", tally.Need, leader.ID, s.Commit)
	since := latest(c.lost, s.elected)
	s.explainWait(since)
	s.explainStale()
	s.becauseHalted()
	ahead := s.disruptor()
	switch preVote := s.Past.Statuses().From(since).First(engine.Is("pre-candidate")); {
	case ahead != nil:
		s.Conclude(engine.Good, "Disruptive server", "% still leads, but % has reached % % and can depose it", leader.ID, ahead.ID, s.Epoch,
			ahead.Epoch)
		if n := len(s.disruptors()); n > 1 {
			s.Label = engine.Sprint("% disruptive servers", n)
		}
		s.Explain("% will step down when it sees the higher %.", leader.ID, s.Epoch)
		s.offerPreVote()
		raised := func(m engine.Moment) bool { return m.N == ahead.Epoch && raisesEpoch(m) }
		last := s.Past.Statuses().Last(at(ahead.ID))
		if !raised(last) {
			last = s.Past.Statuses().Last(raised)
		}
		candidacy := s.Past.Statuses().First(func(m engine.Moment) bool { return m.Node == last.Node && m.N > leader.Epoch && raisesEpoch(m) })
		s.Because(candidacy, "", "% starts an election, and each attempt raises its %", candidacy.Node, s.Epoch)
	case preVote.Happened():
		s.Because(preVote, "", "% starts a pre-vote, which leaves its % unchanged", preVote.Node, s.Epoch)
	}
	if len(s.Why) == 0 && !s.commitSince(since, nil).Happened() {
		s.BecauseOf(c.lost)
	}
	s.becauseProgress(since)
	s.becauseNow(engine.At(leader.ID), "% still has % servers, which is a majority", leader.ID, tally.Text)
}

// disruptors returns the voters that are not down, and whose epochs would depose the active leader.
func (s *situation) disruptors() (found []*server) {
	for _, x := range s.servers {
		if x.Epoch > s.active.Epoch && !x.Down && s.active.countsVote(x.ID) {
			found = append(found, x)
		}
	}
	return found
}

// disruptor returns the first of those with the highest epoch, or nil.
func (s *situation) disruptor() (ahead *server) {
	for _, x := range s.disruptors() {
		if ahead == nil || x.Epoch > ahead.Epoch {
			ahead = x
		}
	}
	return ahead
}

// becauseProgress adds what the active leader has first committed since a moment, or else, in an empty card, its election.
func (s *situation) becauseProgress(since engine.Moment) {
	if !s.becauseCommitted(since) {
		s.becauseOfCommit(s.commitSince(since, nil))
	}
	if len(s.Why) == 0 {
		s.becauseElected()
	}
}

// explainStale mentions a replaced leader that is still running, and reports whether there is one.
func (s *situation) explainStale() bool {
	old := s.stale()
	if old != nil {
		s.Explain("% still acts as leader of % %, but only % has a majority.", old.ID, s.Epoch, old.Epoch, s.active.ID)
	}
	return old != nil
}

// explainRestored explains a leader that has outlasted a time without any majority.
func (s *situation) explainRestored(c contact) {
	s.Conclude(engine.Good, "Majority restored", "% reaches a majority again, and still leads % %", s.active.ID, s.Epoch, s.active.Epoch).
		Citing(s.contacts(s.active)...)
	s.Explain("Its heartbeats or their responses were interrupted, but no other server was elected.")
	s.explainWait(c.away)
	s.BecauseOf(c.away)
	s.becauseReturned(c)
	s.becauseOfCommit(s.commitSince(c.back, nil))
}

// explainCatchUp explains servers that were away while the others committed.
func (s *situation) explainCatchUp(c contact) {
	leader, who := s.active, list(c.returned)
	s.Conclude(engine.Good, "Caught up", "% caught up with %, which still leads % %", who, leader.ID, s.Epoch, leader.Epoch)
	if !s.caughtUp(c) {
		s.Conclude(engine.Good, "Catching up", "% % catching up with %", who, verb(c.returned, "is", "are"), leader.ID)
	}
	s.Explain("A majority is enough, so % did not have to wait for %.", leader.ID, who)
	preVoted := func(m engine.Moment) bool { return m.Name == "pre-candidate" && slices.Contains(c.returned, m.Node) }
	if s.Past.Statuses().From(c.away).First(preVoted).Happened() && s.disruptor() == nil {
		s.Explain("With PreVote, a server raises its % only if a majority would vote for it.", s.Epoch)
	}
	s.BecauseOf(c.away)
	s.becauseProgress(c.away)
	s.becauseReturned(c)
}

// explainWait mentions the slowest recent write that began after a moment and was acknowledged, if it was slow. It leaves out one whose
// own client was paused.
func (s *situation) explainWait(since engine.Moment) {
	var longest engine.Duration
	for op := range s.Recent(searchDepth) {
		if op.Call <= since.Event || !op.Acknowledged() || s.Write(op.In) == "" {
			continue
		}
		called, returned := s.Past.Called(op.ID), s.Past.Returned(op.ID)
		resumesClient := func(m engine.Moment) bool {
			return m.Name == "resume" && m.Node == op.Client && s.Member(m.Node).Outside
		}
		if !s.Past.Actions().From(called).Before(returned).First(resumesClient).Happened() {
			longest = max(longest, cause.Between(called, returned))
		}
	}
	if longest >= patience/2 {
		s.Explain("One % had to wait for %.", s.item(), longest)
	}
}

// overwrote reports whether the active leader made a server discard an entry, and has another in its place.
func (s *situation) overwrote(d *discard) bool {
	own := s.active.entry(d.index)
	same := own.Text == d.Text && own.Request == d.Request
	return !same && s.Past.Heard(d.first.Node, s.active.ID, after(d.first)).Event == d.first.Event
}

func (s *situation) explainDiscard(d *discard) {
	leader, op := s.active, opOf(s.Past, d.Entry)
	s.Conclude(engine.Good, "Discarded", "% discarded % % %, where it was never %", list(d.servers), d.Text, s.At, d.index, s.Committed).
		Citing(s.claimEntry(d.Entry, d.index).Not())
	s.Explain("It conflicted with the log of %, the leader of % %.", leader.ID, s.Epoch, leader.Epoch)
	first, last := sendings(s.Past, d.Request)
	if index := s.committedAt(op); index > 0 && first.Event < last.Event && first.N == last.N {
		s.Explain("% sent the request again, and it is now committed at index %.", first.Node, index).
			Citing(s.claimCommitted(op, index), engine.Claim{Kind: engine.ClaimsResent, Op: op, Node: first.Node, Since: first, At: last})
	}
	if s.failover.won.Happened() {
		s.becauseCampaigned()
	}
	s.Because(s.elected, "", "% wins % %", leader.ID, s.Epoch, leader.Epoch)
	s.Because(d.first, logOf(d.first.Node), "% hears from %, and replaces % with %'s entries", d.first.Node, leader.ID, d.Text, leader.ID)
}
