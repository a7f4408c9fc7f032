package kafka

import (
	"cmp"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/serving"
)

// explainLoss follows the first lost record from its append to the event after which no eligible replica had it.
func explainLoss(a *engine.Answer) {
	op := a.History.Op(a.Lost[0].Op)
	value, at, acks := op.In.(Send).Value, op.Out.(Sent), a.Params.(Params).Acks
	returned, appends := a.Past.Returned(op.ID), a.Past.Remembered(leaderAppended).From(a.Past.Called(op.ID))
	stored := appends.Before(returned).Last(withText(value))
	if at.Offset < 0 {
		stored = appends.First(withText(value))
	}
	name, faults := stripName(at.Partition), a.Past.Actions()
	a.Conclude(engine.Broken, "Data lost", "% lost", say.Count(len(a.Lost), "acknowledged record was", "acknowledged records were"))
	skipped := func(h engine.Harm) bool { return strings.HasPrefix(h.Text, skippedRecord) }
	switch {
	case skipped(a.Lost[0]):
		if !slices.ContainsFunc(a.Lost, func(h engine.Harm) bool { return !skipped(h) }) {
			a.Conclude(engine.Broken, "Skipped", "The group skipped %", say.Count(len(a.Lost), "acknowledged record", "acknowledged records"))
		}
		a.Explain("% is still in the log, but the group has committed an offset past it.", value)
		a.Because(stored, "", "% appends % to %", stored.Node, value, name)
		a.BecauseOf(faults.Last(engine.IsFault))
		a.Because(a.Onset(), "", "The group will resume after %, which no consumer has processed", value)
		return
	case !stored.Happened():
		appended := map[string]bool{}
		for _, m := range appends {
			appended[m.Text] = true
		}
		if !slices.ContainsFunc(a.Lost, func(h engine.Harm) bool { return appended[a.History.Op(h.Op).In.(Send).Value] }) {
			a.Conclude(engine.Broken, "Data lost", "% sent, but never stored", say.Count(len(a.Lost), "record was", "records were"))
		}
		a.Explain("% waits for no acknowledgment, so it can't tell that % did not arrive.", op.Client, value)
		a.BecauseOf(cmp.Or(faultBehind(a, faults.Before(returned), returned, at.Partition, op.Client), faults.From(returned).First(engine.IsFault)))
		a.Because(returned, "", "% sends %, and counts it as written", op.Client, value)
		a.Because(a.Onset(), "", "No leader of % appends %", name, value)
		return
	case at.Offset < 0:
		a.Explain("% sent % to % at %, and waited for no acknowledgment.", op.Client, value, stored.Node, returned.At)
		a.Because(stored, "", "% appends % to %; % already counts it as written", stored.Node, value, name, op.Client)
	case acks == acksLeader:
		a.Explain("% acknowledged % to % at %.", stored.Node, value, op.Client, returned.At)
		a.Because(stored, "", "% appends %, and acknowledges it without waiting for its followers", stored.Node, value)
	default:
		a.Explain("% acknowledged % to % at %.", stored.Node, value, op.Client, returned.At)
		a.Because(stored, "", "% appends % to %, and goes on to acknowledge it", stored.Node, value, name)
	}

	powerLossAt := func(broker engine.NodeID) engine.Moment {
		return faults.From(stored).First(func(m engine.Moment) bool {
			return m.Name == "crash" && m.Node == broker && strings.Contains(m.Text, "disk=lost")
		})
	}
	powerLoss := powerLossAt(stored.Node)
	elected := a.Past.Remembered(leaderElected).Last(func(m engine.Moment) bool { return m.Text == name && m.N > 0 })
	old, _ := engine.Find[*broker](&a.Global, stored.Node)
	kept := false
	for i := 0; old != nil && at.Partition < len(old.replicas) && i < len(old.replicas[at.Partition].log); i++ {
		kept = kept || old.replicas[at.Partition].log[i].Value == value
	}
	switch leader := brokerOf(elected); {
	case powerLoss.Happened() && !kept:
		a.Explain("Then it lost power before the record had been flushed to disk.")
		a.BecauseOf(powerLoss)
		a.Because(a.Past.Present(), engine.At(stored.Node), "% was only in the page cache, and no replica that can lead has it on disk", value)
	case elected.Happened() && leader != stored.Node:
		a.Explain("The new leader of %, %, does not have it.", name, leader)
		if powerLossAt(leader).Happened() {
			a.Explain("It lost power, and with it the records that it had not flushed to disk.")
		}
		cut := cause.Cut(faults.Before(stored), engine.ID('k', 1), stored.Node)
		becauseFault(a, cmp.Or(cut, faultOf(a, stored.Node, elected)), faults.Before(elected))
		a.Because(elected, engine.At(leader), "% elects % leader of %, although it lacks %", elected.Node, leader, name, value)
		if kept {
			a.Because(a.Past.Present(), engine.At(stored.Node), "% still has %, but must truncate its log to match %'s when it rejoins", stored.Node, value, leader)
		} else {
			a.Because(a.Past.Present(), engine.At(stored.Node), "% no longer has % either", stored.Node, value)
		}
	default:
		a.Explain("No replica that can become leader has it.")
		becauseFault(a, faultOf(a, stored.Node, a.Past.Present()), faults)
		a.Because(a.Onset(), "", "No replica that can lead % has % any more", name, value)
	}
}

// becauseFault adds a fault, or else the latest among some actions, at the first action of its moment.
func becauseFault(a *engine.Answer, fault engine.Moment, actions engine.Moments) {
	last := cmp.Or(fault, actions.Last(engine.IsFault))
	a.BecauseOf(actions.First(func(m engine.Moment) bool { return engine.IsFault(m) && m.At == last.At }))
}

// explainDuplicate tells a record that was appended twice from one that was processed twice.
func explainDuplicate(a *engine.Answer) {
	op := a.History.Op(a.Duplicated[0].Op)
	send, _ := op.In.(Send)
	records := say.Count(len(a.Duplicated), "record was", "records were")
	twice := func(topic string) (first, last engine.Moment, ok bool) {
		all := a.Past.Remembered(topic).From(a.Past.Called(op.ID))
		first, last = all.First(withText(send.Value)), all.Last(withText(send.Value))
		return first, last, first.Event != last.Event
	}
	if first, last, ok := twice(leaderAppended); ok {
		a.Conclude(engine.Broken, "Duplicated", "% written twice", records)
		a.Explain("% had no acknowledgment for %, so it sent the record again.", op.Client, send.Value)
		a.Because(first, "", "% appends %, but its acknowledgment does not reach % in time", first.Node, send.Value, op.Client)
		becauseFault(a, faultOf(a, first.Node, last), a.Past.Actions().Before(last))
		a.Because(last, "", "% takes the retry for a new record, and appends % again", last.Node, send.Value)
	} else if first, last, ok := twice(recordProcessed); ok {
		a.Conclude(engine.Broken, "Duplicated", "% processed twice", records)
		a.Explain("A partition's new owner starts at the last committed offset, which was before %.", send.Value)
		a.Because(first, "", "% processes %", first.Node, send.Value)
		stall := serving.LastCall(&a.Snapshot, first.Node, serving.Of[Stall])
		if stall.Event > last.Event {
			stall = engine.Moment{}
		}
		own := a.Past.Actions().Before(last).Last(func(m engine.Moment) bool { return engine.IsFault(m) && m.Node == first.Node })
		a.BecauseOf(cmp.Or(own, stall, serving.FaultBefore(&a.Snapshot, last, serving.Of[Stall], serving.Of[Shutdown])))
		a.Because(last, "", "% processes % again", last.Node, send.Value)
	}
}
