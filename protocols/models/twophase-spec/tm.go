package twophasespec

import (
	"math/bits"
	"slices"

	"quorumlab/protocols/engine"
)

// A tm is the transaction manager.
type tm struct {
	engine.Config[Params]
	status   status // tmState: working is "init"; never prepared
	prepared rms    // tmPrepared: of whom it has received Prepared while it had not decided
}

// rms is a set of resource managers: bit i is the i-th of them, from 0.
type rms uint16

func (t *tm) Step(in engine.Input, out *engine.Out) {
	switch in.Event.(type) {
	case engine.Start:
		out.SetTimerIn(TMAbort{}, t.Params.TMAbort)
	case Prepared:
		t.receive(in.From, out)
	case TMCommit:
		out.Note("% commits because every RM is prepared.", t.ID)
		out.Chapter("The TM commits")
		out.CancelTimer(TMAbort{})
		t.decide(committed, Commit{}, out)
	case TMAbort:
		out.Note("% aborts, which is allowed because it has not decided to commit.", t.ID)
		out.Chapter("The TM aborts")
		out.CancelTimer(TMCommit{})
		t.decide(aborted, Abort{}, out)
	}
}

// receive is TMRcvPrepared.
func (t *tm) receive(from engine.NodeID, out *engine.Out) {
	all := t.Of('r')
	i := slices.Index(all, from)
	if t.status != working {
		out.Aside("% has already decided.", t.ID)
		return
	}
	t.prepared |= 1 << i
	out.Note("% receives Prepared from % and has % of %.", t.ID, from, t.prepared.count(), len(all))
	if t.prepared.count() == 1 {
		out.Chapter("The first RM is prepared")
	}
	if t.prepared.count() == len(all) {
		out.SetTimerIn(TMCommit{}, t.Params.TMCommit)
	}
}

func (t *tm) decide(s status, order any, out *engine.Out) {
	t.status = s
	out.Broadcast(t.Of('r'), order)
}

func (s rms) count() int { return bits.OnesCount16(uint16(s)) }
