package sharding

import (
	"strconv"

	"quorumlab/protocols/engine"
)

// A Half is a two-phase commit message about one of a transfer's two keys.
type Half struct {
	Says   Says
	Tx     int // start timestamp, which is also the transaction ID
	Key    string
	Amount int
	At     int // commit timestamp
}

// Says is the type of a two-phase commit message.
type Says int

// The message types, in protocol order.
const (
	prepare Says = iota
	prepared
	refused
	abort
	commit
	committed
)

// Kind returns the message type.
func (m Half) Kind() string {
	return [...]string{"Prepare", "Prepared", "Refused", "Abort", "Commit", "Committed"}[m.Says]
}

// Label returns the key and the amount.
func (m Half) Label() string { return engine.Plain(m.Key) + signed(m.Amount) }

// with returns a copy with another message type.
func (m Half) with(w Says) Half {
	m.Says = w
	return m
}

// A ledger is the coordinator's durable state for atomic transfers.
type ledger struct {
	Reserved int           // timestamps up to this one are reserved
	Open     []transaction // undecided ones are not persisted
	Closed   []Reply       // each client's last result, repeated on a retry
}

// onDiskLedger is the disk key of the ledger.
const onDiskLedger = "ledger"

// A transaction is a transfer that the router coordinates. Each half holds the pending request or the shard's response to it.
type transaction struct {
	Name   Name
	Halves [2]Half
}

// A Lock reserves a key for a transfer. Tx is 0 if the key is unlocked.
type Lock struct{ Tx, Amount int }

// transfer starts two-phase commit, unless the request is a retry of a running or finished transfer.
func (r *router) transfer(n Name, e Transfer, out *engine.Out) {
	for _, c := range r.Closed {
		if c.Name.Client == n.Client && c.Name.N >= n.N {
			if c.Name == n {
				out.Send(n.Client, c)
			}
			return
		}
	}
	for _, t := range r.Open {
		if t.Name == n {
			out.Aside("% ignores the retry because the transfer is already in progress.", r.ID)
			return
		}
	}
	if r.migrating(out) {
		r.close(n, TryAgain{}, out)
		return
	}
	tx := r.nextTimestamp(out)
	r.Open = append(r.Open, transaction{n, [2]Half{{Tx: tx, Key: e.From, Amount: -e.Amount}, {Tx: tx, Key: e.To, Amount: e.Amount}}})
	r.sendPending(out)
}

// sendPending sends every Prepare and Commit that has no response yet.
func (r *router) sendPending(out *engine.Out) {
	for _, t := range r.Open {
		for _, h := range t.Halves {
			if h.Says == prepare || h.Says == commit {
				out.Send(r.place(h.Key, out), h)
			}
		}
		out.SetTimer(resend{}, r.Params.Retry)
	}
}

// onHalf handles a vote or an acknowledgment. Two yes votes commit the transfer, and two acknowledgments finish it.
func (r *router) onHalf(from engine.NodeID, e Half, out *engine.Out) {
	at := 0
	for at < len(r.Open) && r.Open[at].Halves[0].Tx != e.Tx {
		at++
	}
	if at == len(r.Open) {
		if e.Says == prepared {
			out.Note("% has no record of the transfer, so it presumes abort.", r.ID)
			out.Send(from, e.with(abort))
		}
		return
	}
	t := &r.Open[at]
	decided := t.Halves[0].At > 0
	switch {
	case decided && e.Says == prepared:
		e.At = t.Halves[0].At
		out.Send(from, e.with(commit))
		return
	case decided != (e.Says == committed):
		return
	case e.Says == refused:
		out.Note("% aborts the transfer because % voted no.", r.ID, from)
		for _, h := range t.Halves {
			out.Send(r.owner(h.Key), h.with(abort))
		}
		r.end(at, TryAgain{}, out)
		return
	}
	for i := range t.Halves {
		if t.Halves[i].Key == e.Key {
			t.Halves[i].Says = e.Says
		}
	}
	switch {
	case t.Halves[0].Says != t.Halves[1].Says:
	case decided:
		r.end(at, Done{}, out)
	default:
		now := r.nextTimestamp(out)
		for i := range t.Halves {
			t.Halves[i].Says, t.Halves[i].At = commit, now
		}
		r.persistLedger(out)
		out.Note("% commits the transfer because both keys are prepared.", r.ID)
		r.sendPending(out)
	}
}

// end removes a transfer from the open list and responds to its client.
func (r *router) end(at int, result any, out *engine.Out) {
	n := r.Open[at].Name
	r.Open = append(r.Open[:at], r.Open[at+1:]...)
	if len(r.Open) == 0 {
		out.CancelTimer(resend{})
	}
	r.close(n, result, out)
}

// close persists a transfer's result and sends it to the client.
func (r *router) close(n Name, result any, out *engine.Out) {
	reply := Reply{Name: n, Result: result}
	at := 0
	for at < len(r.Closed) && r.Closed[at].Name.Client != n.Client {
		at++
	}
	r.Closed = append(r.Closed[:at:at], r.Closed[min(at+1, len(r.Closed)):]...)
	r.Closed = append(r.Closed, reply)
	r.persistLedger(out)
	out.Send(n.Client, reply)
}

// persistLedger persists the ledger without the undecided transfers, which are presumed aborted after a crash.
func (r *router) persistLedger(out *engine.Out) {
	l := r.ledger
	l.Open = nil
	for _, t := range r.Open {
		if t.Halves[0].At > 0 {
			l.Open = append(l.Open, t)
		}
	}
	out.Persist(onDiskLedger, l)
}

// half handles a two-phase commit message as a participant.
func (s *shard) half(from engine.NodeID, e Half, out *engine.Out) {
	k, _ := s.find(e.Key)
	mine := k.Lock.Tx == e.Tx
	switch e.Says {
	case prepare:
		to, _ := s.redirect(Request{Key: e.Key}, k.Key != "")
		switch {
		case mine:
		case to != 0 || k.Key == s.inFlight && k.Key != "" || k.Lock.Tx > 0 || k.At > e.Tx:
			out.Note("% votes no because of a conflict on %.", s.ID, e.Key)
			out.Send(from, e.with(refused))
			return
		default:
			k.Key, k.Lock = e.Key, Lock{e.Tx, e.Amount}
			s.write(k, out)
			out.Note("% locks % for the transfer and votes yes.", s.ID, e.Key)
		}
		s.sendPrepared(out)
	case commit:
		if mine {
			k.set(k.plus(k.Lock.Amount), e.At)
			out.Note("% commits %=% and releases the lock.", s.ID, e.Key, k.Value)
			s.unlock(k, true, out)
		}
		out.Send(from, e.with(committed))
	case abort:
		if mine {
			out.Note("% aborts the transfer and unlocks %.", s.ID, e.Key)
			s.unlock(k, false, out)
		}
	}
}

// sendPrepared sends a yes vote for every locked key. It is repeated until the decision arrives.
func (s *shard) sendPrepared(out *engine.Out) {
	for _, k := range s.keys {
		if k.Lock.Tx > 0 {
			out.Send(s.Of('r')[0], Half{Says: prepared, Tx: k.Lock.Tx, Key: k.Key, Amount: k.Lock.Amount})
			out.SetTimer(resend{}, s.Params.Retry)
		}
	}
}

// unlock ends a transfer on one key and resumes what was blocked on it.
func (s *shard) unlock(k Entry, done bool, out *engine.Out) {
	out.Observe(Ended{k.Lock.Tx, done})
	k.Lock = Lock{}
	s.write(k, out)
	s.unblock(out)
	if s.inFlight == "" {
		s.migrateNext(out)
	}
	s.stopResend(out)
}

// stopResend cancels retransmission once no key is locked or in flight.
func (s *shard) stopResend(out *engine.Out) {
	for _, k := range s.keys {
		if k.Lock.Tx > 0 || k.Key == s.inFlight {
			return
		}
	}
	out.CancelTimer(resend{})
}

// Ended records that a shard committed (Done) or aborted its half of a transfer.
type Ended struct {
	Tx   int
	Done bool
}

// atomicityCheck checks that no transfer commits on one key and aborts on the other.
type atomicityCheck struct{ Halves []Ended }

func (t *atomicityCheck) Observe(_ engine.NodeID, fact any) error {
	e, is := fact.(Ended)
	if !is {
		return nil
	}
	for i, was := range t.Halves {
		if was.Tx != e.Tx {
			continue
		}
		if was.Done != e.Done {
			return engine.Violated("the transfer with start timestamp %s committed on one key and aborted on the other", strconv.Itoa(e.Tx))
		}
		t.Halves = append(t.Halves[:i], t.Halves[i+1:]...)
		return nil
	}
	t.Halves = append(t.Halves, e)
	return nil
}
