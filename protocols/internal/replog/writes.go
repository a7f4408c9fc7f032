package replog

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
)

// This file follows operations into the logs. Two writes can have the same text, so it goes by [Entry.Request].

// requestOf returns the request that an operation was sent as, or "" if it has not been sent.
func requestOf(past engine.Past, op engine.OpID) string {
	return past.Remembered(topicRequest).From(past.Called(op)).First(func(m engine.Moment) bool { return m.N == int64(op) }).Text
}

// sendings returns the first and the last step that sent a request. Their N is its operation.
func sendings(past engine.Past, request string) (first, last engine.Moment) {
	if request == "" {
		return first, last
	}
	all := past.Remembered(topicRequest)
	last = all.Last(func(m engine.Moment) bool { return m.Text == request })
	return all.From(past.Called(engine.OpID(last.N))).First(func(m engine.Moment) bool { return m.Text == request }), last
}

// opOf returns the operation that an entry is for, or 0.
func opOf(past engine.Past, e Entry) engine.OpID {
	_, last := sendings(past, e.Request)
	return engine.OpID(last.N)
}

// indexOf returns where a server's log has an operation, or 0.
func (s *situation) indexOf(x *server, op engine.OpID) int { return x.find(requestOf(s.Past, op)) }

// keepers returns the servers that have an operation in their log or on their disk.
func (s *situation) keepers(op engine.OpID) []engine.NodeID {
	return s.where(func(x *server) bool { return !x.Wiped && s.indexOf(x, op) > 0 })
}

// committedBefore returns the first commit of the highest index that any leader had committed before a moment.
func (s *situation) committedBefore(moment engine.Moment) (highest engine.Moment) {
	for _, m := range s.Past.Remembered(topicCommit).Before(moment) {
		if m.N > highest.N {
			highest = m
		}
	}
	return highest
}

// commitSince returns the active leader's first commit since a moment that matches. A nil match accepts any.
func (s *situation) commitSince(m engine.Moment, match func(engine.Moment) bool) engine.Moment {
	return s.Past.Remembered(topicCommit).From(m).First(func(m engine.Moment) bool {
		return m.Node == s.active.ID && (match == nil || match(m))
	})
}

// covers matches the commits that include an index. Paxos decides each slot by itself.
func (s *situation) covers(index int) func(engine.Moment) bool {
	return func(m engine.Moment) bool { return int(m.N) == index || int(m.N) > index && !s.Reproposes }
}

// isCommitted reports whether an entry of a server's log is committed, even if the server does not know that. In Paxos no server may
// know it: a value is chosen once a majority has accepted it in one ballot.
func (s *situation) isCommitted(x *server, index int) bool {
	e := x.entry(index)
	if e.Committed || e.Text == "" {
		return e.Committed
	}
	if !s.Reproposes { // the newest leader has every committed entry
		return x.ID == s.elected.Node && x.Epoch == s.elected.N && s.Past.Remembered(topicCommit).Last(s.covers(index)).Happened()
	}
	accepted := s.where(func(y *server) bool { return y.entry(index).Epoch == e.Epoch && y.entry(index).Text == e.Text })
	learned := s.Past.Remembered(topicCommit).Last(s.covers(index))
	return x.count(accepted).Majority || learned.Text == e.Text
}

// committedRequests returns the recent requests that are committed, with their indexes.
func (s *situation) committedRequests() map[string]int {
	if s.decided != nil || len(s.servers) == 0 {
		return s.decided
	}
	s.decided = map[string]int{}
	ahead := slices.MaxFunc(s.servers, func(a, b *server) int { return a.Commit - b.Commit })
	for _, x := range s.servers {
		known := ahead.Commit
		if x == ahead {
			known = 0
		}
		for i := x.Last; i > max(known, x.Snapshot, x.Last-searchDepth); i-- {
			if request := x.At(i).Request; request != "" && s.isCommitted(x, i) {
				s.decided[request] = i
			}
		}
	}
	return s.decided
}

// committedAt returns the index at which a recent operation is committed, or 0.
func (s *situation) committedAt(op engine.OpID) int {
	return s.committedRequests()[requestOf(s.Past, op)]
}

// hasTwin reports whether an operation's entry counts for another operation, which is acknowledged or later. In Paxos, two leaders can
// propose the same value for one slot.
func (s *situation) hasTwin(op engine.OpID) bool {
	request := requestOf(s.Past, op)
	return s.Past.Remembered(topicRequest).Last(func(m engine.Moment) bool {
		other := s.History.Op(engine.OpID(m.N))
		return m.Text == request && (other.ID > op || other.Acknowledged())
	}).Happened()
}

// claimCommitted claims that an operation is committed by now, at an index unless that is 0.
func (s *situation) claimCommitted(op engine.OpID, index int) engine.Claim {
	return engine.Claim{Kind: engine.ClaimsCommitted, Op: op, Index: int64(index), At: s.Past.Present()}
}

// claimEntry claims that an entry is committed at an index by now.
func (s *situation) claimEntry(e Entry, index int) engine.Claim {
	c := s.claimCommitted(opOf(s.Past, e), index)
	c.Item = e.Text
	return c
}

// claimCommit claims what a leader has recorded with [Committed].
func claimCommit(commit engine.Moment) engine.Claim {
	return engine.Claim{Kind: engine.ClaimsCommitted, Item: commit.Text, Index: commit.N, Node: commit.Node, At: commit}
}

// claimLearned claims that a leader knows an operation to be committed, from one of its commits on.
func claimLearned(op engine.OpID, commit engine.Moment) engine.Claim {
	return engine.Claim{Kind: engine.ClaimsCommitted, Op: op, Node: commit.Node, At: commit}
}

func claimAcknowledged(op engine.OpID, at engine.Moment) engine.Claim {
	return engine.Claim{Kind: engine.ClaimsAcknowledged, Op: op, At: at}
}

// countWrites counts the writes that are acknowledged or committed, and finds the blocked operation.
func (s *situation) countWrites() {
	served := map[engine.NodeID]engine.Time{}
	for id := engine.OpID(1); int(id) <= s.History.Count(); id++ {
		op := s.History.Op(id)
		isWrite := s.Write(op.In) != ""
		if isWrite && !cause.Unsent(&s.Snapshot, op) {
			if s.writes++; op.Refused() {
				s.refused++
			}
		}
		if isWrite && (op.Acknowledged() || !op.Refused() && s.committedAt(id) > 0 && !s.hasTwin(id)) {
			s.committed++
		}
		switch {
		case op.Acknowledged():
			served[op.Client] = max(served[op.Client], s.Past.Returned(id).At)
			if isWrite && s.blocked.ID != 0 && !s.Member(s.blocked.Client).Outside && s.reaches(s.blocked) { // that proposal was dropped
				s.blocked = engine.Op{}
			}
		case s.blocked.ID == 0 && !op.Failed() && s.runs(op.Client) && !cause.Abandoned(&s.Snapshot, op):
			if waited := engine.Duration(s.Now - max(s.Past.Called(id).At, served[op.Client])); waited >= patience || !s.reaches(op) {
				s.blocked = op
			}
		}
	}
}
