package twophase

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/commitstage"
	"quorumlab/protocols/kit/bank"
	"quorumlab/protocols/kit/lives"
)

// A participant keeps accounts, votes on transactions that touch them, and carries out what is decided.
type participant struct {
	engine.Config[Params]
	bank.Keeper
	life uint32 // in the IDs of the transactions that it opens
}

// Step is one input.
func (p *participant) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		p.start(e, out)
	case bank.Begin:
		p.begin(in.Op, e, out)
	case Close:
		p.close(in.Op, e, out)
	case bank.Prepare:
		p.prepare(in.From, e, out)
	case bank.Commit:
		p.told(in.From, e.ID, e.Tx, true, out)
	case bank.Abort:
		p.told(in.From, e.ID, e.Tx, false, out)
	case Inquire:
		p.inquire(in.From, e, out)
	case inDoubt:
		p.timeOut(e.ID, out)
	case bank.ReadRequest:
		p.Read(in.From, e, out)
	}
}

// start reads the books, and asks about what is in doubt.
func (p *participant) start(e engine.Start, out *engine.Out) {
	p.life = lives.Next(e, uint32(0))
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
		out.Note("% restarts and finds a prepared record for % but no decision. It is in doubt, so it asks for the outcome.", p.ID, d.Tx)
		p.ask(d, out)
	}
}
