package chubby

import (
	"slices"

	"quorumlab/protocols/engine"
)

// server is a file server whose files are protected by Chubby locks. It has no session.
type server struct {
	engine.Config[Params]
	Store
	checking []clientWrite
	master   engine.NodeID // the presumed master
	silent   bool          // that replica has not responded since it was last asked
	earlier  []Guard       // the last write of each earlier generation, whose response may have been lost
}

// A Store is the file server's durable state.
type Store struct {
	Guards       []Guard
	Taken, Stale int // writes accepted and rejected
}

// A Guard is the file server's state for one lock.
type Guard struct {
	Lock   string
	Newest int // the highest generation seen
	Last   int // call ID of the last write accepted in that generation
	Value  string
}

// A clientWrite is a write request and its sender.
type clientWrite struct {
	From engine.NodeID
	WriteRequest
}

func (a *clientWrite) reply(stale bool) Reply { return Reply{a.Session, a.N, stale} }

const storeKey = "store"

func (s *server) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		e.Disk.Get(storeKey, &s.Store)
		s.master = s.Of('n')[0]
	case WriteRequest:
		s.write(clientWrite{in.From, e}, out)
	case NotMaster:
		if s.master, s.silent = e.Master, false; s.master == 0 {
			s.master = s.nextReplica(in.From)
		}
	case Answer:
		s.silent = false
		i := slices.IndexFunc(s.checking, func(a clientWrite) bool { return a.Lock == e.Lock && a.Generation == e.Generation && a.N == e.N })
		if i < 0 {
			return
		}
		a := s.checking[i]
		s.checking = slices.Delete(slices.Clone(s.checking), i, i+1)
		if e.OK {
			s.accept(a, out)
		} else {
			out.Note("% rejects the write: the master reports that the sequencer for generation % of lock % is no longer valid.", s.ID, e.Generation, e.Lock)
			s.reject(a, out)
		}
	}
}

// nextReplica returns the replica to try after id.
func (s *server) nextReplica(id engine.NodeID) engine.NodeID {
	all := s.Of('n')
	return all[(slices.Index(all, id)+1)%len(all)]
}

func (s *server) write(a clientWrite, out *engine.Out) {
	g := s.guard(a.Lock)
	switch {
	case a.Generation == g.Newest && a.N == g.Last,
		a.Generation < g.Newest && s.Params.fences() && slices.Contains(s.earlier, Guard{a.Lock, a.Generation, a.N, a.Value}):
		out.Send(a.From, a.reply(false))
	case a.Generation < g.Newest && s.Params.fences():
		out.Note("% rejects the write of \"%\": its sequencer is for generation %, and % has already seen generation %.", s.ID, a.Value, a.Generation, s.ID, g.Newest)
		s.reject(a, out)
	case s.Params.Checks == checksCell && s.Params.fences():
		if !slices.ContainsFunc(s.checking, func(o clientWrite) bool { return o == a }) {
			s.checking = append(slices.Clip(s.checking), a)
		} else if s.silent { // the client's retry is the server's timeout
			s.master = s.nextReplica(s.master)
		}
		s.silent = true
		out.Send(s.master, Call{Do: checkSequencer, N: a.N, Lock: a.Lock, Generation: a.Generation})
	default:
		s.accept(a, out)
	}
}

// accept applies a write, unless a newer one arrived while the cell was checking its sequencer.
func (s *server) accept(a clientWrite, out *engine.Out) {
	g := s.guard(a.Lock)
	switch {
	case a.Generation < g.Newest && s.Params.fences():
		s.reject(a, out)
		return
	case a.Generation == g.Newest && a.N <= g.Last:
		return // superseded by a later call from the same client
	}
	out.Note("% accepts the write of \"%\" with generation %.", s.ID, a.Value, a.Generation)
	out.Observe(Taken{a.Lock, a.Generation})
	if a.Generation < g.Newest {
		out.Chapter("A stale write gets in")
		remember(memoOverwrote, a.From, a.Lock, a.Generation, out)
	} else {
		remember(memoAccepted, a.From, a.Lock, a.Generation, out)
	}
	s.Taken++
	if a.Generation > g.Newest && g.Newest > 0 && s.Params.Renew { // otherwise clients don't retry
		s.earlier = append(s.earlier, *g)
	}
	if g.Value = a.Value; a.Generation >= g.Newest {
		g.Newest, g.Last = a.Generation, a.N
	}
	out.Persist(storeKey, s.Store)
	out.Send(a.From, a.reply(false))
}

func (s *server) reject(a clientWrite, out *engine.Out) {
	s.Stale++
	remember(memoFenced, a.From, a.Lock, a.Generation, out)
	out.Chapter("A stale write is fenced")
	out.Persist(storeKey, s.Store)
	out.Send(a.From, a.reply(true))
}

func (s *server) guard(lock string) *Guard {
	i := slices.IndexFunc(s.Guards, func(g Guard) bool { return g.Lock == lock })
	if i < 0 {
		s.Guards = append(s.Guards, Guard{Lock: lock})
		i = len(s.Guards) - 1
	}
	return &s.Guards[i]
}
