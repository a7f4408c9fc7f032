package multipaxos

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/replog"
)

// nextBallot returns this server's lowest ballot greater than above. Ballots are disjoint: with three servers, n1 uses 1, 4, 7 and n2
// uses 2, 5, 8.
func (s *server) nextBallot(above int) int {
	return above + 1 + (s.ID.Index()-1-above%s.members+s.members)%s.members
}

// timeout handles the election timer, which fires when there is no leader or phase 1 has stalled.
func (s *server) timeout(out *engine.Out) {
	switch {
	case !s.Params.Timers: // armed before timers were disabled
	case s.outside():
		s.requestChosen(out)
	case s.status == preparing:
		out.Note("%'s election timeout expires without a majority of promises. It starts ballot %.", s.ID, s.nextBallot(s.ballot))
		s.prepare(out)
	default:
		out.Note("%'s election timeout expires. It starts ballot % and sends Prepare.", s.ID, s.nextBallot(s.ballot))
		s.prepare(out)
	}
}

// campaign handles the Campaign command.
func (s *server) campaign(op engine.OpID, out *engine.Out) {
	switch {
	case s.status == leader:
		s.refuse(op, "it is already the leader", out)
	case s.outside():
		s.refuse(op, "it is not a cluster member", out)
	default:
		out.Note("% campaigns on command. It starts ballot % and sends Prepare.", s.ID, s.nextBallot(s.ballot))
		out.Return(op, Done{})
		s.prepare(out)
	}
}

// refuse rejects a command.
func (s *server) refuse(op engine.OpID, why string, out *engine.Out) {
	out.Note("% rejects the command: %.", s.ID, why)
	out.Return(op, Refused{why})
}

// prepare starts a ballot (phase 1a) for all slots that the server has not learned. The ballot is persisted before it is sent, so that
// it cannot be reused after a crash.
func (s *server) prepare(out *engine.Out) {
	s.ballot = s.nextBallot(s.ballot)
	out.Persist(diskBallot, s.ballot)
	s.status, s.promises, s.found = preparing, 0, nil
	out.Broadcast(s.others(), Prepare{s.ballot, s.known + 1})
	s.resetElectionTimer(out)
	s.countPromise(s.ID, s.votes(s.known+1), out)
}

// promised handles Promise.
func (s *server) promised(from engine.NodeID, m Promise, out *engine.Out) {
	if s.status != preparing || m.Ballot != s.ballot {
		out.Aside("% ignores a late promise from %.", s.ID, from)
		return
	}
	s.countPromise(from, m.Votes, out)
}

func (s *server) countPromise(from engine.NodeID, votes []Vote, out *engine.Out) {
	s.promises, s.found = s.promises.with(from), mergeVotes(s.found, votes)
	if s.majority(s.promises) {
		s.lead(out)
	} else if from != s.ID {
		out.Note("% has % promises for ballot %. It needs %.", s.ID, s.promises.size(), s.ballot, s.members/2+1)
	}
}

// mergeVotes merges two lists sorted by slot, keeping the higher ballot where both have the same slot.
func mergeVotes(a, b []Vote) []Vote {
	if len(a) == 0 {
		return b
	}
	both := make([]Vote, 0, max(len(a), len(b)))
	for len(a) > 0 && len(b) > 0 {
		switch x, y := a[0], b[0]; {
		case x.Slot < y.Slot:
			both, a = append(both, x), a[1:]
		case x.Slot > y.Slot:
			both, b = append(both, y), b[1:]
		default:
			if x.Ballot < y.Ballot {
				x = y
			}
			both, a, b = append(both, x), a[1:], b[1:]
		}
	}
	return append(append(both, a...), b...)
}

// lead makes the server leader once a majority has promised. For each slot that it has not learned, it proposes the highest-ballot
// value in the promises, or a no-op to fill the gap.
func (s *server) lead(out *engine.Out) {
	found, last := s.found, s.last()
	if n := len(found); n > 0 {
		last = max(last, found[n-1].Slot)
	}
	for len(found) > 0 && found[0].Slot <= s.known { // learned during phase 1
		found = found[1:]
	}
	var learned, holes []int
	for number := s.known + 1; number <= last; number++ {
		var v Vote
		if len(found) > 0 && found[0].Slot == number {
			v, found = found[0], found[1:]
		}
		x := s.at(number)
		switch {
		case x.chosen:
			v.Value = x.value
		case v.Ballot == 0 || s.Params.IgnoresVotes:
			v.Value = ""
			holes = append(holes, number)
		case v.Ballot != x.ballot:
			learned = append(learned, number)
		}
		s.vote(number, v.Value, out)
	}
	s.narrateLeadership(learned, holes, out)
	s.status, s.promises, s.found = leader, 0, nil
	out.CancelTimer(election{})
	s.sendHeartbeats(out)
	s.decide(s.known+1, s.last(), out)
}

// narrateLeadership narrates the election and what the new leader recovered from the promises.
func (s *server) narrateLeadership(learned, holes []int, out *engine.Out) {
	if !out.Explains() {
		return
	}
	out.Note("% becomes leader of ballot % with % of % promises.", s.ID, s.ballot, s.promises.size(), s.members)
	out.Chapter("% becomes leader", s.ID)
	switch {
	case len(learned) == 1:
		out.Note("A promise reports % as accepted in slot %, so the new leader proposes that value again.", label(s.log[learned[0]-1].value), learned[0])
	case len(learned) > 1:
		out.Note("The promises report accepted values in %, so the new leader proposes those values again.", slotList(learned))
	}
	switch {
	case len(holes) > 0 && s.Params.IgnoresVotes:
		out.Note("The new leader proposes a no-op for %, ignoring any accepted values in the promises.", slotList(holes))
	case len(holes) > 0:
		out.Note("No promise reports a value for %, so the new leader fills the gap with a no-op.", slotList(holes))
	}
}

// propose runs phase 2a for the next free slot. Phase 1 already covers all slots.
func (s *server) propose(op engine.OpID, p Propose, out *engine.Out) {
	if s.status != leader {
		s.refuse(op, "it is not the leader", out)
		return
	}
	number := s.last() + 1
	out.Note("% sends Accept for % in slot %.", s.ID, p.Value, number)
	s.vote(number, p.Value, out)
	s.log[number-1].op = op
	if out.Explains() {
		replog.Requested(out, op, requestIn(number, p.Value))
	}
	out.Broadcast(s.others(), Accept{s.ballot, number, []string{p.Value}, s.known})
	s.decide(number, number, out)
}

// sendHeartbeats contacts every other member, resending Accept to those that have not accepted an undecided slot.
func (s *server) sendHeartbeats(out *engine.Out) {
	var open []string
	for _, x := range s.log[s.known:] {
		open = append(open, x.value)
	}
	for _, id := range s.others() {
		if s.awaitsAccepted(id) {
			out.Send(id, Accept{s.ballot, s.known + 1, open, s.known})
		} else {
			out.Send(id, Beat{s.ballot, s.known})
		}
	}
	if s.Params.Timers {
		out.SetTimer(heartbeat{}, s.Params.Heartbeat)
	}
}

// awaitsAccepted reports whether id has yet to accept an undecided slot.
func (s *server) awaitsAccepted(id engine.NodeID) bool {
	for _, x := range s.log[s.known:] {
		if !x.chosen && !x.voters.has(id) {
			return true
		}
	}
	return false
}

// beat handles the heartbeat timer.
func (s *server) beat(out *engine.Out) {
	if s.status == leader && s.Params.Timers {
		out.Aside("% sends heartbeats as leader of ballot %.", s.ID, s.ballot)
		s.sendHeartbeats(out)
	}
}

// accepted handles Accepted.
func (s *server) accepted(from engine.NodeID, m Accepted, out *engine.Out) {
	if s.status != leader || m.Ballot != s.ballot {
		out.Aside("% ignores a late Accepted from %.", s.ID, from)
		return
	}
	for i := m.First; i <= m.Last; i++ {
		if x := &s.log[i-1]; !x.chosen {
			x.voters = x.voters.with(from)
		}
	}
	s.decide(m.First, m.Last, out)
}

// decide marks each slot from first to last as chosen if a majority has accepted it in the leader's ballot.
func (s *server) decide(first, last int, out *engine.Out) {
	for i := first; i <= last; i++ {
		x := &s.log[i-1]
		if x.chosen || !s.majority(x.voters) {
			continue
		}
		out.Note("% learns that % is chosen for slot %: % of % servers accepted it in ballot %.", s.ID, label(x.value), i, x.voters.size(), s.members, s.ballot)
		replog.Committed(out, i, label(x.value))
		s.settle(i, x.value, out)
	}
}

// refused handles Nack.
func (s *server) refused(from engine.NodeID, m Nack, out *engine.Out) {
	if m.Promised <= s.ballot {
		out.Aside("% has already abandoned that ballot.", s.ID)
		return
	}
	s.adoptBallot(from, m.Promised, out)
	s.resetElectionTimer(out)
}

// giveUp abandons the server's ballot. Pending proposals fail with an unknown outcome, because the next leader may still recover them.
func (s *server) giveUp(out *engine.Out) {
	if s.status == leader {
		out.CancelTimer(heartbeat{})
	}
	s.status, s.promises, s.found = acceptor, 0, nil
	for i := s.known; i < s.last(); i++ {
		x := &s.log[i]
		if x.op != 0 {
			out.Return(x.op, LeadershipLost{})
		}
		x.voters, x.op = 0, 0
	}
}
