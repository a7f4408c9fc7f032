package threephase

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/commitstage"
	"quorumlab/protocols/kit/bank"
)

// The termination protocol of Bernstein et al., 7.5: how participants end a transaction whose coordinator has fallen.

// timeOut is when a participant that does not know the outcome has heard nothing for too long.
func (p *participant) timeOut(id bank.ID, out *engine.Out) {
	i := p.DoubtOf(id)
	if i < 0 {
		return
	}
	d := &p.Doubts[i]
	switch {
	case p.Params.AsksNobody && d.Ready:
		out.Note("% times out on % after PreCommit. It skips the termination protocol and commits.", p.ID, d.Tx)
		commitstage.Guessed(out, "times out with PreCommit, and commits without asking the others")
		p.settle(i, true, out)
		return
	case p.Params.AsksNobody:
		out.Note("% times out on % after voting yes. It skips the termination protocol and aborts.", p.ID, d.Tx)
		commitstage.Guessed(out, "times out without PreCommit, and aborts without asking the others")
		p.settle(i, false, out)
		return
	case d.Asked:
		out.Aside("% still does not know the outcome of % and asks again.", p.ID, d.Tx)
	default:
		out.Note("% times out on % and starts the termination protocol: it asks the other nodes for their state.", p.ID, d.Tx)
		out.Chapter("Termination begins")
	}
	p.ask(d, out)
}

// ask begins an inquest.
func (p *participant) ask(d *bank.Doubt, out *engine.Out) {
	p.inquests = slices.DeleteFunc(p.inquests, func(q inquest) bool { return q.ID == d.ID })
	p.inquests = append(p.inquests, inquest{ID: d.ID})
	d.Asked = true
	commitstage.Inquires(out, d.ID)
	out.Broadcast(p.others(d), StateRequest{d.ID, d.Tx})
	out.SetTimer(gathered{d.ID}, p.Params.Gather)
}

// others are the coordinator and the other participants of a transaction.
func (p *participant) others(d *bank.Doubt) []engine.NodeID {
	return bank.Others(nil, bank.Participants([]engine.NodeID{bank.CoordinatorID()}, d.Moves), p.ID)
}

func (p *participant) inquest(id bank.ID) *inquest {
	for i := range p.inquests {
		if p.inquests[i].ID == id {
			return &p.inquests[i]
		}
	}
	return nil
}

// tell says how far the participant is. One that has not voted never will vote yes.
func (p *participant) tell(from engine.NodeID, e StateRequest, out *engine.Out) {
	is, was := Aborted, false
	i := p.DoubtOf(e.ID)
	k, settled := p.Known.Find(e.ID)
	switch {
	case i >= 0:
		is, was = p.stage(i), slices.Contains(p.old, e.ID)
		out.Aside("% reports to % that its state for % is %.", p.ID, from, e.Tx, is.String())
		if p.inquest(e.ID) == nil {
			p.wait(e.ID, out)
		}
	case settled:
		is = outcomeOf(p.Known[k].Committed)
		out.Note("% tells % that % %.", p.ID, from, e.Tx, is.String())
	default:
		out.Note("% has not voted on %, so it is free to abort. It logs an abort record and tells %.", p.ID, e.Tx, from)
		p.Write(bank.Record{Kind: bank.Aborting, ID: e.ID, Tx: e.Tx}, out)
		p.Voted(e.ID, e.Tx, false, out)
	}
	out.Send(from, State{e.ID, e.Tx, is, was})
}

func (p *participant) stage(i int) Stage {
	if p.Doubts[i].Ready {
		return Committable
	}
	return Uncertain
}

// hear takes an answer to an inquest. An outcome ends it.
func (p *participant) hear(from engine.NodeID, e State, out *engine.Out) {
	i, q := p.DoubtOf(e.ID), p.inquest(e.ID)
	switch {
	case i < 0:
		out.Aside("% already knows the outcome of %.", p.ID, e.Tx)
	case e.Is == Committed || e.Is == Aborted:
		p.told(from, e.ID, e.Tx, e.Is == Committed, out)
	case q == nil || q.Leads:
		out.Aside("% ignores a late state report.", p.ID)
	case e.Is == Collecting:
		out.Note("The coordinator % is still running, so % waits for its decision.", from, p.ID)
		p.leave(e.ID, out)
	default:
		q.Answers = append(slices.DeleteFunc(q.Answers, func(a answer) bool { return a.From == from }), answer{from, e.Is, e.Was})
		if len(q.Answers) == len(p.others(&p.Doubts[i])) {
			p.conclude(e.ID, out)
		}
	}
}

// leave lets somebody else decide.
func (p *participant) leave(id bank.ID, out *engine.Out) {
	p.inquests = slices.DeleteFunc(p.inquests, func(q inquest) bool { return q.ID == id })
	out.CancelTimer(gathered{id})
	p.wait(id, out)
}

// conclude decides by the answers, if it is for this participant to decide.
func (p *participant) conclude(id bank.ID, out *engine.Out) {
	i, q := p.DoubtOf(id), p.inquest(id)
	if i < 0 || q == nil || q.Leads {
		return
	}
	d := &p.Doubts[i]
	// Those who were up all the time know what was decided, if anything was. Where there are none, all must be there.
	fresh := slices.DeleteFunc(slices.Clone(q.Answers), func(a answer) bool { return a.Was })
	if !slices.Contains(p.old, id) {
		fresh = append(fresh, answer{From: p.ID, Is: p.stage(i)})
	}
	if len(fresh) == 0 && len(q.Answers) == len(p.others(d)) {
		fresh = slices.DeleteFunc(append(slices.Clone(q.Answers), answer{From: p.ID, Is: p.stage(i)}),
			func(a answer) bool { return a.From == bank.CoordinatorID() })
	}
	if len(fresh) == 0 {
		out.Note("% restarted after voting on %, and so did every node that responded. A missing node may have decided, so it must wait.", p.ID, d.Tx)
		p.leave(id, out)
		return
	}
	first := slices.MinFunc(fresh, func(a, b answer) int { return int(a.From) - int(b.From) }).From
	if first != p.ID {
		out.Note("% defers to %, the backup coordinator for %.", p.ID, first, d.Tx)
		p.leave(id, out)
		return
	}
	p.decide(i, q, fresh, out)
}

// decide are the rules TR3 and TR4. TR1 and TR2, that an outcome is taken over, were applied when the answer came.
func (p *participant) decide(i int, q *inquest, fresh []answer, out *engine.Out) {
	d := &p.Doubts[i]
	var uncertain []engine.NodeID
	for _, a := range fresh {
		if a.Is == Uncertain {
			uncertain = append(uncertain, a.From)
		}
	}
	if len(uncertain) == len(fresh) {
		out.Note("No reachable participant has PreCommit for %, so % concludes that none has committed. It aborts and sends Abort.", d.Tx, p.ID)
		out.Chapter("% decides to abort", p.ID)
		commitstage.Assumed(out, "finds no participant with PreCommit, concludes that no node has committed, and aborts")
		p.end(i, false, out)
		return
	}
	if len(uncertain) == 0 {
		out.Note("Every reachable participant has PreCommit for %, so % commits and sends Commit.", d.Tx, p.ID)
		out.Chapter("% decides to commit", p.ID)
		commitstage.Assumed(out, "has PreCommit and finds no participant without it, so it commits")
		p.end(i, true, out)
		return
	}
	if out.Explains() {
		out.Note("PreCommit for % reached some participants but not %. As backup coordinator, % completes that phase before it commits.", d.Tx, bank.NamesOf(uncertain), p.ID)
		out.Chapter("% takes over", p.ID)
	}
	if !d.Ready {
		p.Write(bank.Record{Kind: bank.Readying, ID: d.ID, Tx: d.Tx}, out)
	}
	q.Leads, q.Missing = true, bank.Others(nil, uncertain, p.ID)
	if len(q.Missing) == 0 {
		commitstage.Assumed(out, "learns that the others have PreCommit, so it commits")
		p.end(i, true, out)
		return
	}
	out.CancelTimer(gathered{d.ID})
	out.Broadcast(q.Missing, PreCommit{d.ID, d.Tx})
	out.SetTimer(ackTimeout{d.ID}, p.Params.Acks)
}

// end settles a transaction for all.
func (p *participant) end(i int, commit bool, out *engine.Out) {
	d := p.Doubts[i]
	p.settle(i, commit, out)
	if commit {
		out.Broadcast(p.others(&d), bank.Commit{ID: d.ID, Tx: d.Tx})
	} else {
		out.Broadcast(p.others(&d), bank.Abort{ID: d.ID, Tx: d.Tx})
	}
}

// ack counts an Ack of a PreCommit that this participant has sent.
func (p *participant) ack(from engine.NodeID, id bank.ID, out *engine.Out) {
	commitstage.HandlesAck(out, id)
	i, q := p.DoubtOf(id), p.inquest(id)
	if i < 0 || q == nil || !q.Leads {
		out.Aside("% ignores a late Ack.", p.ID)
		return
	}
	if q.Missing = bank.Others(nil, q.Missing, from); len(q.Missing) == 0 {
		out.Note("Every reachable participant now has PreCommit for %, so % commits it.", p.Doubts[i].Tx, p.ID)
		commitstage.Assumed(out, "completes the PreCommit round as the backup coordinator, and commits")
		p.end(i, true, out)
	}
}

func (p *participant) lacksAcks(id bank.ID, out *engine.Out) {
	i, q := p.DoubtOf(id), p.inquest(id)
	if i < 0 || q == nil || !q.Leads {
		return
	}
	if out.Explains() {
		out.Note("% times out waiting for % to acknowledge PreCommit for %. It treats the silence as a crash and commits.", p.ID, bank.NamesOf(q.Missing), p.Doubts[i].Tx)
		commitstage.LacksAcks(out, q.Missing)
	}
	p.end(i, true, out)
}
