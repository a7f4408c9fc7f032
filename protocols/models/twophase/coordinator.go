package twophase

import (
	"slices"
	"sort"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/kit/bank"
	"quorumlab/protocols/kit/lives"
	"quorumlab/protocols/kit/wal"
)

// diskLife is how often the coordinator has started.
const diskLife = "life"

// A coordinator opens transactions, collects votes, decides, and sees to it that all hear of it.
type coordinator struct {
	engine.Config[Params]
	decisions
	log    wal.Log[bank.Record]
	life   uint32
	opened uint32 // in this life

	sessions bank.Sessions
}

// decisions are what a coordinator must not forget, and what it is about to decide.
type decisions struct {
	txs   []tx          // undecided, or committed and not acknowledged by all, in the order of their IDs
	known bank.Outcomes // of transactions that participants opened: all of them, since nobody acknowledges
}

// A tx is a transaction under way.
type tx struct {
	ID        bank.ID
	Name      string
	Moves     []bank.Move
	Op        engine.OpID // the command that waits for the outcome; 0 for none
	Committed bool
	Missing   uint32 // a bit for each participant, by its place, whose vote, or, once committed, whose Ack has not come
	Resent    bool   // Commit was sent again
}

// Step is one input.
func (c *coordinator) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		c.start(e, out)
	case bank.Begin:
		c.begin(in.Op, e, out)
	case bank.TransferRequest:
		if c.sessions.Admit(in.From, e, c.nextID(), out) {
			c.begin(0, bank.Begin{Tx: e.Tx, Moves: e.Moves}, out)
		}
	case bank.Vote:
		c.vote(in.From, e, out)
	case Ack:
		c.ack(in.From, e, out)
	case Inquire:
		c.inquire(in.From, e, out)
	case voteTimeout:
		c.lacksVotes(e.ID, out)
	case resend:
		c.resend(e.ID, out)
	}
}

// start takes up what a crash interrupted: commit records without an end record.
func (c *coordinator) start(e engine.Start, out *engine.Out) {
	e.Disk.Get(diskLife, &c.life)
	c.life = lives.Next(e, c.life)
	out.Persist(diskLife, &c.life)
	c.log, _ = wal.Open[bank.Record](e.Disk, &c.decisions)
	for _, r := range c.log {
		c.redo(r)
	}
	switch {
	case e.Restart && e.Disk.Empty():
		out.Note("% restarts with an empty disk and has no record of its earlier decisions.", c.ID)
	case e.Restart && len(c.txs) == 0 && len(c.known) > 0:
		out.Note("% restarts and recovers its decisions from the log. Any undecided transaction is aborted.", c.ID)
	case e.Restart && len(c.txs) == 0:
		out.Note("% restarts and finds no unfinished commit in its log. Any undecided transaction is presumed aborted.", c.ID)
	}
	for _, t := range slices.Clone(c.txs) { // an abort removes its transaction
		c.resume(&t, out)
	}
	c.sessions.Recover(e.Disk, func(id bank.ID) (committed, known bool) {
		_, committed = c.find(id)
		return committed, true
	}, out)
}

// nextID is the ID of the next transaction that the coordinator begins.
func (c *coordinator) nextID() bank.ID { return bank.ID{By: c.ID, Life: c.life, N: c.opened + 1} }

// begin opens a transaction: it asks all participants for their votes.
func (c *coordinator) begin(op engine.OpID, e bank.Begin, out *engine.Out) {
	why := e.Refusal(c.Members)
	if why == "" && c.Params.Opens == byParticipant {
		why = "with opens=participant a transaction must begin at one of its participants"
	}
	if why != "" {
		out.Note("% rejects the transaction: %.", c.ID, bank.Refused{Why: why}.Text())
		c.sessions.Respond(op, c.nextID(), bank.Refused{Why: why}, out)
		return
	}
	c.opened++
	t := tx{ID: bank.ID{By: c.ID, Life: c.life, N: c.opened}, Name: e.Name(c.opened), Moves: e.Changes(), Op: op}
	if out.Explains() {
		out.Note("% begins % (%) and sends Prepare to %.", c.ID, t.Name, bank.MovesInWords(t.Moves), bank.NamesOf(bank.Participants(nil, t.Moves)))
	}
	c.ask(t, 0, out)
}

// ask asks participants to prepare: all but the one whose vote has opened the transaction, zero for none.
func (c *coordinator) ask(t tx, voted engine.NodeID, out *engine.Out) {
	var room, rest [bank.ParticipantsMax]engine.NodeID
	all := bank.Participants(room[:0], t.Moves)
	asked := bank.Others(rest[:0], all, voted)
	t.Missing = bank.Everyone(t.Moves) &^ bank.BitOf(all, voted)
	c.insert(t)
	out.Broadcast(asked, bank.Prepare{ID: t.ID, Tx: t.Name, Moves: t.Moves, Oldest: c.oldest()})
	out.SetTimer(voteTimeout{t.ID}, c.Params.Votes)
}

// oldest is the first transaction of the coordinator's own that is not over.
func (c *coordinator) oldest() bank.ID {
	if len(c.txs) > 0 && c.txs[0].ID.By == c.ID {
		return c.txs[0].ID
	}
	return c.nextID()
}

func (c *coordinator) find(id bank.ID) (int, bool) {
	return sort.Find(len(c.txs), func(i int) int { return id.Compare(c.txs[i].ID) })
}

func (c *coordinator) insert(t tx) {
	i, _ := c.find(t.ID)
	c.txs = order.Insert(c.txs, i, t)
}

func (c *coordinator) drop(id bank.ID) {
	if i, ok := c.find(id); ok {
		c.txs = slices.Delete(c.txs, i, i+1)
	}
}

// write puts a record into the log and carries it out.
func (c *coordinator) write(r bank.Record, out *engine.Out) {
	if !c.Params.ForgetsDecision {
		c.log.Append(r, out)
	}
	c.redo(r)
	r.Remember(c.log.Full(len(c.known)), out)
	if c.log.Full(len(c.known)) {
		c.log.Checkpoint(&decisions{c.committed(), c.known}, out)
	}
}

// committed are the transactions under way that outlive a crash, without what does not.
func (c *coordinator) committed() []tx {
	var ts []tx
	for _, t := range c.txs {
		if t.Committed {
			t.Op, t.Resent, t.Missing = 0, false, bank.Everyone(t.Moves)
			ts = append(ts, t)
		}
	}
	return ts
}

// redo carries out a record: when it is written, and again after a crash.
func (c *coordinator) redo(r bank.Record) {
	own := r.ID.By == c.ID
	c.drop(r.ID)
	switch {
	case r.Kind == bank.Committing && own:
		c.insert(tx{ID: r.ID, Name: r.Tx, Moves: r.Moves, Committed: true, Missing: bank.Everyone(r.Moves)})
	case r.Kind != bank.Ending && !own:
		c.known.Add(bank.Outcome{ID: r.ID, Tx: r.Tx, Committed: r.Kind == bank.Committing})
	}
}
