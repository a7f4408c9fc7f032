package paxos

import "quorumlab/protocols/engine"

// acceptor is the state that a server must persist before it responds (section 2.5).
type acceptor struct {
	Promised int    // highest ballot promised. Invariant: Voted ≤ Promised
	Voted    int    // ballot of the last accepted proposal, or 0
	Value    string // value of that proposal
}

func (s *server) persistAcceptor(out *engine.Out) { out.Persist(diskAcceptor, &s.acceptor) }

// promise handles Prepare (phase 1b).
func (s *server) promise(from engine.NodeID, ballot int, out *engine.Out) {
	switch {
	case s.outside():
		out.Aside("% ignores the Prepare: it is not an acceptor.", s.ID)
		return
	case ballot < s.Promised:
		out.Note("% rejects Prepare(%): it has promised ballot %.", s.ID, ballot, s.Promised)
		out.Send(from, Nack{ballot, s.Promised})
		return
	case ballot == s.Voted:
		out.Aside("% has already accepted a value in ballot %.", s.ID, ballot)
		return
	case ballot == s.Promised:
		out.Aside("% repeats its promise for ballot %.", s.ID, ballot)
	case s.Voted == 0:
		out.Note("% promises ballot %. It has not accepted a value yet.", s.ID, ballot)
	default:
		out.Note("% promises ballot % and reports that it accepted % in ballot %.", s.ID, ballot, s.Value, s.Voted)
	}
	s.raisePromise(ballot, out)
	out.Send(from, Promise{ballot, s.Voted, s.Value})
}

// raisePromise promises a ballot, whether the server's own or another's.
func (s *server) raisePromise(ballot int, out *engine.Out) {
	if ballot <= s.Promised {
		return
	}
	s.Promised = ballot
	if !s.Params.ForgetsPromise {
		s.persistAcceptor(out)
	}
	s.abandonIfPreempted(out)
}

// accept handles Accept (phase 2b).
func (s *server) accept(from engine.NodeID, m Accept, out *engine.Out) {
	switch {
	case s.outside():
		out.Aside("% ignores the Accept: it is not an acceptor.", s.ID)
	case m.Ballot < s.Promised:
		out.Note("% rejects Accept(%, %): it has promised ballot %.", s.ID, m.Ballot, m.Value, s.Promised)
		remember(out, memoRejected, m.Ballot, "")
		out.Send(from, Nack{m.Ballot, s.Promised})
	default:
		s.vote(from, m, out)
	}
}

// vote accepts a proposal and notifies the learners. Accepting also raises the promise, as in the TLA+ specification; the paper leaves
// this implicit.
func (s *server) vote(proposer engine.NodeID, m Accept, out *engine.Out) {
	if m.Ballot == s.Voted {
		out.Aside("% has already accepted % in ballot % and confirms it again.", s.ID, m.Value, m.Ballot)
	} else {
		out.Note("% accepts % in ballot %.", s.ID, m.Value, m.Ballot)
		s.acceptor = acceptor{m.Ballot, m.Ballot, m.Value}
		s.persistAcceptor(out)
		remember(out, memoAccepted, m.Ballot, m.Value)
		out.Observe(Voted{m.Ballot, m.Value, s.acceptors})
		s.abandonIfPreempted(out)
	}
	voted := Accepted(m)
	switch {
	case s.Params.Learn == learnAll:
		out.Broadcast(s.others(), voted)
		s.count(s.ID, voted, out)
	case proposer != s.ID:
		out.Send(proposer, voted)
	default:
		s.count(s.ID, voted, out)
	}
}
