package paxos

import "quorumlab/protocols/engine"

// Disk keys.
const (
	diskAcceptor  = "acceptor"
	diskBallot    = "ballot"    // last ballot this server started
	diskAcceptors = "acceptors" // number of acceptors
)

type server struct {
	engine.Config[Params]
	acceptors int // number of acceptors, which are n1, n2 and so on; 0 on a server that joined late

	acceptor
	proposer
	learner
}

func (s *server) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		s.start(e, out)
	case Propose:
		s.propose(in.Op, e.Value, out)
	case again:
		s.retry(out)
	case Prepare:
		s.promise(in.From, e.Ballot, out)
	case Promise:
		s.promised(in.From, e, out)
	case Accept:
		s.accept(in.From, e, out)
	case Accepted:
		s.count(in.From, e, out)
	case Nack:
		s.refused(in.From, e, out)
	case Learn:
		s.sendChosen(in.From, out)
	case Learned:
		s.learn(e.Value, out)
	}
}

func (s *server) start(e engine.Start, out *engine.Out) {
	if !e.Disk.Get(diskAcceptors, &s.acceptors) {
		if !s.Joining {
			servers := s.Founders(s.ID.Letter())
			s.acceptors = servers[len(servers)-1].Index()
		}
		out.Persist(diskAcceptors, s.acceptors)
	}
	e.Disk.Get(diskAcceptor, &s.acceptor)
	e.Disk.Get(diskBallot, &s.ballot)
	out.Remember(memoStarted, "", 0)
	if e.Restart && !e.LostDisk {
		remember(out, memoRecovered, s.Voted, "")
	}
	if e.Restart && s.Params.ForgetsPromise && !s.outside() {
		out.Note("% has forgotten any promises that it made before the crash: it persists only the proposals that it accepts.", s.ID)
	}
	s.heard = make([]int, s.acceptors)
	if s.outside() {
		s.requestChosen(out)
	}
}

// outside reports whether the server joined late and so is not an acceptor.
func (s *server) outside() bool { return s.ID.Index() > s.acceptors }

// others returns the other acceptors.
func (s *server) others() []engine.NodeID {
	ids := make([]engine.NodeID, 0, s.acceptors)
	for i := 1; i <= s.acceptors; i++ {
		if id := engine.ID(s.ID.Letter(), i); id != s.ID {
			ids = append(ids, id)
		}
	}
	return ids
}

// quorum returns the quorum size. Any two quorums intersect, unless half-quorum is injected.
func (s *server) quorum() int {
	if s.Params.HalfQuorum {
		return max(1, s.acceptors/2)
	}
	return majority(s.acceptors)
}

func majority(of int) int { return of/2 + 1 }
