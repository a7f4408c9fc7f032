package threephase

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/commitstage"
	"quorumlab/protocols/kit/bank"
)

// A participant keeps accounts and votes; when nobody leads a transaction to its end any more, it does.
type participant struct {
	engine.Config[Params]
	bank.Keeper
	old      []bank.ID // in doubt when it started: others may have decided meanwhile without it
	inquests []inquest
}

// An inquest is a transaction that the participant tries to end, without the coordinator.
type inquest struct {
	ID      bank.ID
	Answers []answer        // in the order in which they came
	Missing []engine.NodeID // once it has sent PreCommit: who has not sent an Ack
	Leads   bool            // it has
}

type answer struct {
	From engine.NodeID
	Is   Stage
	Was  bool
}

// Step is one input.
func (p *participant) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		p.start(e, out)
	case bank.Prepare:
		p.prepare(in.From, e, out)
	case PreCommit:
		p.precommit(in.From, e, out)
	case bank.Commit:
		p.told(in.From, e.ID, e.Tx, true, out)
	case bank.Abort:
		p.told(in.From, e.ID, e.Tx, false, out)
	case inDoubt:
		p.timeOut(e.ID, out)
	case StateRequest:
		p.tell(in.From, e, out)
	case State:
		p.hear(in.From, e, out)
	case gathered:
		p.conclude(e.ID, out)
	case Ack:
		p.ack(in.From, e.ID, out)
	case ackTimeout:
		p.lacksAcks(e.ID, out)
	case bank.ReadRequest:
		p.Read(in.From, e, out)
	}
}

// start reads the books, and asks about what is in doubt.
func (p *participant) start(e engine.Start, out *engine.Out) {
	p.Open(e.Disk, p.Params.Balance, out)
	commitstage.Founded(out, &p.Keeper)
	switch {
	case e.Restart && e.Disk.Empty():
		p.BeginsAnew(out)
	case e.Restart && len(p.Doubts) == 0:
		out.Note("% restarts and finds no in-doubt transaction in its log.", p.ID)
	}
	for i := range p.Doubts {
		d := &p.Doubts[i]
		p.old = append(p.old, d.ID)
		out.Note("% restarts and finds a prepared record for % but no decision. It asks the other nodes for the outcome.", p.ID, d.Tx)
		p.ask(d, out)
	}
}

// prepare votes.
func (p *participant) prepare(from engine.NodeID, e bank.Prepare, out *engine.Out) {
	i, settled := p.Known.Find(e.ID)
	switch {
	case settled && p.Known[i].Committed:
		out.Aside("% ignores a late Prepare for %, which it has committed.", p.ID, e.Tx)
		return
	case settled:
		out.Note("% votes no on %, which it has already aborted.", p.ID, e.Tx)
	case p.DoubtOf(e.ID) >= 0:
		out.Aside("% repeats its yes vote on %.", p.ID, e.Tx)
	case p.CanCommit(e.Tx, e.Moves, out):
		if out.Explains() {
			out.Note("% prepares %: it locks %, logs a prepared record and votes yes. It is now uncertain.",
				p.ID, e.Tx, bank.AccountsInWords(p.ID, e.Moves))
		}
		p.Write(bank.Record{Kind: bank.Preparing, ID: e.ID, Tx: e.Tx, Moves: e.Moves}, out)
		out.SetTimer(inDoubt{e.ID}, p.Params.Doubt)
	default:
		p.Write(bank.Record{Kind: bank.Aborting, ID: e.ID, Tx: e.Tx}, out)
	}
	yes := p.DoubtOf(e.ID) >= 0
	out.Send(from, bank.Vote{ID: e.ID, Tx: e.Tx, Yes: yes})
	p.Voted(e.ID, e.Tx, yes, out)
}

// precommit ends the participant's uncertainty: from here on a commit will follow.
func (p *participant) precommit(from engine.NodeID, e PreCommit, out *engine.Out) {
	i := p.DoubtOf(e.ID)
	k, settled := p.Known.Find(e.ID)
	switch {
	case i < 0 && settled && !p.Known[k].Committed:
		out.Note("% receives PreCommit for % from %, but it has already aborted and cannot undo that.", p.ID, e.Tx, from)
		return
	case i < 0:
		out.Aside("% is no longer waiting for this PreCommit.", p.ID)
	case p.Doubts[i].Ready:
		out.Aside("% acknowledges a duplicate PreCommit for %.", p.ID, e.Tx)
	default:
		out.Note("% receives PreCommit for % from %. It logs a precommit record and acknowledges.", p.ID, e.Tx, from)
		p.Write(bank.Record{Kind: bank.Readying, ID: e.ID, Tx: e.Tx}, out)
		p.wait(e.ID, out)
	}
	out.Send(from, Ack{e.ID, e.Tx})
}

// wait gives others their time anew.
func (p *participant) wait(id bank.ID, out *engine.Out) { out.SetTimer(inDoubt{id}, p.Params.Doubt) }

// told takes an outcome.
func (p *participant) told(from engine.NodeID, id bank.ID, tx string, commit bool, out *engine.Out) {
	i := p.DoubtOf(id)
	k, settled := p.Known.Find(id)
	switch {
	case i >= 0:
		out.Note("% learns from % that % %. It applies the decision and releases its locks.", p.ID, from, tx, outcomeOf(commit).String())
		commitstage.Informed(out, from)
		p.settle(i, commit, out)
	case settled && p.Known[k].Committed != commit:
		out.Note("% learns from % that % %, but it has already decided the opposite and cannot undo that.", p.ID, from, tx, outcomeOf(commit).String())
	default:
		out.Aside("% is not in doubt about %.", p.ID, tx)
	}
}

func outcomeOf(commit bool) Stage {
	if commit {
		return Committed
	}
	return Aborted
}

// settle ends a doubt.
func (p *participant) settle(i int, commit bool, out *engine.Out) {
	d := p.Doubts[i]
	r := bank.Record{Kind: bank.Aborting, ID: d.ID, Tx: d.Tx}
	if commit {
		r.Kind, r.After = bank.Committing, p.After(i)
	}
	p.Write(r, out)
	for _, t := range []any{inDoubt{d.ID}, gathered{d.ID}, ackTimeout{d.ID}} {
		out.CancelTimer(t)
	}
	p.old = slices.DeleteFunc(p.old, func(id bank.ID) bool { return id == d.ID })
	p.inquests = slices.DeleteFunc(p.inquests, func(q inquest) bool { return q.ID == d.ID })
	p.AnswerReaders(out)
}
