package multipaxos

import "quorumlab/protocols/engine"

// follow handles a heartbeat.
func (s *server) follow(from engine.NodeID, m Beat, out *engine.Out) {
	if !s.checkBallot(from, m.Ballot, out) {
		return
	}
	out.Aside("% receives a heartbeat from %, the leader of ballot %, and resets its election timer.", s.ID, from, m.Ballot)
	s.learnUpTo(from, m.Ballot, m.Chosen, out)
	s.resetElectionTimer(out)
}

// learnUpTo handles the leader's report that all slots up to chosen are decided. Values accepted in the leader's ballot are the chosen
// ones; the server requests the rest.
func (s *server) learnUpTo(from engine.NodeID, ballot, chosen int, out *engine.Out) {
	had := s.known
	for i := had + 1; i <= min(chosen, s.last()); i++ {
		if x := &s.log[i-1]; !x.chosen && x.ballot == ballot {
			s.settle(i, x.value, out)
		}
	}
	if s.known > had {
		out.Note("% learns that what it accepted for % is chosen.", s.ID, slots(had+1, s.known))
	}
	if s.known < chosen {
		out.Note("% is missing chosen values from slot % onward and requests them from %.", s.ID, s.known+1, from)
		out.Send(from, Learn{s.known + 1})
	}
}

// requestChosen polls a random peer for chosen values. Non-members need it, because the leader does not contact them.
func (s *server) requestChosen(out *engine.Out) {
	if peers := s.Peers(); len(peers) > 0 {
		of := peers[out.Choose(len(peers))]
		out.Aside("% asks % for the chosen values from slot % onward.", s.ID, of, s.known+1)
		out.Send(of, Learn{s.known + 1})
	}
	s.resetElectionTimer(out)
}

// sendChosen handles Learn. It does not respond if it has learned none of the requested slots.
func (s *server) sendChosen(from engine.NodeID, m Learn, out *engine.Out) {
	if s.known < m.First {
		out.Aside("% has not learned any values from slot % onward.", s.ID, m.First)
		return
	}
	values := make([]string, 0, s.known-m.First+1)
	for _, x := range s.log[m.First-1 : s.known] {
		values = append(values, x.value)
	}
	out.Note("% sends % what was chosen for %.", s.ID, from, slots(m.First, s.known))
	out.Send(from, Learned{m.First, values})
}

// learn handles Learned.
func (s *server) learn(from engine.NodeID, m Learned, out *engine.Out) {
	had := s.known
	for i, value := range m.Values {
		if !s.at(m.First + i).chosen {
			s.settle(m.First+i, value, out)
		}
	}
	if s.known > had {
		out.Note("% learns from % what was chosen for %.", s.ID, from, slots(had+1, s.known))
	} else {
		out.Aside("% has already learned these values.", s.ID)
	}
}

// settle marks a slot's value as chosen and completes any pending proposal for it. A deposed leader may learn that a different value
// was chosen before it sees the higher ballot.
func (s *server) settle(number int, value string, out *engine.Out) {
	x := &s.log[number-1]
	switch {
	case x.op == 0:
	case x.value == value:
		out.Return(x.op, Done{})
	default:
		out.Return(x.op, Refused{"another value was chosen for its slot"})
	}
	s.rememberOverwrite(number, value, out)
	x.value, x.chosen, x.voters, x.op = value, true, 0, 0
	out.Observe(Settled{number, value})
	for s.known < s.last() && s.log[s.known].chosen {
		s.known++
	}
}
