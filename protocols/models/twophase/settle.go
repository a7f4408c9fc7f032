package twophase

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/commitstage"
	"quorumlab/protocols/kit/bank"
)

// told takes an outcome from the coordinator, or from a participant that knows it.
func (p *participant) told(from engine.NodeID, id bank.ID, tx string, commit bool, out *engine.Out) {
	i := p.DoubtOf(id)
	k, settled := p.Known.Find(id)
	if i >= 0 {
		commitstage.Informed(out, from)
	}
	switch {
	case i >= 0 && commit && p.failsToCommit(i, out):
		return
	case i >= 0 && commit:
		after := p.After(i)
		if out.Explains() {
			out.Note("% receives Commit for % from %. It commits, %, and releases its locks.", p.ID, tx, from, bank.HoldingsInWords(after))
		}
		p.settle(i, bank.Record{Kind: bank.Committing, ID: id, Tx: tx, After: after}, out)
	case i >= 0:
		out.Note("% receives Abort for % from %. It aborts and releases its locks.", p.ID, tx, from)
		p.settle(i, bank.Record{Kind: bank.Aborting, ID: id, Tx: tx}, out)
		return
	case commit && settled && !p.Known[k].Committed:
		out.Note("% receives Commit for % from %, but it has already aborted% and cannot undo that.", p.ID, tx, from, unilaterally(p.Params.GivesUp))
		return
	case !commit && settled && p.Known[k].Committed:
		out.Note("% receives Abort for % from %, but it has already committed% and cannot undo that.", p.ID, tx, from, unilaterally(p.Params.GuessesCommit))
		return
	default:
		out.Aside("% is not in doubt about %.", p.ID, tx)
	}
	if commit && id.By == bank.CoordinatorID() && (i >= 0 || from == bank.CoordinatorID()) {
		out.Send(bank.CoordinatorID(), Ack{id, tx})
	}
}

// unilaterally is the adverb for an outcome that an injected bug explains. A participant does not remember how it reached an outcome.
func unilaterally(bug bool) string {
	if bug {
		return " unilaterally"
	}
	return ""
}

// failsToCommit aborts a transaction in doubt if an account can't cover it, and reports whether it did. That takes a yes vote against the
// protocol.
func (p *participant) failsToCommit(i int, out *engine.Out) bool {
	d := &p.Doubts[i]
	m := p.uncovered(d)
	if m == nil {
		return false
	}
	why := m.Account.Name + " has too little money"
	if p.Account(m.Account.Name) == nil {
		why = "it has no account named " + m.Account.Name
	}
	out.Note("% cannot commit %: %. It aborts, although it voted yes.", p.ID, d.Tx, why)
	commitstage.Guessed(out, "voted yes, but has to abort: "+why)
	p.settle(i, bank.Record{Kind: bank.Aborting, ID: d.ID, Tx: d.Tx}, out)
	return true
}

// uncovered returns the first of the participant's moves in a transaction whose account is missing or too low, or nil.
func (p *participant) uncovered(d *bank.Doubt) *bank.Move {
	for i := range d.Moves {
		if m := &d.Moves[i]; m.Account.Node == p.ID && !p.Covers(m) {
			return m
		}
	}
	return nil
}

// settle ends a doubt.
func (p *participant) settle(i int, r bank.Record, out *engine.Out) {
	op := p.Doubts[i].Op
	p.Write(r, out)
	out.CancelTimer(inDoubt{r.ID})
	switch {
	case op != 0 && r.Kind == bank.Committing:
		out.Return(op, bank.Committed{})
	case op != 0:
		out.Return(op, bank.Aborted{Why: "not every participant voted yes in time"})
	}
	p.AnswerReaders(out)
}

// timeOut is when a participant in doubt has heard nothing for too long.
func (p *participant) timeOut(id bank.ID, out *engine.Out) {
	i := p.DoubtOf(id)
	if i < 0 {
		return
	}
	d, own := &p.Doubts[i], optionAsk
	if p.Params.GivesUp {
		own = optionAbort
	} else if p.Params.GuessesCommit {
		own = optionCommit
	}
	switch choice := out.Decide(onDoubt, d.Tx, own, func(q *engine.Question) { p.askDoubt(q, d) }); {
	case choice == optionWait:
		out.Note("% times out in doubt about %. It keeps its locks and goes on waiting.", p.ID, d.Tx)
		out.SetTimer(inDoubt{id}, p.Params.Doubt)
		return
	case choice == optionAbort:
		out.Note("% times out waiting for the decision on %. It aborts unilaterally, although it voted yes.", p.ID, d.Tx)
		out.Chapter("% decides alone", p.ID)
		commitstage.Guessed(out, "times out and aborts on its own, although it voted yes")
		p.settle(i, bank.Record{Kind: bank.Aborting, ID: id, Tx: d.Tx}, out)
		return
	case choice == optionCommit && p.failsToCommit(i, out):
		return
	case choice == optionCommit:
		after := p.After(i)
		if out.Explains() {
			out.Note("% times out waiting for the decision on %. It commits unilaterally, %.", p.ID, d.Tx, bank.HoldingsInWords(after))
			out.Chapter("% decides alone", p.ID)
		}
		commitstage.Guessed(out, "times out and commits on its own")
		p.settle(i, bank.Record{Kind: bank.Committing, ID: id, Tx: d.Tx, After: after}, out)
		return
	case d.Asked:
		out.Aside("% is still in doubt about % and asks again.", p.ID, d.Tx)
	default:
		out.Note("% times out in doubt about %. It cannot decide alone, so it blocks and asks the coordinator and the other participants.", p.ID, d.Tx)
		out.Chapter("% blocks in doubt", p.ID)
	}
	p.ask(d, out)
}

// ask asks the coordinator and the other participants for the outcome.
func (p *participant) ask(d *bank.Doubt, out *engine.Out) {
	var room, rest [bank.ParticipantsMax + 1]engine.NodeID
	all := bank.Participants(append(room[:0], bank.CoordinatorID()), d.Moves)
	out.Broadcast(bank.Others(rest[:0], all, p.ID), Inquire{d.ID, d.Tx, d.Asked})
	d.Asked = true
	commitstage.Inquires(out, d.ID)
	out.SetTimer(inDoubt{d.ID}, p.Params.Doubt)
}

// inquire answers another participant that is in doubt, if it can.
func (p *participant) inquire(from engine.NodeID, e Inquire, out *engine.Out) {
	i, settled := p.Known.Find(e.ID)
	switch {
	case p.DoubtOf(e.ID) >= 0 && e.Again:
		out.Aside("% is also in doubt about % and still cannot answer %.", p.ID, e.Tx, from)
		return
	case p.DoubtOf(e.ID) >= 0:
		out.Note("% cannot answer %'s inquiry: it is also in doubt about %.", p.ID, from, e.Tx)
		return
	case settled && p.Known[i].Committed:
		out.Note("% tells % that % committed.", p.ID, from, e.Tx)
		out.Send(from, bank.Commit{ID: e.ID, Tx: e.Tx})
		return
	case settled:
		out.Note("% tells % that % aborted.", p.ID, from, e.Tx)
	case p.isOver(e.ID):
		out.Note("% finished earlier, and % would have acknowledged a commit. % therefore replies with Abort.", e.Tx, from, p.ID)
	default:
		out.Note("% has not voted on %, so it is free to abort. It logs an abort record and tells %.", p.ID, e.Tx, from)
		p.Write(bank.Record{Kind: bank.Aborting, ID: e.ID, Tx: e.Tx}, out)
		p.Voted(e.ID, e.Tx, false, out)
	}
	out.Send(from, bank.Abort{ID: e.ID, Tx: e.Tx})
}
