package saga

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// An orchestrated saga: the order service asks one service after the other, and writes down each answer before it goes on.

// next asks for the step after the one that is done, or ends the order.
func (s *orders) next(j *job, now int, out *engine.Out) {
	last := Shipping
	if s.Params.Pending {
		last = Confirming
	}
	switch {
	case j.At == 0:
		j.At = Paying
	case j.At >= last:
		s.end(j, done, out)
		return
	default:
		j.At++
	}
	j.Tries = 0
	s.write(j, out)
	s.ask(j, now, out)
}

// ask asks for the step at hand, or for the amends for it.
func (s *orders) ask(j *job, now int, out *engine.Out) {
	j.Tries++
	amends := j.Phase == amending
	if n := len(j.Times); n == 0 || j.Times[n-1].Says != 0 || j.Times[n-1].Step != j.At || j.Times[n-1].Amends != amends {
		j.Times = append(j.Times, stretch{Step: j.At, Amends: amends, From: now})
	}
	out.Send(j.At.at(), Request{j.Order, j.At, amends})
	out.SetTimer(again{j.Order.N}, s.Params.Again)
}

// hear takes an answer, if it is the one that an order waits for.
func (s *orders) hear(from engine.NodeID, e Reply, now int, out *engine.Out) {
	j := s.find(e.N, out)
	if j == nil {
		return
	}
	if j.Phase.over() || e.Step != j.At || e.Amends != (j.Phase == amending) {
		out.Aside("% ignores a late response from %.", s.ID, from)
		return
	}
	if e.Says == Failed {
		if s.lastAttempt(j) {
			out.Note("% reports a transient failure for %, and % has no attempts left.", from, j.Order.name(), s.ID)
		} else {
			out.Note("% reports a transient failure for %, so % will retry.", from, j.Order.name(), s.ID)
		}
		return
	}
	t := &j.Times[len(j.Times)-1]
	if t.To, t.Says = now, e.Says; e.Says == claimed {
		t.Says = Done
	}
	switch {
	case e.Amends:
		s.amended(j, e.Says, now, out)
	case e.Says == Refused:
		s.rejected(j, from, now, out)
	default:
		out.Note("% has committed its step of %, and % records that in its saga log.", from, j.Order.name(), s.ID)
		s.next(j, now, out)
	}
}

// rejected compensates the steps before the one that a service has rejected.
func (s *orders) rejected(j *job, by engine.NodeID, now int, out *engine.Out) {
	chosen := decide(out, rejectionDecision, j.Order, optCompensate, j.wordRejection)
	if chosen == optContinue {
		out.Note("% rejected %, but % carries on.", by, j.Order.name(), s.ID)
		s.next(j, now, out)
		return
	}
	j.Why = by.String() + " rejected it"
	if chosen == optCancel {
		out.Note("% rejected %, and % compensates nothing.", by, j.Order.name(), s.ID)
		s.end(j, cancelled, out)
		return
	}
	out.Note("% rejected %, so % compensates the earlier steps.", by, j.Order.name(), s.ID)
	s.amend(j, j.At-1, now, out)
}

// lastAttempt reports whether the protocol gives up on the step at hand unless this attempt succeeds.
func (s *orders) lastAttempt(j *job) bool {
	return j.Phase == doing && j.At < Confirming && s.Params.Tries > 0 && j.Tries >= s.Params.Tries
}

// onTimeout decides what to do when a response is overdue. A compensation or a confirmation is always retried.
func (s *orders) onTimeout(j *job, out *engine.Out) string {
	if j.Phase != doing || j.At >= Confirming {
		return optRetry
	}
	own := optRetry
	if s.lastAttempt(j) {
		own = optCompensate
	}
	return decide(out, timeoutDecision, j.Order, own, j.wordTimeout)
}

// insist asks again when no answer has come. After some tries it gives the order up: nobody knows whether the step was done, so
// amends are made for that step too.
func (s *orders) insist(n uint32, now int, out *engine.Out) {
	j := &s.Jobs[int(n)-s.base-1]
	if j.Phase.over() {
		return
	}
	switch s.onTimeout(j, out) {
	case optCompensate:
		out.Note("% gives up on the % for % after %. The step may have succeeded, so it must be compensated too.", s.ID, j.At.String(), j.Order.name(), say.Count(j.Tries, "attempt", "attempts"))
		out.Chapter("Compensation begins")
		remember(out, memoGaveUp, j.Order)
		j.Why = j.At.at().String() + outOfAttempts
		s.amend(j, j.At, now, out)
	case optAbandon:
		out.Note("% assumes that the % for % failed, and does not compensate that step.", s.ID, j.At.String(), j.Order.name())
		j.Why = j.At.at().String() + outOfAttempts
		s.amend(j, j.At-1, now, out)
	case optContinue:
		out.Note("% assumes that the % for % succeeded, and carries on.", s.ID, j.At.String(), j.Order.name())
		s.next(j, now, out)
	default:
		out.Aside("% gets no successful response from % for % and retries.", s.ID, j.At.at(), j.Order.name())
		s.ask(j, now, out)
	}
}

// amend begins to make amends: for the steps up to top, the last one first.
func (s *orders) amend(j *job, top Step, now int, out *engine.Out) {
	j.Phase, j.Top, j.At, j.Tries = amending, top, top, 0
	if s.Params.Forwards {
		j.At = Paying
	}
	if top < Paying {
		s.end(j, cancelled, out)
		return
	}
	s.write(j, out)
	s.ask(j, now, out)
}

// amended goes on to the step before.
func (s *orders) amended(j *job, says Answer, now int, out *engine.Out) {
	switch {
	case says == Refused && !j.Back:
		out.Note("The parcel for % had already shipped, so the order completes after all.", j.Order.name())
		s.end(j, done, out)
		return
	case says == Refused:
		j.Kept = true
		out.Note("The parcel for % has shipped, so the chair cannot be restocked. Only the payment can be refunded.", j.Order.name())
	}
	step := -1
	if s.Params.Forwards {
		step = 1
	}
	j.At = Step(int(j.At) + step)
	if j.At == Reserving && j.Kept {
		j.At = Step(int(j.At) + step)
	}
	if j.At < Paying || j.At > j.Top {
		s.end(j, cancelled, out)
		return
	}
	if j.At == Paying && !j.Kept && says != claimed {
		out.Note("% holds no chair for % now, so % asks % to refund $%.", Reserving.at(), j.Order.name(), s.ID, j.At.at(), j.Order.Price)
	}
	j.Tries = 0
	s.write(j, out)
	s.ask(j, now, out)
}

// cancel takes an order back for its customer.
func (s *orders) cancel(from engine.NodeID, op engine.OpID, now int, out *engine.Out) {
	j := s.jobOf(from, op)
	switch {
	case j == nil || j.Phase == cancelled:
		out.Note("% has no order from % to cancel.", s.ID, from)
		out.Send(from, OrderOver{op, true, "there is no order to cancel"})
	case s.Params.Style == choreographed:
		out.Note("% cannot cancel %: a choreographed saga has no orchestrator.", s.ID, j.Order.name())
		remember(out, memoDenied, j.Order)
		out.Send(from, OrderOver{op, false, ""})
	case j.Phase == amending:
		out.Aside("% is already compensating %.", s.ID, j.Order.name())
	default:
		top := j.At
		if j.Phase == done || top > Shipping {
			top = Shipping
		}
		out.Note("% cancels %, so % compensates its steps.", from, j.Order.name(), s.ID)
		remember(out, memoCanceled, j.Order)
		j.Back, j.Why = true, from.String()+" asked to cancel it"
		s.amend(j, top, now, out)
	}
}
