package snapshot

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/prose"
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
	wrong := done == count && total != all && (!naive || len(a.Violations) > 0)
	a.Count("Recorded balances", "%", dollars(balances))
	a.Count("Recorded in flight", "%", dollars(inFlight))
	if c := a.Count("Snapshot total", "%", dollars(total)).Noting("of %", dollars(all)).When(wrong, engine.Broken); last == 0 && !naive {
		c.Value, c.Note = "–", "none taken yet"
	}
	a.Count("Processes done", "%", done).Noting("of %", count)

	switch {
	case naive:
		explainNotes(a, total, all, wrong)
	case last == 0:
		a.Conclude(engine.Good, "Running", "No snapshot has been taken yet")
		received := a.Past.Handled(Transfer{}).Last(nil)
		a.Because(received, "", "% receives the last transfer so far, from %", received.Node, received.Peer)
		a.Because(a.Past.Present(), engine.AtName("snapshot"), "No process has recorded its balance")
	default:
		explainMarkers(a, last, balances, inFlight, done)
	}
	if a.Title != "" && a.Verdict == engine.Good {
		explainNextSnapshot(a, all)
	}
	if a.Verdict != engine.Broken {
		explainEarlierNotes(a, all)
	}
}

// explainMarkers covers a Chandy-Lamport snapshot, of which some processes are done.
func explainMarkers(a *engine.Answer, snapshot, balances, inFlight, done int) {
	count := len(a.Members)
	total, all := balances+inFlight, initialBalance*count
	current := func(m engine.Moment) bool { return m.N == int64(snapshot) }
	records := a.Past.Remembered(balanceRecorded)
	start, final := records.First(current), records.Last(current)
	caught, end := a.Past.Remembered(transferRecorded).First(current), a.Past.Remembered(markersComplete).Last(current)
	late, sends := a.Params.(Params).MarkerLate, "sends a marker on every channel"
	if late {
		sends = "holds its markers back"
	}
	a.Because(start, "", "% records its balance of %, and %", start.Node, start.Text, sends)
	if final.Event != start.Event {
		a.Because(final, "", "% records its balance too: %", final.Node, final.Text)
	}
	a.Because(caught, "", "% gets % before that channel's marker. It records any such transfer as in flight", caught.Node, caught.Text)
	markersLost := !late && !slices.ContainsFunc(a.Running.InFlight(), func(e engine.Envelope) bool { return e.Body == any(Marker{snapshot}) })
	switch {
	case done < count && (markersLost || a.Since(start) >= patience || obstacle(a) != ""):
		a.Conclude(engine.Degraded, "Incomplete", "The snapshot is waiting: % of % processes % all their markers", done, count, haveOrHas(done))
		a.Explain("The algorithm assumes that no process stops and no message is lost, so it never resends a marker.")
		a.Because(a.Past.Present(), engine.AtName("snapshot"), "The snapshot is complete only when every process has a marker from every other")
	case done < count:
		a.Conclude(engine.Good, "Recording", "The snapshot is in progress, and done at % of % processes", done, count)
	case total != all:
		a.Conclude(engine.Broken, "Inconsistent", "The snapshot adds up to %, but the system started with %", dollars(total), dollars(all))
		if label, how := leakOf(a, end); how != "" {
			a.Label = label
			a.Explain("%", how)
		} else {
			a.Explain("A transfer and a marker arrived in the wrong order, so the transfer was counted twice or not at all.")
		}
		a.Because(end, engine.AtName("snapshot"), "The last marker arrives, and the total is %", dollars(total))
	default:
		a.Conclude(engine.Good, "Consistent", "The snapshot finds all %: % in balances and % in flight", dollars(all), dollars(balances), dollars(inFlight))
		a.Explain("It took %, and no process had to stop sending for it.", cause.Between(start, end))
		a.Because(end, engine.AtName("snapshot"), "% is the last to get all its markers, so the snapshot is complete", end.Node)
	}
}

func haveOrHas(n int) string {
	if n == 1 {
		return "has"
	}
	return "have"
}

// explainNextSnapshot turns a green card amber if the next snapshot would not finish, or would not add up.
func explainNextSnapshot(a *engine.Answer, all int) {
	held, blocked := holdings(a), obstacle(a)
	if blocked == "" && held == all {
		if a.Detail == "" {
			a.Explain("The processes hold % in all, including what is in flight.", dollars(all))
		}
		return
	}
	a.Detail = a.Title + "."
	if blocked != "" {
		a.Conclude(engine.Degraded, "Blocked", "While %, a new snapshot could not finish", blocked)
		a.Explain("A snapshot needs a marker on every channel.")
		return
	}
	label, how := leakOf(a, a.Past.Present())
	a.Conclude(engine.Degraded, label, "A new snapshot would find %, but the system started with %", dollars(held), dollars(all))
	a.Explain("%", how)
	if undelivered(a) > 0 {
		a.Why = a.Why[max(0, len(a.Why)-1):]
		becauseUndelivered(a)
	}
}

// becauseUndelivered adds the first transfer that has not arrived.
func becauseUndelivered(a *engine.Answer) {
	arrived := map[int64]bool{} // by the event that sent it
	for _, m := range a.Past.Handled(Transfer{}) {
		arrived[a.Past.Heard(m.Node, m.Peer, engine.Moment{Event: m.Event + 1}).N] = true
	}
	sent := a.Past.Sent(Transfer{}).First(func(m engine.Moment) bool { return !arrived[m.Event] })
	a.Because(sent, "", "% sends % a transfer that does not arrive", sent.Node, sent.Peer)
}

// obstacle says what keeps a marker from crossing some channel, as a clause. It returns "" if nothing does.
func obstacle(a *engine.Answer) string {
	if stopped := a.Select(func(m engine.Member) bool { return m.Down || m.Paused }); len(stopped) > 0 {
		return prose.NodesThat(stopped, "is", "are") + " not running"
	}
	for _, from := range a.Members {
		for _, to := range a.Members {
			if cause.Severed(&a.Snapshot, from.ID, to.ID) {
				return from.ID.String() + " is cut off from " + to.ID.String()
			}
		}
	}
	return ""
}

// holdings returns the money in all balances and channels.
func holdings(a *engine.Answer) (sum int) {
	for _, p := range engine.Each[*process](&a.Global) {
		sum += p.money
	}
	return sum + moneyInFlight(a)
}

func moneyInFlight(a *engine.Answer) (sum int) {
	for _, e := range a.Running.InFlight() {
		if t, is := e.Body.(Transfer); is {
			sum += t.Amount
		}
	}
	return sum
}

// undelivered returns the money that was sent, but has not been received and is not in flight. Repeated transfers can make it negative.
func undelivered(a *engine.Answer) (sum int) {
	for _, m := range a.Past.Sent(Transfer{}) {
		sum += m.Value.(Transfer).Amount
	}
	for _, m := range a.Past.Handled(Transfer{}) {
		sum -= m.Value.(Transfer).Amount
	}
	return sum - moneyInFlight(a)
}

// losesMessages matches the faults that can keep a transfer from ever arriving.
func losesMessages(m engine.Moment) bool {
	return engine.Is("crash", "lose", "remove", "partition", "isolate", "cut", "drop")(m) || strings.Contains(m.Text, " loss=")
}

// leakOf returns a label and an explanation for how the system's own total changed, leaving out faults after an event. The explanation
// is empty if it has not changed.
func leakOf(a *engine.Answer, until engine.Moment) (label, how string) {
	until.Event++
	actions, lost := a.Past.Actions().Before(until), undelivered(a)
	switch {
	case actions.First(engine.Is("restart")).Happened():
		label, how = "Balance reset", "A process restarts with "+dollars(initialBalance)+", whatever it had before."
		if lost <= 0 {
			return label, how
		}
		how += " In the whole run, " + dollars(lost) + " in transfers never reached a balance."
		crash := actions.First(func(m engine.Moment) bool {
			return engine.Is("crash", "lose")(m) && cause.Outage(actions.Before(m), m.Node).Name == "pause"
		})
		if crash.Happened() {
			return "Backlog lost", how + " That includes any that waited for " + crash.Node.String() + ", which crashed while paused."
		}
	case lost > 0 && a.Past.Actions().First(losesMessages).Event < until.Event:
		return "Transfers lost", "The algorithm assumes reliable channels, but " + dollars(lost) + " was lost in transit by the end of the run."
	case lost < 0:
		return "Transfers repeated", "The algorithm assumes reliable channels, but a transfer arrived twice."
	}
	return label, how
}
