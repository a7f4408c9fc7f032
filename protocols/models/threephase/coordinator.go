package threephase

import (
	"math/bits"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/internal/commitstage"
	"quorumlab/protocols/kit/bank"
	"quorumlab/protocols/kit/lives"
	"quorumlab/protocols/kit/wal"
)

// diskLife is how often the coordinator has started.
const diskLife = "life"

// A coordinator opens transactions, collects votes, sees to it that nobody is uncertain any more, and commits.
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
	txs   []tx          // undecided, in the order of their IDs
	known bank.Outcomes // committed, or aborted after the precommit record; what is in neither is aborted
}

// A tx is a transaction under way.
type tx struct {
	ID    bank.ID
	Name  string
	Moves []bank.Move
	Op    engine.OpID // the command that waits for the outcome; 0 for none

	Committable bool   // all have voted yes, and that is written down
	Missing     uint32 // a bit for each participant, by its place, whose vote, or, once committable, whose Ack has not come
	Was         bool   // it was committable when the coordinator started: the others may have decided since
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
	case voteTimeout:
		c.lacksVotes(e.ID, out)
	case ackTimeout:
		c.lacksAcks(e.ID, out)
	case StateRequest:
		c.tell(in.From, e, out)
	case State:
		c.learn(in.From, e, out)
	case inDoubt:
		c.askAgain(e.ID, out)
	}
}

// start takes up what a crash interrupted: precommit records without an outcome.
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
	case e.Restart && len(c.txs) == 0:
		out.Note("% restarts and finds no unresolved precommit record in its log. Any undecided transaction is presumed aborted.", c.ID)
	}
	for i := range c.txs {
		t := &c.txs[i]
		t.Was, t.Op = true, 0
		out.Note("% restarts and finds a precommit record for % but no decision. The participants may have decided without it, so it asks them.", c.ID, t.Name)
		c.ask(t, out)
	}
	c.sessions.Recover(e.Disk, func(id bank.ID) (committed, known bool) {
		_, open := c.find(id)
		k, logged := c.known.Find(id)
		return logged && c.known[k].Committed, !open
	}, out)
}

// nextID is the ID of the next transaction that the coordinator begins.
func (c *coordinator) nextID() bank.ID { return bank.ID{By: c.ID, Life: c.life, N: c.opened + 1} }

// begin opens a transaction: it asks all participants for their votes.
func (c *coordinator) begin(op engine.OpID, e bank.Begin, out *engine.Out) {
	if why := e.Refusal(c.Members); why != "" {
		out.Note("% rejects the transaction: %.", c.ID, bank.Refused{Why: why}.Text())
		c.sessions.Respond(op, c.nextID(), bank.Refused{Why: why}, out)
		return
	}
	c.opened++
	t := tx{ID: bank.ID{By: c.ID, Life: c.life, N: c.opened}, Name: e.Name(c.opened), Moves: e.Changes(), Op: op}
	t.Missing = bank.Everyone(t.Moves)
	all := bank.Participants(nil, t.Moves)
	if out.Explains() {
		out.Note("% begins % (%) and sends Prepare to %.", c.ID, t.Name, bank.MovesInWords(t.Moves), bank.NamesOf(all))
	}
	c.txs = append(c.txs, t)
	out.Broadcast(all, bank.Prepare{ID: t.ID, Tx: t.Name, Moves: t.Moves})
	out.SetTimer(voteTimeout{t.ID}, c.Params.Votes)
}

func (c *coordinator) find(id bank.ID) (int, bool) {
	return slices.BinarySearchFunc(c.txs, id, func(t tx, id bank.ID) int { return t.ID.Compare(id) })
}

// vote counts a vote. The last yes ends the first phase, a no the transaction.
func (c *coordinator) vote(from engine.NodeID, e bank.Vote, out *engine.Out) {
	i, ok := c.find(e.ID)
	switch {
	case !ok || c.txs[i].Committable:
		out.Aside("% ignores a late vote from %.", c.ID, from)
	case !e.Yes:
		out.Note("% voted no on %, so % aborts it.", from, e.Tx, c.ID)
		out.Chapter("% votes no", from)
		c.abort(i, from.String()+" voted no", out)
	case c.answered(i, from):
		c.precommit(i, out)
	default:
		t := &c.txs[i]
		all := len(bank.Participants(nil, t.Moves))
		out.Note("% receives %'s yes vote on % and has % of %.", c.ID, from, t.Name, all-bits.OnesCount32(t.Missing), all)
	}
}

// answered takes an answer, and tells whether it was the last.
func (c *coordinator) answered(i int, from engine.NodeID) bool {
	t := &c.txs[i]
	t.Missing &^= bank.BitOf(bank.Participants(nil, t.Moves), from)
	return t.Missing == 0
}

func (c *coordinator) lacksVotes(id bank.ID, out *engine.Out) {
	if i, ok := c.find(id); ok && !c.txs[i].Committable {
		if out.Explains() {
			out.Note("% times out waiting for % to vote on %. No participant can have committed, so it aborts.",
				c.ID, bank.NamesOf(c.missing(&c.txs[i])), c.txs[i].Name)
		}
		c.abort(i, "the coordinator timed out waiting for a vote", out)
	}
}

// missing are those whose vote, or Ack, has not come.
func (c *coordinator) missing(t *tx) (ids []engine.NodeID) {
	for i, id := range bank.Participants(nil, t.Moves) {
		if t.Missing&(1<<i) != 0 {
			ids = append(ids, id)
		}
	}
	return ids
}

// precommit is the phase that two-phase commit does not have: before anybody commits, all hear that all have voted yes.
func (c *coordinator) precommit(i int, out *engine.Out) {
	t := &c.txs[i]
	out.CancelTimer(voteTimeout{t.ID})
	out.Note("All participants voted yes on %. % logs a precommit record and sends PreCommit.", t.Name, c.ID)
	if t.ID.N == 1 { // later transactions are routine
		out.Chapter("% sends PreCommit", c.ID)
	}
	id := t.ID
	c.write(bank.Record{Kind: bank.Readying, ID: id, Tx: t.Name, Moves: t.Moves}, out)
	i, _ = c.find(id)
	t = &c.txs[i]
	out.Broadcast(bank.Participants(nil, t.Moves), PreCommit{t.ID, t.Name})
	if c.Params.SkipsAcks {
		out.Note("% does not wait for Acks.", c.ID)
		commitstage.Guessed(out, "commits without waiting for Acks")
		c.commit(i, out)
		return
	}
	out.SetTimer(ackTimeout{t.ID}, c.Params.Acks)
}

// ack counts an Ack.
func (c *coordinator) ack(from engine.NodeID, e Ack, out *engine.Out) {
	commitstage.HandlesAck(out, e.ID)
	i, ok := c.find(e.ID)
	if !ok || c.txs[i].Was {
		out.Aside("% ignores a late Ack from %.", c.ID, from)
		return
	}
	if !c.answered(i, from) {
		out.Aside("% receives %'s Ack for %.", c.ID, from, e.Tx)
		return
	}
	out.Note("Every participant has acknowledged PreCommit for %, so % commits it.", e.Tx, c.ID)
	c.commit(i, out)
}

// lacksAcks goes on without those who are down: they will ask when they are back.
func (c *coordinator) lacksAcks(id bank.ID, out *engine.Out) {
	if i, ok := c.find(id); ok && !c.txs[i].Was {
		if out.Explains() {
			out.Note("% times out waiting for % to acknowledge PreCommit for %. It treats the silence as a crash and commits.",
				c.ID, bank.NamesOf(c.missing(&c.txs[i])), c.txs[i].Name)
			commitstage.LacksAcks(out, c.missing(&c.txs[i]))
		}
		if id.N > 1 { // the first commit has a chapter anyway
			out.Chapter("% commits without Acks", c.ID)
		}
		c.commit(i, out)
	}
}

func (c *coordinator) commit(i int, out *engine.Out) {
	t := c.end(i, true, out)
	if t.ID.N == 1 {
		out.Chapter("% commits", c.ID)
	}
	out.CancelTimer(ackTimeout{t.ID})
	c.sessions.Respond(t.Op, t.ID, bank.Committed{}, out)
	out.Broadcast(bank.Participants(nil, t.Moves), bank.Commit{ID: t.ID, Tx: t.Name})
}

// abort ends what is not committable. There is no record of it: whoever asks about a transaction that is in no record is told
// that it aborted.
func (c *coordinator) abort(i int, why string, out *engine.Out) {
	t := c.txs[i]
	c.txs = slices.Delete(c.txs, i, i+1)
	commitstage.Aborts(out, t.ID)
	c.decided(&t, false, out)
	out.CancelTimer(voteTimeout{t.ID})
	c.sessions.Respond(t.Op, t.ID, bank.Aborted{Why: why}, out)
	out.Broadcast(bank.Participants(nil, t.Moves), bank.Abort{ID: t.ID, Tx: t.Name})
}

// end writes down how a committable transaction has ended.
func (c *coordinator) end(i int, committed bool, out *engine.Out) tx {
	t := c.txs[i]
	kind := bank.Aborting
	if committed {
		kind = bank.Committing
	}
	c.write(bank.Record{Kind: kind, ID: t.ID, Tx: t.Name}, out)
	c.decided(&t, committed, out)
	return t
}

func (c *coordinator) decided(t *tx, committed bool, out *engine.Out) {
	if out.Observes() && !t.Was {
		out.Observe(bank.Decided{ID: t.ID, Tx: t.Name, Committed: committed, Participants: bank.Participants(nil, t.Moves)})
	}
}

// tell says how far the coordinator is.
func (c *coordinator) tell(from engine.NodeID, e StateRequest, out *engine.Out) {
	is, was := Aborted, false
	k, known := c.known.Find(e.ID)
	i, open := c.find(e.ID)
	switch {
	case open && c.txs[i].Was:
		is, was = Committable, true
		out.Note("% asks about %, but % restarted after sending PreCommit and does not know the outcome.", from, e.Tx, c.ID)
	case open:
		is = Collecting
		out.Note("% asks about %. % replies that it is still running and will decide.", from, e.Tx, c.ID)
	case known && c.known[k].Committed:
		is = Committed
		out.Note("% tells % that % committed.", c.ID, from, e.Tx)
	case known:
		out.Note("% tells % that % aborted.", c.ID, from, e.Tx)
	default:
		out.Note("% has no record of %. Under presumed abort, it tells % that the transaction aborted.", c.ID, e.Tx, from)
	}
	out.Send(from, State{e.ID, e.Tx, is, was})
}

// ask asks the participants what has become of a transaction meanwhile.
func (c *coordinator) ask(t *tx, out *engine.Out) {
	out.Broadcast(bank.Participants(nil, t.Moves), StateRequest{t.ID, t.Name})
	out.SetTimer(inDoubt{t.ID}, c.Params.Doubt)
}

func (c *coordinator) askAgain(id bank.ID, out *engine.Out) {
	if i, ok := c.find(id); ok && c.txs[i].Was {
		out.Aside("% still does not know the outcome of % and asks again.", c.ID, c.txs[i].Name)
		c.ask(&c.txs[i], out)
	}
}

// learn takes over an outcome that the others have come to.
func (c *coordinator) learn(from engine.NodeID, e State, out *engine.Out) {
	i, ok := c.find(e.ID)
	if !ok || !c.txs[i].Was || e.Is != Committed && e.Is != Aborted {
		out.Aside("% learns nothing new about % from this response.", c.ID, e.Tx)
		return
	}
	out.Note("% learns from % that % %.", c.ID, from, e.Tx, e.Is.String())
	c.end(i, e.Is == Committed, out)
	if e.Is == Committed {
		c.sessions.Respond(0, e.ID, bank.Committed{}, out)
	} else {
		c.sessions.Respond(0, e.ID, bank.Aborted{Why: "the participants decided without the coordinator"}, out)
	}
	out.CancelTimer(inDoubt{e.ID})
}

// write puts a record into the log and carries it out.
func (c *coordinator) write(r bank.Record, out *engine.Out) {
	c.log.Append(r, out)
	c.redo(r)
	r.Remember(c.log.Full(len(c.known)), out)
	if c.log.Full(len(c.known)) {
		c.log.Checkpoint(&decisions{c.committable(), c.known}, out)
	}
}

// committable are the transactions under way that outlive a crash.
func (c *coordinator) committable() []tx {
	return slices.DeleteFunc(slices.Clone(c.txs), func(t tx) bool { return !t.Committable })
}

// redo carries out a record: when it is written, and again after a crash.
func (c *coordinator) redo(r bank.Record) {
	i, open := c.find(r.ID)
	if r.Kind == bank.Readying {
		if !open {
			c.txs = order.Insert(c.txs, i, tx{ID: r.ID, Name: r.Tx, Moves: r.Moves})
		}
		c.txs[i].Committable, c.txs[i].Missing = true, bank.Everyone(r.Moves)
		return
	}
	if open {
		c.txs = slices.Delete(c.txs, i, i+1)
	}
	c.known.Add(bank.Outcome{ID: r.ID, Tx: r.Tx, Committed: r.Kind == bank.Committing})
}

// Settled are the outcomes that the coordinator has on its disk.
func (c *coordinator) Settled() bank.Outcomes { return c.known }

// Knows tells whether a transaction that matches has ended like that.
func (c *coordinator) Knows(committed bool, match func(tx string) bool) bool {
	return c.known.Has(committed, match)
}

// Busy tells whether a transaction is under way.
func (c *coordinator) Busy() bool { return len(c.txs) > 0 }
