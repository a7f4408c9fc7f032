package snapshot

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
)

// explainNotes covers balances that were recorded without markers.
func explainNotes(a *engine.Answer, total, all int, wrong bool) {
	becauseNoted(a, a.Past.Remembered(balanceNoted))
	erased := erasedNote(a)
	switch _, fewest, most := notedTotal(&a.Global); {
	case wrong:
		a.Conclude(engine.Broken, "Inconsistent", "The balances add up to %, but the system started with %", dollars(total), dollars(all))
		explainWrongTotal(a, a.Past.Remembered(balanceNoted).Last(nil))
	case fewest == most && total == all:
		a.Conclude(engine.Good, "Lucky", "The balances happen to add up to %", dollars(all))
		a.Explain("Without markers, money in flight would have been missed.")
	case erased != 0:
		a.Conclude(engine.Degraded, "Incomplete", "%'s restart has erased the balance that it recorded", erased)
	case cause.LastFault(a.Past).Happened():
		a.Conclude(engine.Degraded, "Incomplete", "Not every process has recorded its balance in the latest round")
	default:
		return
	}
	a.Because(a.Past.Present(), engine.AtName("snapshot"), "The recorded balances add up to %", dollars(total))
}

// explainWrongTotal says why the balances that were recorded up to a note don't add up. Markers can't make up for a leak.
func explainWrongTotal(a *engine.Answer, note engine.Moment) {
	can := "can"
	if label, how := leakOf(a, note); how != "" {
		a.Label, can = label, "can also"
		a.Explain("%", how)
	}
	a.Explain("Without markers, a transfer % be in no recorded balance, or in both its sender's and its receiver's.", can)
}

// erasedNote returns a process that has recorded a balance and no longer has it, or 0.
func erasedNote(a *engine.Answer) engine.NodeID {
	for _, note := range a.Past.Remembered(balanceNoted) {
		if p, found := engine.Find[*process](&a.Global, note.Node); found && p.noted < 0 {
			return note.Node
		}
	}
	return 0
}

// becauseNoted adds the first and the last of the latest round among some notes.
func becauseNoted(a *engine.Answer, notes engine.Moments) {
	notes = notes[max(0, len(notes)-len(a.Members)):]
	first, last := notes.First(nil), notes.Last(nil)
	a.Because(first, "", "% records its balance of %, and sends no marker", first.Node, dollars(int(first.N)))
	if last.Event != first.Event {
		a.Because(last, "", "% records %; nothing records the channels", last.Node, dollars(int(last.N)))
	}
}

// explainEarlierNotes puts balances that did not add up before whatever has happened since, if there were any.
func explainEarlierNotes(a *engine.Answer, all int) {
	violation := a.Violations.First(nil)
	notes := a.Past.Remembered(balanceNoted).Before(engine.Moment{Event: violation.Event + 1})
	if !violation.Happened() || notes.Last(nil).Event != violation.Event {
		return
	}
	total := 0
	for _, p := range a.Members {
		total += int(notes.Last(func(m engine.Moment) bool { return m.Node == p.ID }).N)
	}
	a.Count("Earlier total", "%", dollars(total)).Noting("of %", dollars(all)).When(true, engine.Broken)
	since := a.Title
	a.Detail, a.Why = "", nil
	a.Conclude(engine.Broken, "Inconsistent", "Earlier balances added up to %, but the system started with %", dollars(total), dollars(all))
	if since != "" {
		a.Explain("%.", since)
	}
	explainWrongTotal(a, violation)
	becauseNoted(a, notes)
}
