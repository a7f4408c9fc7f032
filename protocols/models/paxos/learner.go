package paxos

import "quorumlab/protocols/engine"

// learner counts Accepted messages. Its state is not persisted.
type learner struct {
	heard  []int  // latest ballot each acceptor is known to have accepted; nil once a value is learned
	chosen string // the learned value, or ""
}

// count handles Accepted. A value is chosen once a quorum has accepted it in the same ballot.
func (s *server) count(from engine.NodeID, m Accepted, out *engine.Out) {
	if s.chosen == "" && from.Index() > len(s.heard) {
		return // a server that joined late asks for the result instead of counting
	}
	if s.chosen != "" || m.Ballot <= s.heard[from.Index()-1] {
		out.Aside("% learns nothing new from this Accepted message.", s.ID)
		return
	}
	s.heard[from.Index()-1] = m.Ballot
	votes := 0
	for _, b := range s.heard {
		if b == m.Ballot {
			votes++
		}
	}
	if votes >= s.quorum() {
		out.Note("% learns that % is chosen: % of % acceptors accepted it in ballot %.", s.ID, m.Value, votes, s.acceptors, m.Ballot)
		if m.Ballot == s.ballot {
			out.Chapter("% learns %", s.ID, m.Value)
		}
		s.learn(m.Value, out)
	}
}

func (s *server) learn(value string, out *engine.Out) {
	if s.chosen != "" {
		return
	}
	s.chosen, s.heard = value, nil
	remember(out, memoLearned, 0, value)
	s.resetProposer()
	out.CancelTimer(again{})
	for _, op := range s.ops {
		out.Return(op, Chosen{value})
	}
	s.ops, s.own = nil, ""
}

// requestChosen polls the other servers for the chosen value. Only servers that joined late use it.
func (s *server) requestChosen(out *engine.Out) {
	out.Note("% joined late, so it asks the other servers for the chosen value.", s.ID)
	out.Broadcast(s.Peers(), Learn{})
	out.SetTimerIn(again{}, s.Params.Patience)
}

func (s *server) sendChosen(to engine.NodeID, out *engine.Out) {
	if s.chosen == "" {
		out.Aside("% has not learned a value yet.", s.ID)
		return
	}
	out.Note("% tells % that % is chosen.", s.ID, to, s.chosen)
	out.Send(to, Learned{s.chosen})
}
