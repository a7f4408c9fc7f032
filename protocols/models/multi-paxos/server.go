package multipaxos

import (
	"math/bits"

	"quorumlab/protocols/engine"
)

// The timers.
type (
	election  struct{} // election timeout
	heartbeat struct{} // heartbeat interval
)

// Disk keys.
const (
	diskBallot  = "ballot"  // an int
	diskVotes   = "votes"   // a log of Votes, oldest first
	diskMembers = "members" // an int: the number of acceptors, counting from n1
)

// A status is a server's role in its ballot.
type status uint8

const (
	acceptor status = iota
	preparing
	leader
)

// A set is a set of servers: bit i is n<i>.
type set uint16

func (s set) with(id engine.NodeID) set { return s | 1<<id.Index() }
func (s set) has(id engine.NodeID) bool { return s&(1<<id.Index()) != 0 }
func (s set) size() int                 { return bits.OnesCount16(uint16(s)) }

// A slot is one position in the log. A learned value overwrites the accepted one. Reporting it in a promise is safe, because no other
// value can be chosen for the slot.
type slot struct {
	ballot int    // ballot of the last accepted proposal, or 0
	value  string // the accepted or chosen value
	chosen bool   // whether value is known to be chosen

	voters set         // leader only, until chosen: acceptors in the current ballot
	op     engine.OpID // leader only, until chosen: the pending Propose command
}

// A server is a proposer, acceptor and learner. ballot is the highest that it has promised or started.
type server struct {
	engine.Config[Params]
	members int
	ballot  int
	log     []slot // log[0] is slot 1
	known   int    // all slots up to here are known to be chosen; derived from log

	status   status
	promises set    // during phase 1: servers that have promised
	found    []Vote // during phase 1: the highest-ballot vote reported for each slot, sorted by slot
}

// Step handles one input.
func (s *server) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		s.start(e, out)
	case election:
		s.timeout(out)
	case heartbeat:
		s.beat(out)
	case Prepare:
		s.promise(in.From, e, out)
	case Promise:
		s.promised(in.From, e, out)
	case Accept:
		s.accept(in.From, e, out)
	case Accepted:
		s.accepted(in.From, e, out)
	case Nack:
		s.refused(in.From, e, out)
	case Beat:
		s.follow(in.From, e, out)
	case Learn:
		s.sendChosen(in.From, e, out)
	case Learned:
		s.learn(in.From, e, out)
	case Propose:
		s.propose(in.Op, e, out)
	case Campaign:
		s.campaign(in.Op, out)
	}
}

// start recovers the server's state from disk. Membership is fixed when the cluster is created; a server added later is only a
// learner.
func (s *server) start(e engine.Start, out *engine.Out) {
	e.Disk.Get(diskBallot, &s.ballot)
	for _, v := range engine.Records[Vote](e.Disk, diskVotes) {
		s.storeVote(v)
	}
	if !e.Disk.Get(diskMembers, &s.members) {
		if !s.Joining {
			s.members = len(s.Founders('n'))
		}
		out.Persist(diskMembers, s.members)
	}
	switch {
	case s.outside():
		out.Note("% starts as a learner only: it is not a cluster member.", s.ID)
	case s.last() > 0:
		out.Note("% recovers from disk: ballot % and accepted values up to slot %.", s.ID, s.ballot, s.last())
	case e.Restart:
		out.Note("% restarts with ballot %. It has not accepted a value yet.", s.ID, s.ballot)
	}
	s.resetElectionTimer(out)
}

// resetElectionTimer starts a new election timeout.
func (s *server) resetElectionTimer(out *engine.Out) {
	if s.Params.Timers {
		out.SetTimerIn(election{}, s.Params.Election)
	} else {
		out.CancelTimer(election{})
	}
}

func (s *server) outside() bool { return s.ID.Index() > s.members }

// others returns the other acceptors.
func (s *server) others() []engine.NodeID {
	ids := make([]engine.NodeID, 0, s.members)
	for i := 1; i <= s.members; i++ {
		if id := engine.ID('n', i); id != s.ID {
			ids = append(ids, id)
		}
	}
	return ids
}

func (s *server) majority(of set) bool { return of.size() > s.members/2 }

func (s *server) last() int { return len(s.log) }

// at returns a slot, extending the log if necessary.
func (s *server) at(number int) *slot {
	for len(s.log) < number {
		s.log = append(s.log, slot{})
	}
	return &s.log[number-1]
}

func (s *server) storeVote(v Vote) {
	x := s.at(v.Slot)
	x.ballot, x.value = v.Ballot, v.Value
}

// checkBallot adopts a request's ballot, or sends Nack and returns false if it is lower than the promised one.
func (s *server) checkBallot(from engine.NodeID, ballot int, out *engine.Out) bool {
	if ballot < s.ballot {
		out.Note("% rejects ballot % from %: it has promised ballot %.", s.ID, ballot, from, s.ballot)
		out.Send(from, Nack{s.ballot})
		return false
	}
	s.adoptBallot(from, ballot, out)
	return true
}

// adoptBallot promises another server's higher ballot and abandons this server's own.
func (s *server) adoptBallot(from engine.NodeID, ballot int, out *engine.Out) {
	if ballot <= s.ballot {
		return
	}
	if s.status != acceptor {
		out.Note("% sees ballot % from % and abandons its own ballot %.", s.ID, ballot, from, s.ballot)
		out.Chapter("% is preempted", s.ID)
		s.giveUp(out)
	}
	s.ballot = ballot
	out.Persist(diskBallot, ballot)
}
