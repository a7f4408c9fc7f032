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
	case ballot != s.Promised:
		s.respondToPrepare(from, ballot, out)
	case ballot == s.Voted:
		out.Aside("% has already accepted a value in ballot %.", s.ID, ballot)
	default:
		out.Aside("% repeats its promise for ballot %.", s.ID, ballot)
		out.Send(from, Promise{ballot, s.Voted, s.Value})
	}
}

// respondToPrepare promises or rejects a ballot other than the one that the server has promised.
func (s *server) respondToPrepare(from engine.NodeID, ballot int, out *engine.Out) {
	reply := Promise{ballot, s.Voted, s.Value}
	switch choice := s.decidePromise(from, ballot, out); {
	case choice == optionReject:
		if ballot < s.Promised {
			out.Note("% rejects Prepare(%): it has promised ballot %.", s.ID, ballot, s.Promised)
		} else {
			out.Note("% rejects Prepare(%), although it was free to promise.", s.ID, ballot)
			remember(out, memoDeclined, ballot, "")
		}
		out.Send(from, Nack{ballot, s.Promised})
		return
	case choice == optionConceal && s.Voted > 0:
		out.Note("% promises ballot %, but does not report that it accepted % in ballot %.", s.ID, ballot, s.Value, s.Voted)
		rememberBreach(out, ballot, "% promises ballot %, but does not report that it accepted %", s.ID, ballot, short(s.Value))
		reply = Promise{Ballot: ballot}
	case ballot < s.Promised:
		out.Note("% sends a promise for ballot %, and keeps its higher promise for ballot %.", s.ID, ballot, s.Promised)
	case s.Voted == 0:
		out.Note("% promises ballot %. It has not accepted a value yet.", s.ID, ballot)
	default:
		out.Note("% promises ballot % and reports that it accepted % in ballot %.", s.ID, ballot, s.Value, s.Voted)
	}
	s.raisePromise(ballot, out)
	out.Send(from, reply)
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
	case s.decideAccept(from, m, out) == optionAccept:
		s.vote(from, m, out)
	default:
		if m.Ballot < s.Promised {
			out.Note("% rejects Accept(%, %): it has promised ballot %.", s.ID, m.Ballot, m.Value, s.Promised)
		} else {
			out.Note("% rejects Accept(%, %), although it was free to accept.", s.ID, m.Ballot, m.Value)
			remember(out, memoDeclined, m.Ballot, "")
		}
		remember(out, memoRejected, m.Ballot, "")
		out.Send(from, Nack{m.Ballot, s.Promised})
	}
}

// vote accepts a proposal and notifies the learners. Accepting also raises the promise, as in the TLA+ specification; the paper leaves
// this implicit.
func (s *server) vote(proposer engine.NodeID, m Accept, out *engine.Out) {
	if m.Ballot == s.Voted {
		out.Aside("% has already accepted % in ballot % and confirms it again.", s.ID, m.Value, m.Ballot)
	} else {
		if m.Ballot < s.Promised {
			out.Note("% accepts % in ballot %, although it has promised ballot %.", s.ID, m.Value, m.Ballot, s.Promised)
			rememberBreach(out, m.Ballot, "% accepts ballot %, although it had promised ballot %", s.ID, m.Ballot, s.Promised)
		} else {
			out.Note("% accepts % in ballot %.", s.ID, m.Value, m.Ballot)
		}
		s.acceptor = acceptor{max(s.Promised, m.Ballot), m.Ballot, m.Value}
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
