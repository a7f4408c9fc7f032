package kafka

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// explainLoss tells the records that the topic has lost from those that are still there, and that the group has no result for.
func explainLoss(a *engine.Answer) {
	gone := slices.DeleteFunc(slices.Clone(a.Lost), func(h engine.Harm) bool { return strings.HasPrefix(h.Text, skippedRecord) })
	if len(gone) == 0 {
		explainSkip(a)
		return
	}
	explainGone(a, gone)
	if n := len(a.Lost) - len(gone); n > 0 {
		a.Label = "Several losses"
		a.Explain("The group also lacks the results of % still in the log.", say.Count(n, "record that is", "records that are"))
	}
}

// explainSkip follows the first record that is before the group's committed offset, although no consumer's database has its result.
func explainSkip(a *engine.Answer) {
	op := a.History.Op(a.Lost[0].Op)
	value, called := op.In.(Send).Value, a.Past.Called(op.ID)
	own := recordOf(a, op.ID)
	stored, done := a.Past.Remembered(leaderAppended).From(called).First(own), a.Past.Remembered(recordProcessed).From(called).Last(own)
	a.Explain("% is still in the log, but the group has committed an offset past it.", value)
	if done.Happened() {
		a.Conclude(engine.Broken, "Results lost", "The consumers have lost the results of %", say.Count(len(a.Lost), "record", "records"))
		a.Because(done, "", "% processes %, and stores the result on its own disk", done.Node, value)
		a.Because(a.Past.Present(), engine.AtName("Consumer group"), "That result is gone, and the group will not read % again", value)
		return
	}
	a.Conclude(engine.Broken, "Skipped", "The group skipped %", say.Count(len(a.Lost), "acknowledged record", "acknowledged records"))
	a.Fixes = append(a.Fixes, "auto-offset-reset=earliest") // with latest, a consumer that has no valid offset jumps to the log's end
	a.Because(stored, "", "% appends % to %", stored.Node, value, stripName(int(stored.N)))
	a.Because(a.Past.Present(), engine.AtName("Consumer group"), "The group will resume after %, which no consumer has processed", value)
}

// explainGone follows the first lost record from its append to the reason why no eligible replica has it.
func explainGone(a *engine.Answer, gone []engine.Harm) {
	op := a.History.Op(gone[0].Op)
	value, at, acks := op.In.(Send).Value, op.Out.(Sent), a.Params.(Params).Acks
	returned, appends := a.Past.Returned(op.ID), a.Past.Remembered(leaderAppended).From(a.Past.Called(op.ID))
	stored := appends.Before(returned).Last(recordOf(a, op.ID))
	if at.Offset < 0 {
		stored = appends.First(recordOf(a, op.ID))
	}
	name, now := stripName(at.Partition), a.Past.Present()
	a.Conclude(engine.Broken, "Data lost", "% lost", say.Count(len(gone), "acknowledged record was", "acknowledged records were"))
	if at.Offset < 0 {
		a.Conclude(engine.Broken, "Data lost", "% sent, and then lost", say.Count(len(gone), "record was", "records were"))
	}
	switch {
	case !stored.Happened():
		if !slices.ContainsFunc(gone, func(h engine.Harm) bool { return appends.First(recordOf(a, h.Op)).Happened() }) {
			a.Conclude(engine.Broken, "Never stored", "% sent, but never stored", say.Count(len(gone), "record was", "records were"))
		}
		a.Explain("% waits for no acknowledgment, so it can't tell that % did not arrive.", op.Client, value)
		a.Because(returned, "", "% sends %, and counts it as written", op.Client, value)
		a.Because(now, engine.At(op.Client), "No leader of % has appended %", name, value)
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

	wipeOf := func(broker engine.NodeID) engine.Moment {
		return a.Past.Actions().From(stored).First(func(m engine.Moment) bool {
			return m.Node == broker && (m.Name == "lose" || m.Name == "crash" && strings.Contains(m.Text, "disk=lost"))
		})
	}
	wipe, elected := wipeOf(stored.Node), a.Past.Remembered(leaderElected).Last(func(m engine.Moment) bool { return m.Text == name && m.N > 0 })
	old, _ := engine.Find[*broker](&a.Global, stored.Node)
	kept := old != nil && wipe.Name != "lose" && at.Partition < len(old.replicas) &&
		slices.ContainsFunc(old.replicas[at.Partition].log, func(r Record) bool { return memoText(r.Number, r.Value) == stored.Text })
	switch leader := brokerOf(elected); {
	case wipe.Name == "lose":
		a.Label = "Lost with a disk"
		a.Explain("Then it lost its disk.")
		a.Because(now, engine.At(stored.Node), "No replica that can lead % has a copy of %", name, value)
	case wipe.Happened() && !kept:
		a.Label = "Never flushed"
		a.Explain("Then it lost power before the record had been flushed to disk.")
		a.Because(now, engine.At(stored.Node), "% was only in the page cache, and no replica that can lead has it on disk", value)
	case elected.Happened() && leader != stored.Node:
		a.Explain("The new leader of %, %, does not have it.", name, leader)
		if wipeOf(leader).Name == "crash" {
			a.Explain("It lost power, and with it the records that it had not flushed to disk.")
		}
		if elected.Event < stored.Event {
			a.Because(elected, engine.At(leader), "% elects % leader of %, but % does not find out", elected.Node, leader, name, stored.Node)
		} else {
			a.Because(elected, engine.At(leader), "% elects % leader of %, although it lacks %", elected.Node, leader, name, value)
		}
		if kept {
			a.Because(now, engine.At(stored.Node), "% still has %, but must truncate its log to match %'s when it rejoins", stored.Node, value, leader)
		} else {
			a.Because(now, engine.At(stored.Node), "% no longer has % either", stored.Node, value)
		}
	default:
		a.Because(now, engine.At(stored.Node), "No replica that can lead % has % any more", name, value)
	}
}

// explainDuplicate tells a record that was appended twice from one that was processed twice.
func explainDuplicate(a *engine.Answer) {
	op := a.History.Op(a.Duplicated[0].Op)
	send, _ := op.In.(Send)
	records := say.Count(len(a.Duplicated), "record was", "records were")
	twice := func(topic string) (first, last engine.Moment, ok bool) {
		// The audit counts equal sends together, so any of them may be the one.
		for id := engine.OpID(1); !ok && int(id) <= a.History.Count(); id++ {
			if other := a.History.Op(id); other.In == op.In && other.Client == op.Client {
				all, own := a.Past.Remembered(topic).From(a.Past.Called(id)), recordOf(a, id)
				first, last = all.First(own), all.Last(own)
				ok = first.Event != last.Event
			}
		}
		return first, last, ok
	}
	if first, last, ok := twice(leaderAppended); ok {
		a.Conclude(engine.Broken, "Written twice", "% written more than once", records)
		a.Explain("% had no acknowledgment for %, so it sent the record again.", op.Client, send.Value)
		a.Because(first, "", "% appends %, but its acknowledgment does not reach % in time", first.Node, send.Value, op.Client)
		a.Because(last, "", "% takes the retry for a new record, and appends % again", last.Node, send.Value)
	} else if first, last, ok := twice(recordProcessed); ok {
		a.Conclude(engine.Broken, "Processed twice", "% processed more than once", records)
		a.Explain("A consumer that is assigned a partition starts at the last committed offset, which was before %.", send.Value)
		a.Because(first, "", "% processes %", first.Node, send.Value)
		a.Because(last, "", "% processes % again", last.Node, send.Value)
	}
}
