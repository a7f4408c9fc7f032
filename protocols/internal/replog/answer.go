package replog

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// stepsMax is how many steps an answer may have.
const stepsMax = 4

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
	case len(s.servers) == 0:
	case len(s.flaps()) > 0:
		s.explainFlapping()
	case s.active == nil:
		s.explainOutage()
	case s.blocked.ID != 0:
		s.explainBlocked()
	default:
		s.explainProgress()
	}
	s.explainHalt()
	for _, m := range a.Members {
		if m.Outside && !s.runs(m.ID) && a.History.Totals(m.ID).Sent > 0 && a.Title != "" {
			a.Explain("The client % is stopped, and sends no requests.", m.ID)
		}
	}
	if n := len(a.FailedButApplied); n > 0 && a.Title != "" {
		a.Explain("% failed, but took effect anyway.", say.Count(n, "write", "writes"))
	}
}

func (s *situation) countAll() {
	leaders := s.Count("Leaders", "%", len(s.leaders)).When(s.active == nil, engine.Degraded)
	switch {
	case len(s.leaders) == 0:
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

	f := s.failover
	if !f.won.Happened() && (!f.start.Happened() || s.undisputed()) {
		f = s.lastFailover()
	}
	switch {
	case !f.start.Happened():
		s.Count("Failover time", "–")
	case f.won.Happened():
		s.Count("Failover time", "%", f.took())
	default:
		s.CountSince("Failover time", f.start).Noting("so far").When(true, engine.Degraded)
	}

	noun := "Writes "
	if s.Reproposes {
		noun = "Values "
	}
	writes := s.Count(noun+s.Committed, "%", s.committed).Noting("of %", s.writes).When(s.blocked.ID != 0, engine.Degraded)
	if at := s.stuckAt(); at != nil && s.committedAt(s.blocked.ID) == 0 {
		writes.Noting("of %; % is stuck at %", s.writes, s.Write(s.blocked.In), at.ID)
	} else if s.refused > 0 {
		writes.Noting("of %; % rejected", s.writes, s.refused)
	}
	s.CountLost(noun + "lost")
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

// becauseElected adds the last election.
func (s *situation) becauseElected() {
	m := s.elected
	if s.active != nil {
		m = s.electionOf(s.active)
	}
	s.Because(m, "", "% gets the % of a majority, and leads % %", m.Node, s.Votes, s.Epoch, m.N)
}

// becauseNow adds a step about the present.
func (s *situation) becauseNow(pin engine.End, format string, args ...any) engine.Statement {
	return s.Because(s.Past.Present(), pin, format, args...)
}

// becauseCalled adds a step at an operation's call.
func (s *situation) becauseCalled(op engine.Op, format string, args ...any) engine.Statement {
	return s.Because(s.Past.Called(op.ID), "", format, args...)
}

// becauseCommitted adds the first write that the active leader has committed since a moment, and reports whether there is one.
func (s *situation) becauseCommitted(since engine.Moment) bool {
	known := s.committedBefore(s.elected) // a new leader may have to commit that again
	commit := s.commitSince(since, func(m engine.Moment) bool { return m.Text != NoOp && m.N > known.N })
	s.becauseOfCommit(commit)
	return commit.Happened()
}

func (s *situation) becauseOfCommit(commit engine.Moment) {
	s.Because(commit, logOf(commit.Node), "A majority has % % %, so it is %", commit.Text, s.At, commit.N, s.Committed).
		Citing(claimCommit(commit))
}

// hasLasted reports whether a server has been down since it halted.
func (s *situation) hasLasted(halt engine.Moment) bool {
	restart := s.Past.Actions().From(after(halt)).First(func(m engine.Moment) bool { return m.Node == halt.Node && m.Name == "restart" })
	return s.Member(halt.Node).Down && !restart.Happened()
}

// explainHalt mentions the last lasting halt that no step has. The page's step for the restart would otherwise suggest that the server
// was back.
func (s *situation) explainHalt() {
	halt := s.Past.Remembered(topicHalt).Last(func(m engine.Moment) bool {
		return s.hasLasted(m) && !slices.ContainsFunc(s.Why, func(r engine.Reason) bool { return r.Moment.Event == m.Event })
	})
	if halt.Happened() && s.Title != "" {
		s.Explain("% halted at %, after restarting without entries that it had stored.", halt.Node, halt.At)
	}
}

// becauseHalted adds the last lasting halt.
func (s *situation) becauseHalted() {
	m := s.Past.Remembered(topicHalt).Last(s.hasLasted)
	s.Because(m, "", "% has restarted without entries that it had stored, so it halts", m.Node)
}
