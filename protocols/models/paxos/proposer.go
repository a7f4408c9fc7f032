package paxos

import (
	"math/bits"

	"quorumlab/protocols/engine"
)

// A set is a bit set of acceptors.
type set uint16

func (s set) with(id engine.NodeID) set { return s | 1<<(id.Index()-1) }
func (s set) size() int                 { return bits.OnesCount16(uint16(s)) }

type phase uint8

const (
	idle      phase = iota
	preparing       // phase 1
	proposing       // phase 2
)

// A proposer handles one value at a time. Concurrent Propose commands share its result.
type proposer struct {
	ops []engine.OpID // pending Propose commands
	own string        // value of the first pending command

	phase  phase
	ballot int // current or last ballot; persisted before it is sent
	higher int // highest ballot reported by a Nack

	from     set    // acceptors that have promised
	latest   int    // highest accepted ballot in their promises, or 0
	proposal string // value accepted in that ballot; in phase 2, the value being proposed
}

func (s *server) propose(op engine.OpID, value string, out *engine.Out) {
	switch {
	case value == "":
		s.refuse(op, "the value is empty", out)
	case s.chosen != "":
		out.Note("% has already learned that % is chosen and returns it.", s.ID, s.chosen)
		out.Return(op, Chosen{s.chosen})
	case s.outside():
		s.refuse(op, "it joined late and cannot propose", out)
	case len(s.ops) > 0:
		out.Note("% already has a proposal in progress. It will return whichever value is chosen.", s.ID)
		s.ops = append(s.ops, op)
	default:
		s.ops, s.own = append(s.ops, op), value
		s.prepare(out)
	}
}

func (s *server) refuse(op engine.OpID, why string, out *engine.Out) {
	out.Note("% rejects the command: %.", s.ID, why)
	out.Return(op, Refused{why})
}

// retry handles the retry timer.
func (s *server) retry(out *engine.Out) {
	if s.outside() {
		s.requestChosen(out)
		return
	}
	if s.phase != idle {
		out.Note("%'s ballot % times out.", s.ID, s.ballot)
		remember(out, memoTimedOut, s.ballot, "")
	}
	s.prepare(out)
}

// nextBallot returns this server's lowest ballot above every ballot it has seen. Servers use disjoint ballots (section 2.5).
func (s *server) nextBallot() int {
	heard := max(s.ballot, s.Promised, s.higher)
	b := heard - heard%s.acceptors + s.ID.Index()
	if b <= heard {
		b += s.acceptors
	}
	return b
}

// prepare starts a new ballot (phase 1a).
func (s *server) prepare(out *engine.Out) {
	s.phase, s.ballot = preparing, s.nextBallot()
	s.from, s.latest, s.proposal = 0, 0, ""
	out.Persist(diskBallot, s.ballot)
	out.Note("% starts ballot % and sends Prepare to the acceptors.", s.ID, s.ballot)
	out.Chapter("% prepares ballot %", s.ID, s.ballot)
	remember(out, memoPrepared, s.ballot, s.own)
	out.Broadcast(s.others(), Prepare{s.ballot})
	out.SetTimerIn(again{}, s.Params.Patience)
	s.raisePromise(s.ballot, out)
	s.countPromise(s.ID, Promise{s.ballot, s.Voted, s.Value}, out)
}

func (s *server) promised(from engine.NodeID, m Promise, out *engine.Out) {
	if s.phase != preparing || m.Ballot != s.ballot {
		out.Aside("% ignores a late promise.", s.ID)
		return
	}
	s.countPromise(from, m, out)
}

// countPromise records a promise and starts phase 2a once a quorum has promised.
func (s *server) countPromise(from engine.NodeID, m Promise, out *engine.Out) {
	s.from = s.from.with(from)
	rememberPromise(out, from, m)
	if m.Voted > s.latest {
		s.latest, s.proposal = m.Voted, m.Value
	}
	if s.from.size() < s.quorum() {
		return
	}
	switch choice := s.decideValue(from, m, out); {
	case choice == optionWait:
		out.Note("% has % of % promises, which is enough, but it waits.", s.ID, s.from.size(), s.acceptors)
		remember(out, memoWaited, s.ballot, "")
		return
	case s.latest == 0:
		out.Note("% has % of % promises, with no accepted value. It sends Accept(%, %).", s.ID, s.from.size(), s.acceptors, s.ballot, s.own)
		s.proposal = s.own
	case choice == optionOwn && (s.Params.IgnoresVotes || s.own != s.proposal):
		if !s.Params.IgnoresVotes && s.Voted == s.latest {
			out.Note("% has % of % promises. It proposes its own value, %, although it has itself accepted %.", s.ID, s.from.size(), s.acceptors, s.own, s.proposal)
		} else {
			out.Note("% has % of % promises. It proposes its own value, %, ignoring the accepted value % that they report.", s.ID, s.from.size(), s.acceptors, s.own, s.proposal)
		}
		if !s.Params.IgnoresVotes {
			rememberBreach(out, s.ballot, "% ignores the reported %, and proposes %", s.ID, short(s.proposal), short(s.own))
		}
		s.proposal = s.own
	default:
		out.Note("% has % of % promises. The latest accepted value is %, from ballot %, so it must send Accept(%, %).", s.ID, s.from.size(), s.acceptors, s.proposal, s.latest, s.ballot, s.proposal)
		out.Chapter("% adopts %", s.ID, s.proposal)
	}
	remember(out, memoProposed, s.ballot, s.proposal)
	s.phase, s.from, s.latest = proposing, 0, 0
	out.Broadcast(s.others(), Accept{s.ballot, s.proposal})
	s.vote(s.ID, Accept{s.ballot, s.proposal}, out)
}

func (s *server) refused(from engine.NodeID, m Nack, out *engine.Out) {
	s.higher = max(s.higher, m.Promised)
	if s.phase == idle || m.Ballot != s.ballot {
		out.Aside("% has already abandoned ballot %.", s.ID, m.Ballot)
		return
	}
	if !m.preempts() {
		out.Note("% abandons ballot %: % has rejected it.", s.ID, s.ballot, from)
		s.backOff(out)
		return
	}
	out.Note("% abandons ballot %: % has promised ballot %.", s.ID, s.ballot, from, m.Promised)
	s.giveUp(out)
}

// abandonIfPreempted abandons the server's own ballot if it has promised a higher one.
func (s *server) abandonIfPreempted(out *engine.Out) {
	if s.phase != idle && s.Promised > s.ballot {
		out.Note("% abandons its own ballot %, which has been preempted.", s.ID, s.ballot)
		s.giveUp(out)
	}
}

func (s *server) giveUp(out *engine.Out) {
	remember(out, memoPreempted, s.ballot, "")
	s.backOff(out)
}

func (s *server) backOff(out *engine.Out) {
	s.resetProposer()
	out.SetTimerIn(again{}, s.Params.Backoff)
}

func (s *server) resetProposer() { s.phase, s.from, s.latest, s.proposal = idle, 0, 0, "" }
