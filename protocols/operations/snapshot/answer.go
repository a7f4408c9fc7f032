package snapshot

import (
	"cmp"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
)

// The topics that a process remembers. N is the snapshot's number, except for balanceNoted, where it is the balance.
const (
	balanceRecorded  = "balance"  // the text is the balance
	transferRecorded = "transfer" // as in flight; the text is "$10 from n1"
	markersComplete  = "complete"
	balanceNoted     = "noted"
)

// patience is how long a snapshot may take before it counts as stuck.
const patience = 10 * engine.Second

// answer says whether the latest recording adds up, and how much of it was in flight.
func answer(a *engine.Answer) {
	last, count := latest(&a.Global), len(a.Members)
	naive, all := lastRecordedWithoutMarkers(&a.Snapshot, last), initialBalance*count
	balances, inFlight, done := 0, 0, 0
	for _, p := range engine.Each[*process](&a.Global) {
		switch own := p.local(last); {
		case naive && p.noted >= 0:
			balances, done = balances+p.noted, done+1
		case !naive && own != nil:
			if balances, inFlight = balances+own.Money, inFlight+own.inFlight(); own.complete() {
				done++
			}
		}
	}
	total := balances + inFlight
	wrong := done == count && total != all && len(a.Violations) > 0
	a.Count("Recorded balances", "%", dollars(balances))
	a.Count("Recorded in flight", "%", dollars(inFlight))
	if c := a.Count("Snapshot total", "%", dollars(total)).Noting("of %", dollars(all)).When(wrong, engine.Broken); last == 0 && !naive {
		c.Value, c.Note = "–", "none taken yet"
	}
	a.Count("Processes done", "%", done).Noting("of %", count)

	if naive {
		explainNotes(a, total, all, done, wrong)
		noteObstacle(a, last+1)
		return
	}
	current := func(m engine.Moment) bool { return m.N == int64(last) }
	records := a.Past.Remembered(balanceRecorded)
	start, final := records.First(current), records.Last(current)
	caught, end := a.Past.Remembered(transferRecorded).First(current), a.Past.Remembered(markersComplete).Last(current)
	sends := "sends a marker on every channel"
	if a.Params.(Params).MarkerLate {
		sends = "holds its markers back"
	}
	a.Because(start, "", "% records its balance of %, and %", start.Node, start.Text, sends)
	if final.Event != start.Event {
		a.Because(final, "", "% is the last to record its balance, %", final.Node, final.Text)
	}
	a.Because(caught, "", "% gets % before that channel's marker. It records any such transfer as in flight", caught.Node, caught.Text)
	switch {
	case last == 0:
		a.Conclude(engine.Good, "Running", "No snapshot has been taken yet")
	case done < count && (a.Since(start) >= patience || obstacle(a, last).Happened()):
		a.Conclude(engine.Degraded, "Incomplete", "The snapshot is waiting: % of % processes have all their markers", done, count)
		a.BecauseOf(obstacle(a, last))
	case done < count:
		a.Conclude(engine.Good, "Recording", "The snapshot is in progress: % of % processes are done", done, count)
	case wrong:
		a.Conclude(engine.Broken, "Inconsistent", "The snapshot adds up to %, but the system holds %", dollars(total), dollars(all))
		if crash := a.Past.Actions().Before(end).Last(engine.Is("crash", "lose")); crash.Happened() {
			a.Explain("% crashed, which the algorithm does not tolerate.", crash.Node)
		} else {
			a.Explain("A transfer and a marker arrived in the wrong order, so the transfer was counted twice or not at all.")
		}
		a.Because(end, engine.AtName("snapshot"), "The last marker arrives, and the total is %", dollars(total))
	case total == all:
		a.Conclude(engine.Good, "Consistent", "The snapshot finds all %: % in balances and % in flight", dollars(all), dollars(balances), dollars(inFlight))
		a.Explain("It took %, and no process had to pause.", engine.Duration(end.At-start.At))
		a.Because(end, engine.AtName("snapshot"), "% is the last to get all its markers, so the snapshot is complete", end.Node)
	}
	noteObstacle(a, last+1)
	if a.Detail == "" {
		a.Explain("The processes hold % in all, including what is in flight.", dollars(all))
	}
}

// noteObstacle turns a green card amber if a fault would block the next snapshot.
func noteObstacle(a *engine.Answer, next int) {
	if fault := obstacle(a, next); a.Title != "" && a.Verdict == engine.Good && fault.Happened() {
		a.Verdict = engine.Degraded
		a.Explain("After %, a new snapshot could not finish.", cause.Noun(fault))
	}
}

// obstacle returns a fault that has stopped or cut off a process which is still waiting for a snapshot's markers.
func obstacle(a *engine.Answer, snapshot int) engine.Moment {
	for id, p := range engine.Each[*process](&a.Global) {
		if own := p.local(snapshot); own == nil || !own.complete() {
			for _, other := range a.Members {
				if fault := cmp.Or(cause.Outage(a.Past.Actions(), id), cause.Cut(a.Past.Actions(), id, other.ID)); fault.Happened() {
					return fault
				}
			}
		}
	}
	return engine.Moment{}
}

// explainNotes covers balances that were recorded without markers.
func explainNotes(a *engine.Answer, total, all, done int, wrong bool) {
	notes := a.Past.Remembered(balanceNoted)
	notes = notes[max(0, len(notes)-len(a.Members)):]
	first, last := notes.First(nil), notes.Last(nil)
	a.Because(first, "", "% records its balance of %, and sends no marker", first.Node, dollars(int(first.N)))
	if last.Event != first.Event {
		a.Because(last, "", "% records %; nothing records the channels", last.Node, dollars(int(last.N)))
	}
	switch _, fewest, most := notedTotal(&a.Global); {
	case wrong:
		a.Conclude(engine.Broken, "Inconsistent", "The balances add up to %, but the system holds %", dollars(total), dollars(all))
		if total < all {
			a.Explain("At least % had left one balance and was not yet in another.", dollars(all-total))
		} else {
			a.Explain("At least % was counted at both its sender and its receiver.", dollars(total-all))
		}
	case fewest == most && total == all:
		a.Conclude(engine.Good, "Lucky", "The balances happen to add up to %", dollars(all))
		a.Explain("Without markers, money in flight would have been missed.")
	case done < len(a.Members) && cause.LastFault(a.Past).Happened():
		a.Conclude(engine.Degraded, "Incomplete", "A balance is on record for only % of % processes", done, len(a.Members))
		a.BecauseOf(cause.LastFault(a.Past))
	default:
		return
	}
	a.Because(a.Past.Present(), engine.AtName("snapshot"), "The recorded balances add up to %", dollars(total))
}
