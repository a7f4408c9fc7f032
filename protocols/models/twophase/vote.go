package twophase

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/bank"
)

// begin opens a transaction by the participant's own vote: if that would be no, nobody hears of it.
func (p *participant) begin(op engine.OpID, e bank.Begin, out *engine.Out) {
	moves := e.Changes()
	why := e.Refusal(p.Members)
	switch {
	case why != "":
	case p.Params.Opens != byParticipant:
		why = "with opens=coordinator a transaction must begin at the coordinator"
	case !p.takesPart(moves):
		why = "this participant stores none of the accounts"
	}
	if why != "" {
		out.Note("% rejects the transaction: %.", p.ID, bank.Refused{Why: why}.Text())
		out.Return(op, bank.Refused{Why: why})
		return
	}
	name := e.Name(p.Opened + 1)
	if !p.CanCommit(name, moves, out) {
		out.Return(op, bank.Aborted{Why: p.ID.String() + " cannot prepare the transaction"})
		return
	}
	id := bank.ID{By: p.ID, Life: p.life, N: p.Opened + 1}
	p.promise(id, name, moves, out)
	p.Doubts[len(p.Doubts)-1].Op = op
	if out.Explains() {
		out.Note("% begins % (%). It logs a prepared record and sends its yes vote to the coordinator.", p.ID, name, bank.MovesInWords(moves))
	}
	out.Send(bank.CoordinatorID(), bank.Vote{ID: id, Tx: name, Yes: true, Moves: moves})
	p.Voted(id, name, true, out)
}

func (p *participant) takesPart(moves []bank.Move) bool {
	for _, m := range moves {
		if m.Account.Node == p.ID {
			return true
		}
	}
	return false
}

// prepare votes. A copy of Prepare that comes late is answered again: with a yes while that is in doubt, with a no once it has
// aborted. Where it has committed nobody waits for a vote.
func (p *participant) prepare(from engine.NodeID, e bank.Prepare, out *engine.Out) {
	p.forget(e.Oldest)
	i, settled := p.Known.Find(e.ID)
	switch {
	case p.isOver(e.ID) || settled && p.Known[i].Committed:
		out.Aside("% ignores a late Prepare for %, which has finished.", p.ID, e.Tx)
		return
	case settled:
		out.Note("% votes no on %, which it has already aborted.", p.ID, e.Tx)
	case p.DoubtOf(e.ID) >= 0:
		out.Note("% repeats its yes vote on %.", p.ID, e.Tx)
	case p.votesYes(e, out):
		p.promise(e.ID, e.Tx, e.Moves, out)
	default:
		p.Write(bank.Record{Kind: bank.Aborting, ID: e.ID, Tx: e.Tx}, out)
	}
	yes := p.DoubtOf(e.ID) >= 0
	out.Send(from, bank.Vote{ID: e.ID, Tx: e.Tx, Yes: yes})
	p.Voted(e.ID, e.Tx, yes, out)
}

// votesYes decides the vote on a new transaction, and narrates it.
func (p *participant) votesYes(e bank.Prepare, out *engine.Out) bool {
	obstacle, own := p.Obstacle(e.Moves), optionYes
	if obstacle != nil {
		own = optionNo
	}
	yes := out.Decide(onPrepare, e.Tx, own, func(q *engine.Question) { p.askVote(q, e) }) == optionYes
	switch {
	case !yes && obstacle != nil:
		return p.CanCommit(e.Tx, e.Moves, out)
	case !yes:
		out.Note("% chooses to vote no on %, and aborts it.", p.ID, e.Tx)
	case obstacle != nil:
		out.Note("% votes yes on %, although it cannot guarantee the change to %.", p.ID, e.Tx, obstacle.Account.Name)
	case out.Explains():
		out.Note("% prepares %: it locks %, logs a prepared record and votes yes. It can no longer abort on its own.",
			p.ID, e.Tx, bank.AccountsInWords(p.ID, e.Moves))
	}
	return yes
}

// forget drops outcomes that nobody will ask about.
func (p *participant) forget(oldest bank.ID) {
	if p.Oldest.Compare(oldest) < 0 {
		p.Oldest = oldest
		p.Known.Forget(oldest)
	}
}

// isOver tells that a transaction of the coordinator's has aborted, or was acknowledged by all of its participants.
func (p *participant) isOver(id bank.ID) bool {
	return id.By == p.Oldest.By && id.Compare(p.Oldest) < 0
}

// promise is the step that leads into doubt: from here on the participant does as the coordinator decides.
func (p *participant) promise(id bank.ID, tx string, moves []bank.Move, out *engine.Out) {
	p.Write(bank.Record{Kind: bank.Preparing, ID: id, Tx: tx, Moves: moves}, out)
	out.SetTimer(inDoubt{id}, p.Params.Doubt)
}
