package multipaxos

import "quorumlab/protocols/engine"

// promise handles Prepare (phase 1b): it promises to reject lower ballots and reports the values accepted so far.
func (s *server) promise(from engine.NodeID, m Prepare, out *engine.Out) {
	if !s.checkBallot(from, m.Ballot, out) {
		return
	}
	votes := s.votes(m.First)
	out.Send(from, Promise{m.Ballot, votes})
	s.resetElectionTimer(out)
	if len(votes) == 0 {
		out.Note("% promises ballot % to %. It has accepted nothing from slot % onward.", s.ID, m.Ballot, from, m.First)
	} else {
		out.Note("% promises ballot % to % and reports %.", s.ID, m.Ballot, from, count(len(votes), "accepted value"))
	}
}

// votes returns the accepted proposals from slot first onward.
func (s *server) votes(first int) (all []Vote) {
	for i := first; i <= s.last(); i++ {
		if x := s.log[i-1]; x.ballot > 0 {
			all = append(all, Vote{i, x.ballot, x.value})
		}
	}
	return all
}

// accept handles Accept (phase 2b) for each slot in the message.
func (s *server) accept(from engine.NodeID, m Accept, out *engine.Out) {
	if !s.checkBallot(from, m.Ballot, out) {
		return
	}
	last, anew := m.First+len(m.Values)-1, false
	for i, value := range m.Values {
		anew = s.vote(m.First+i, value, out) || anew
	}
	out.Send(from, Accepted{m.Ballot, m.First, last})
	if anew {
		out.Note("% accepts % for % in ballot %.", s.ID, labels(m.Values), slots(m.First, last), m.Ballot)
	} else {
		out.Aside("% has already accepted the proposal for % and confirms it again.", s.ID, slots(m.First, last))
	}
	s.learnUpTo(from, m.Ballot, m.Chosen, out)
	s.resetElectionTimer(out)
}

// vote accepts a value for a slot in the current ballot and reports whether that is new. A repeated vote is observed again, because a
// crash may have kept the write but lost the response.
func (s *server) vote(number int, value string, out *engine.Out) bool {
	x := s.at(number)
	if s.status != acceptor && !x.chosen {
		x.voters = set(0).with(s.ID)
	}
	v := Vote{number, s.ballot, value}
	out.Observe(Voted{v, s.members})
	if x.ballot == s.ballot {
		return false
	}
	s.rememberOverwrite(number, value, out)
	s.storeVote(v)
	out.Append(diskVotes, &v)
	return true
}
