package eventsourcing

import "quorumlab/protocols/engine"

// A projection maintains a read model of the log: the balance, or a statement.
type projection struct {
	engine.Config[Params]
	view      View // persisted
	logLength int  // the length of the log, as far as the projection knows

	subscribing bool // waiting for Subscribed
	lostView    bool // restarted without a read model, and not subscribed since
	rebuilding  bool
	op          engine.OpID // of the rebuild
	replayed    int         // events applied in the last rebuild
}

// A View is a read model and its checkpoint, which are persisted atomically.
type View struct {
	Build int // rebuild count
	Account
	Lines []Line // the latest lines of a statement
}

// A Line is an event in a statement.
type Line struct {
	Version int
	Event   Event
}

// maxLines is the number of lines that a statement keeps.
const maxLines = 12

// checkpoint is the timer for the separate checkpoint write of the checkpoint-apart bug.
type checkpoint struct{}

// onDiskView is the disk key of the View.
const onDiskView = "view"

// keepsStatement reports whether a projection keeps a statement instead of the balance.
func keepsStatement(id engine.NodeID) bool { return id.Index()%2 == 0 }

func (p *projection) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		p.lostView = !e.Disk.Get(onDiskView, &p.view) && e.Restart
		p.subscribe(out)
	case Rebuild:
		p.view, p.rebuilding, p.op, p.replayed = View{Build: p.view.Build + 1}, true, in.Op, 0
		out.Persist(onDiskView, p.view)
		out.Chapter("% rebuilds", p.ID)
		out.Note("% discards its read model and resubscribes to rebuild it.", p.ID)
		p.subscribe(out)
	case SubscriptionDropped:
		p.subscribe(out)
	case retry:
		if p.lostView {
			p.view.Build++ // the store ignores builds before the one that was on the lost disk
		}
		p.subscribe(out)
	case Subscribed:
		if p.subscribing && e.Build == p.view.Build {
			p.onSubscribed(e, out)
		}
	case EventAppeared:
		p.onEvent(e, out)
	case checkpoint:
		out.Persist(onDiskView, p.view)
	case Query:
		out.Send(in.From, Reply{e.Name, Amount{p.view.Balance, p.view.Next - 1}})
	}
}

func (p *projection) subscribe(out *engine.Out) {
	p.subscribing = true
	out.Send(p.Of('n')[0], Subscribe{p.view.Build, p.view.Next, keepsStatement(p.ID)})
	out.SetTimer(retry{}, p.Params.Retry)
}

func (p *projection) onSubscribed(e Subscribed, out *engine.Out) {
	p.subscribing, p.lostView = false, false
	out.CancelTimer(retry{})
	p.logLength = max(p.logLength, e.Last+1)
	if p.view.Next == 0 && e.Before != (Account{}) {
		p.view.Account = e.Before
		out.Persist(onDiskView, p.view)
		out.Note("% starts from a snapshot with a balance of %.", p.ID, dollars(p.view.Balance))
	}
	p.finishRebuild(out)
}

// onEvent applies an event if it is the next in order.
func (p *projection) onEvent(e EventAppeared, out *engine.Out) {
	p.logLength = max(p.logLength, e.Last+1)
	switch {
	case e.Version > p.view.Next:
		out.Aside("% ignores version % because it needs version % first.", p.ID, e.Version, p.view.Next)
		return
	case e.Version < p.view.Next && p.Params.CountsTwice:
		p.view.Balance += e.Event.Amount
		out.Persist(onDiskView, p.view)
		out.Note("% applies version % again. Its read model shows %.", p.ID, e.Version, dollars(p.view.Balance))
	case e.Version < p.view.Next:
		out.Note("% skips version % because it has already applied it.", p.ID, e.Version)
	default:
		p.apply(e, out)
	}
	out.Send(p.Of('n')[0], Ack{p.view.Build, p.view.Next})
	p.finishRebuild(out)
}

func (p *projection) apply(e EventAppeared, out *engine.Out) {
	was := p.view
	p.view.apply(e.Event)
	if keepsStatement(p.ID) {
		lines := p.view.Lines[max(0, len(p.view.Lines)-maxLines+1):]
		p.view.Lines = append(lines[:len(lines):len(lines)], Line{e.Version, e.Event})
	}
	if p.rebuilding {
		p.replayed++
	}
	if p.Params.CheckpointApart {
		was.Balance, was.Lines = p.view.Balance, p.view.Lines
		out.Persist(onDiskView, was)
		out.SetTimer(checkpoint{}, 0)
	} else {
		out.Persist(onDiskView, p.view)
	}
	out.Note("% applies version %. Its read model shows %.", p.ID, e.Version, dollars(p.view.Balance))
}

// finishRebuild completes a rebuild once the projection has caught up.
func (p *projection) finishRebuild(out *engine.Out) {
	if p.rebuilding && !p.subscribing && p.view.Next >= p.logLength {
		p.rebuilding = false
		out.Chapter("% catches up", p.ID)
		out.Remember(memoRebuilt, "", int64(p.replayed))
		out.Return(p.op, Rebuilt{p.replayed})
	}
}
