package twophasespec

import "quorumlab/protocols/engine"

// An rm is one resource manager.
type rm struct {
	engine.Config[Params]
	status status // rmState[rm]
}

func (r *rm) Step(in engine.Input, out *engine.Out) {
	switch in.Event.(type) {
	case engine.Start:
		out.SetTimerIn(RMPrepare{}, r.Params.RMPrepare)
		out.SetTimerIn(RMChooseToAbort{}, r.Params.RMChooseToAbort)
	case RMPrepare:
		r.prepare(out)
	case RMChooseToAbort:
		r.chooseToAbort(out)
	case Commit:
		out.Note("% receives Commit from % and commits.", r.ID, in.From)
		r.decide(committed, out)
	case Abort:
		r.abort(in.From, out)
	}
}

func (r *rm) prepare(out *engine.Out) {
	r.status = prepared
	out.Note("% prepares and sends Prepared to the TM. It must now wait for the TM's decision.", r.ID)
	out.Send(engine.ID('t', 1), Prepared{})
	if !r.Params.BreakPromise {
		out.CancelTimer(RMChooseToAbort{})
	}
}

func (r *rm) chooseToAbort(out *engine.Out) {
	if r.status == prepared {
		out.Note("% aborts unilaterally, although it has already sent Prepared.", r.ID)
	} else {
		out.Note("% chooses to abort, which is allowed because it has not prepared.", r.ID)
	}
	out.Chapter("% aborts", r.ID)
	r.decide(aborted, out)
}

func (r *rm) abort(tm engine.NodeID, out *engine.Out) {
	if r.status == aborted {
		out.Aside("% has already aborted.", r.ID)
	} else {
		out.Note("% receives Abort from % and aborts.", r.ID, tm)
	}
	r.decide(aborted, out)
}

func (r *rm) decide(s status, out *engine.Out) {
	r.status = s
	out.CancelTimer(RMPrepare{})
	out.CancelTimer(RMChooseToAbort{})
}
