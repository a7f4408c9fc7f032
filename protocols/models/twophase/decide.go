package twophase

import (
	"math/bits"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/commitstage"
	"quorumlab/protocols/kit/bank"
)

// vote counts a vote, and decides when it is the last one, or a no.
func (c *coordinator) vote(from engine.NodeID, e bank.Vote, out *engine.Out) {
	i, ok := c.find(e.ID)
	switch {
	case !ok:
		c.strayVote(from, e, out)
	case c.txs[i].Committed:
		out.Aside("% ignores a duplicate vote from %.", c.ID, from)
	case e.Yes:
		c.count(i, from, out)
	case out.Decide(onNo, e.Tx, optionAbort, func(q *engine.Question) { askNo(q, from) }) == optionCommit:
		out.Note("% voted no on %, but % commits it anyway.", from, e.Tx, c.ID)
		commitstage.Guessed(out, "commits, although "+from.String()+" voted no")
		c.commit(i, out)
	default:
		out.Note("% voted no on %, so % aborts it.", from, e.Tx, c.ID)
		out.Chapter("% votes no", from)
		c.abort(i, from, from.String()+" voted no", out)
	}
}

// strayVote takes a vote on a transaction that is not under way. Whoever is in doubt by now asks.
func (c *coordinator) strayVote(from engine.NodeID, e bank.Vote, out *engine.Out) {
	if _, known := c.known.Find(e.ID); known || e.ID.By != from {
		out.Aside("% ignores a late vote from %.", c.ID, from)
		return
	}
	if out.Explains() {
		out.Note("% receives %'s yes vote, which starts % (%).", c.ID, from, e.Tx, bank.MovesInWords(e.Moves))
	}
	c.ask(tx{ID: e.ID, Name: e.Tx, Moves: e.Moves}, from, out)
	if i, _ := c.find(e.ID); c.txs[i].Missing == 0 {
		c.hasAllVotes(i, out)
	}
}

// count takes a yes.
func (c *coordinator) count(i int, from engine.NodeID, out *engine.Out) {
	t := &c.txs[i]
	var room [bank.ParticipantsMax]engine.NodeID
	voters := bank.Participants(room[:0], t.Moves)
	bit := bank.BitOf(voters, from)
	if t.Missing&bit == 0 {
		out.Aside("% ignores a duplicate vote from %.", c.ID, from)
		return
	}
	if t.Missing &^= bit; t.Missing == 0 {
		c.hasAllVotes(i, out)
		return
	}
	out.Note("% receives %'s yes vote on % and has % of %.", c.ID, from, t.Name, len(voters)-bits.OnesCount32(t.Missing), len(voters))
}

// hasAllVotes decides a transaction on which every participant voted yes.
func (c *coordinator) hasAllVotes(i int, out *engine.Out) {
	t := &c.txs[i]
	if out.Decide(onAllYes, t.Name, optionCommit, askAllYes) == optionAbort {
		out.Note("All participants voted yes on %, but % chooses to abort it.", t.Name, c.ID)
		c.abort(i, 0, "the coordinator chose to abort", out)
		return
	}
	if t.ID.N == 1 { // later commits are routine
		out.Chapter("% decides to commit", c.ID)
	}
	if c.Params.ForgetsDecision {
		out.Note("All participants voted yes on %. % commits it without logging the decision.", t.Name, c.ID)
	} else {
		out.Note("All participants voted yes on %. % logs a commit record, which is the commit point, then sends Commit.", t.Name, c.ID)
	}
	c.commit(i, out)
}

// commit decides. The record is the decision: before it is on the disk nobody hears of it.
func (c *coordinator) commit(i int, out *engine.Out) {
	t := c.txs[i]
	c.write(bank.Record{Kind: bank.Committing, ID: t.ID, Tx: t.Name, Moves: t.Moves}, out)
	c.decided(&t, true, out)
	c.sessions.Respond(t.Op, t.ID, bank.Committed{}, out)
	if i, ok := c.find(t.ID); ok {
		c.tell(&c.txs[i], out)
		return
	}
	var room [bank.ParticipantsMax]engine.NodeID
	out.Broadcast(bank.Participants(room[:0], t.Moves), bank.Commit{ID: t.ID, Tx: t.Name}) // nobody acknowledges: who misses it asks
}

// lacksVotes ends the wait for votes.
func (c *coordinator) lacksVotes(id bank.ID, out *engine.Out) {
	i, ok := c.find(id)
	if !ok {
		return
	}
	t, silent := &c.txs[i], ""
	if out.Explains() || out.Decides() {
		silent = bank.NamesOf(c.missing(nil, t))
	}
	switch out.Decide(onMissingVote, t.Name, optionAbort, func(q *engine.Question) { askMissingVote(q, silent) }) {
	case optionWait:
		out.Note("% times out waiting for % to vote on %. It goes on waiting.", c.ID, silent, t.Name)
		out.SetTimer(voteTimeout{id}, c.Params.Votes)
	case optionCommit:
		out.Note("% times out waiting for % to vote on %. It commits anyway.", c.ID, silent, t.Name)
		commitstage.Guessed(out, "commits without a vote from "+silent)
		c.commit(i, out)
	default:
		out.Chapter("The vote times out")
		out.Note("% times out waiting for % to vote on %. It has not decided yet, so it aborts.", c.ID, silent, t.Name)
		c.abort(i, 0, "the coordinator timed out waiting for a vote", out)
	}
}

// resume continues a committed transaction after a restart.
func (c *coordinator) resume(t *tx, out *engine.Out) {
	if out.Decide(onRecovery, t.Name, optionCommit, askRecovery) == optionCommit {
		out.Note("% restarts and finds a commit record for % but no end record. It resends Commit to all participants.", c.ID, t.Name)
		c.tell(t, out)
		return
	}
	out.Note("% restarts and finds a commit record for %, but logs an abort and sends Abort to all participants.", c.ID, t.Name)
	commitstage.Guessed(out, "restarts and aborts, although it had logged a commit")
	out.Broadcast(bank.Participants(nil, t.Moves), bank.Abort{ID: t.ID, Tx: t.Name})
	c.write(bank.Record{Kind: bank.Aborting, ID: t.ID, Tx: t.Name}, out)
}

// abort decides. Of its own transactions the coordinator keeps no record of that: whoever asks about a transaction that is
// in no record is told that it aborted. One that a participant opened could be opened again by a late copy of that vote. no
// is who has voted no, and so knows; zero for nobody.
func (c *coordinator) abort(i int, no engine.NodeID, why string, out *engine.Out) {
	t := c.txs[i]
	if t.ID.By == c.ID {
		c.drop(t.ID)
	} else {
		c.write(bank.Record{Kind: bank.Aborting, ID: t.ID, Tx: t.Name}, out)
	}
	commitstage.Aborts(out, t.ID)
	c.decided(&t, false, out)
	c.sessions.Respond(t.Op, t.ID, bank.Aborted{Why: why}, out)
	var room, rest [bank.ParticipantsMax]engine.NodeID
	out.Broadcast(bank.Others(rest[:0], bank.Participants(room[:0], t.Moves), no), bank.Abort{ID: t.ID, Tx: t.Name})
}

func (c *coordinator) decided(t *tx, commit bool, out *engine.Out) {
	out.CancelTimer(voteTimeout{t.ID})
	if out.Observes() {
		out.Observe(bank.Decided{ID: t.ID, Tx: t.Name, Committed: commit, Participants: bank.Participants(nil, t.Moves)})
	}
}
