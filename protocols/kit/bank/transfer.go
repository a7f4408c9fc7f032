package bank

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
)

// Transfer makes a client ask the coordinator for a transaction, and retry until it learns the outcome. The transaction is named after the
// operation: the run's third operation is t3.
type Transfer struct {
	From         Account   `help:"account to debit, such as n2.alice" required:"true"`
	To           []Account `help:"accounts to credit, each with the full amount, such as n3.bob or n3.bob,n4.carol" max:"16" required:"true"`
	Amount       int64     `help:"amount to transfer" min:"1" max:"1000000000" required:"true"`
	ReverseEvery int       `help:"keeps a load from emptying an account: with 2, t1 and t2 pay, t3 and t4 pay back, and so on" min:"0" max:"1000"`
}

// BeginOf returns the transaction that an operation asks for, if it is a [Begin] or a [Transfer].
func BeginOf(op engine.OpID, command any) (Begin, bool) {
	t, ok := command.(Transfer)
	if !ok {
		b, ok := command.(Begin)
		return b, ok
	}
	b := Begin{Tx: "t" + strconv.Itoa(int(op)), From: t.From, To: t.To, Amount: t.Amount}
	if t.ReverseEvery > 0 && (int(op)-1)/t.ReverseEvery%2 == 1 {
		return Begin{Tx: b.Tx, Moves: reversed(b.Changes())}, true
	}
	return b, true
}

func reversed(moves []Move) []Move {
	moves = slices.Clone(moves)
	for i := range moves {
		moves[i].Amount = -moves[i].Amount
	}
	return moves
}

// The messages between a client and the coordinator. Op identifies a request and its retries.
type (
	TransferRequest struct {
		Op    engine.OpID
		Tx    string
		Moves []Move
	}
	TransferReply struct {
		Op        engine.OpID
		Tx        string
		Committed bool
		Why       string // it aborted
	}
)

// Label names the transaction.
func (m TransferRequest) Label() string { return m.Tx }

// Label names the transaction and its outcome.
func (m TransferReply) Label() string {
	if m.Committed {
		return m.Tx + " committed"
	}
	return m.Tx + " aborted"
}

// Sessions are the coordinator's durable record of each client's latest transfer. With them, a retry gets the original outcome and starts
// no second transaction, even after the coordinator has forgotten the first or has crashed.
type Sessions struct{ latest []session }

type session struct {
	Client engine.NodeID
	ID     ID
	Done   bool
	Reply  TransferReply
}

const diskSessions = "sessions"

// Admit reports whether a request is new. If so, the coordinator must begin it with this ID.
func (s *Sessions) Admit(from engine.NodeID, e TransferRequest, id ID, out *engine.Out) bool {
	i := slices.IndexFunc(s.latest, func(x session) bool { return x.Client == from })
	switch {
	case i < 0:
		i, s.latest = len(s.latest), append(s.latest, session{})
	case e.Op == s.latest[i].Reply.Op && s.latest[i].Done:
		out.Note("% repeats its response to %: %.", id.By, from, s.latest[i].Reply.Label())
		out.Send(from, s.latest[i].Reply)
		return false
	case e.Op <= s.latest[i].Reply.Op:
		out.Aside("% has already begun %.", id.By, e.Tx)
		return false
	}
	s.latest[i] = session{Client: from, ID: id, Reply: TransferReply{Op: e.Op, Tx: e.Tx}}
	out.Persist(diskSessions, &s.latest)
	return true
}

// Respond gives a transaction's result to the command op that began it or, if op is 0, to the client that asked for it. The result is
// [Committed], [Aborted] or [Refused].
func (s *Sessions) Respond(op engine.OpID, id ID, result any, out *engine.Out) {
	if op != 0 {
		out.Return(op, result)
		return
	}
	i := slices.IndexFunc(s.latest, func(x session) bool { return x.ID == id && !x.Done })
	if i < 0 {
		return
	}
	x := &s.latest[i]
	switch r := result.(type) {
	case Committed:
		x.Reply.Committed = true
	case Aborted:
		x.Reply.Why = r.Why
	case Refused:
		x.Reply.Why = r.Why
	}
	x.Done = true
	out.Persist(diskSessions, &s.latest)
	out.Send(x.Client, x.Reply)
}

// Recover reads the sessions after a restart, and responds to those that the crash interrupted. outcome says what the log implies.
func (s *Sessions) Recover(disk *engine.Disk, outcome func(ID) (committed, known bool), out *engine.Out) {
	disk.Get(diskSessions, &s.latest)
	for _, x := range s.latest {
		switch committed, known := outcome(x.ID); {
		case committed:
			s.Respond(0, x.ID, Committed{}, out)
		case known:
			s.Respond(0, x.ID, Aborted{Why: "the coordinator crashed before it decided"}, out)
		}
	}
}

// transfer starts a client's transfer.
func (c *question) transfer(b *engine.Birth, op engine.OpID, e Transfer, patience engine.Duration, out *engine.Out) {
	if why := (Begin{From: e.From, To: e.To, Amount: e.Amount}).Refusal(b.Members); why != "" {
		out.Note("% rejects the transfer: %.", b.ID, Refused{why}.Text())
		out.Return(op, Refused{why})
		return
	}
	t, _ := BeginOf(op, e)
	c.op, c.request = op, TransferRequest{op, t.Tx, t.Changes()}
	out.Note("% asks % to run the transfer %.", b.ID, CoordinatorID(), t.Tx)
	c.ask(patience, out)
}

// transferred takes the coordinator's response.
func (c *question) transferred(id engine.NodeID, e TransferReply, out *engine.Out) {
	if e.Op != c.op {
		out.Aside("% ignores a late response from %.", id, CoordinatorID())
		return
	}
	out.CancelTimer(Retry{})
	out.Note("% learns that %.", id, e.Label())
	if e.Committed {
		out.Return(c.op, Committed{})
	} else {
		out.Return(c.op, Aborted{e.Why})
	}
	*c = question{}
}
