package chain

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/storeanswer"
	"quorumlab/protocols/kit/lives"
)

// A server is a replica. Its state is the history of the updates that it has applied.
type server struct {
	engine.Config[Params]
	hist       []Record
	committed  int           // length of the prefix known to be committed; the rest is the paper's Sent list
	prev, next engine.NodeID // prev is 0 at the head, and next is 0 at the tail
	joining    bool          // added, and waiting for the state transfer
	restarted  bool          // it has come back from a crash without its history, which a fail-stop server never does

	// Requests from clients that learned of a reconfiguration before this server did.
	updates []UpdateMsg
	queries []QueryMsg
}

func (s *server) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		s.restarted = e.Restart
		s.start(out)
	case UpdateMsg:
		s.update(in.From, e, out)
	case QueryMsg:
		s.query(e, out)
	case Ack:
		if in.From == s.next {
			s.acked(e.No, out)
		}
	case Ping:
		out.Send(in.From, Pong{})
	case Head:
		s.becomeHead(out)
	case Tail:
		s.becomeTail(out)
	case Predecessor:
		s.prev = e.Server
		out.Send(in.From, Received{len(s.hist)})
	case Successor:
		s.setSuccessor(e, out)
	case Copied:
		s.copied(e, out)
	}
}

// start finds the server's neighbors. The initial chain is in ID order.
func (s *server) start(out *engine.Out) {
	if s.Joining {
		s.joining = true
		out.Send(s.Of('m')[0], Join{})
		return
	}
	all := s.Of('n')
	at := slices.Index(all, s.ID)
	if at > 0 {
		s.prev = all[at-1]
	}
	if at+1 < len(all) {
		s.next = all[at+1]
	}
}

// update applies an update from a client (at the head) or from the predecessor.
func (s *server) update(from engine.NodeID, e UpdateMsg, out *engine.Out) {
	switch {
	case e.No == 0 && s.prev != 0:
		s.updates = append(slices.Clone(s.updates), e)
		return
	case e.No == 0:
		if e.No = find(s.hist, e.Record.Request); e.No == 0 {
			e.No = len(s.hist) + 1
		}
	case from != s.prev || e.No > len(s.hist)+1:
		return // sent under an earlier configuration
	}
	if e.No == len(s.hist)+1 {
		s.hist = append(s.hist, e.Record)
		s.note(e, out)
	}
	switch {
	case s.joining:
		return
	case s.next != 0:
		out.Send(s.next, e)
		return
	}
	s.reply(e.Record.Request, "", out)
	s.acked(len(s.hist), out)
}

func (s *server) note(e UpdateMsg, out *engine.Out) {
	few := e.No < 20
	switch {
	case s.joining:
	case s.next == 0:
		out.NoteOne(few, "%, the tail, commits % and acknowledges it to %.", s.ID, e.Record.text(), e.Record.Request.Client)
	default:
		out.NoteOne(few, "% applies % and forwards it to %.", s.ID, e.Record.text(), s.next)
	}
}

func (s *server) reply(r Request, value string, out *engine.Out) {
	storeanswer.Respond(out, r.Client, "")
	out.Send(r.Client, Reply{r, value})
}

// acked records the tail's progress and forwards it toward the head.
func (s *server) acked(no int, out *engine.Out) {
	if no > s.committed {
		s.committed = min(no, len(s.hist)) // after a restart, an Ack can cover updates that the server has lost
	}
	if s.prev != 0 {
		out.Send(s.prev, Ack{s.committed})
	}
}

// query serves a read at the tail, and queues it on any other server.
func (s *server) query(e QueryMsg, out *engine.Out) {
	if (s.next != 0 || s.joining) && !s.Params.ReadsAnywhere {
		s.queries = append(slices.Clone(s.queries), e)
		return
	}
	value := s.value(e.Key)
	out.NoteOne(lives.Count(e.Request.N) < 20, "% serves %'s query for % and returns %.", s.ID, e.Request.Client, e.Key, textOf(value))
	s.reply(e.Request, value, out)
}

// value returns the latest value of key.
func (s *server) value(key string) string {
	for i := len(s.hist) - 1; i >= 0; i-- {
		if s.hist[i].Key == key {
			return s.hist[i].Value
		}
	}
	return ""
}

// becomeHead makes the server the head. Updates that the old head had not forwarded are lost, but none of them was acknowledged.
func (s *server) becomeHead(out *engine.Out) {
	if s.prev != 0 {
		out.Chapter("% is the head", s.ID)
		out.Note("% becomes the head.", s.ID)
		out.Remember(relinkedTopic, newHead, 0)
		out.Remember(unlinkedTopic, "", int64(s.prev))
	}
	s.prev = 0
	waiting := s.updates
	s.updates = nil
	for _, e := range waiting {
		s.update(0, e, out)
	}
}

// becomeTail makes the server the tail. That commits its whole history, so it replies to the waiting clients.
func (s *server) becomeTail(out *engine.Out) {
	if s.next != 0 {
		out.Chapter("% is the tail", s.ID)
		out.Note("% becomes the tail, which commits all of its pending updates.", s.ID)
		out.Remember(relinkedTopic, newTail, 0)
		out.Remember(unlinkedTopic, "", int64(s.next))
	}
	s.next = 0
	for _, r := range s.hist[s.committed:] {
		s.reply(r.Request, "", out)
	}
	s.acked(len(s.hist), out)
	waiting := s.queries
	s.queries = nil
	for _, e := range waiting {
		s.query(e, out)
	}
}

// setSuccessor switches to a new successor and resends the part of the Sent list that it is missing.
func (s *server) setSuccessor(e Successor, out *engine.Out) {
	out.Remember(unlinkedTopic, "", int64(s.next))
	s.next = e.Server
	missing := s.hist[min(e.No, len(s.hist)):]
	if s.Params.ForgetsSent {
		s.committed, missing = len(s.hist), nil
	}
	out.Remember(relinkedTopic, s.next.String(), int64(len(missing)))
	switch len(missing) {
	case 0:
	case 1:
		out.Note("% sends its new successor % the missing update %.", s.ID, s.next, missing[0].text())
	default:
		out.Note("% sends its new successor % the % updates that it is missing.", s.ID, s.next, len(missing))
	}
	for i, r := range missing {
		out.Send(s.next, UpdateMsg{len(s.hist) - len(missing) + i + 1, r})
	}
	if e.Joins {
		out.Send(s.next, Copied{s.committed})
	}
}

// copied completes the state transfer and makes the added server the tail.
func (s *server) copied(e Copied, out *engine.Out) {
	if !s.joining {
		return
	}
	out.Chapter("% is the tail", s.ID)
	out.Note("% completes the state transfer and becomes the tail.", s.ID)
	out.Remember(joinedTopic, "", int64(len(s.hist)))
	s.joining, s.committed = false, e.Known
	out.Send(s.Of('m')[0], Join{Ready: true})
	s.becomeTail(out)
}

// find returns the sequence number of a request or of a later one from the same client, or 0 if there is none. It relies on each client
// having one request in flight.
func find(hist []Record, r Request) int {
	for i := len(hist) - 1; i >= 0; i-- {
		if hist[i].Request.Client == r.Client {
			if hist[i].Request.N >= r.N {
				return i + 1
			}
			return 0
		}
	}
	return 0
}
