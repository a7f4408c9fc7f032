package eventsourcing

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
)

// Topics of [engine.Out.Remember].
const (
	memoAppended = "appended" // the number is the version
	memoConflict = "conflict" // the text is the client's ID, and the number the log's version
	memoIgnored  = "ignored"  // a retry with a known event ID; the number is its version
	memoRebuilt  = "rebuilt"  // the number is the events replayed
)

// answer says whether the log has each operation once, and whether the read models keep up.
func answer(a *engine.Answer) {
	events := logOf(a.Running)
	service := cause.Service(&a.Snapshot, 3*a.Params.(Params).Retry, func(op engine.Op) bool { return !op.Refused() })
	conflicts, rebuilt := a.Past.Remembered(memoConflict), a.Past.Remembered(memoRebuilt).Last(nil)
	balance, overdrawn := 0, 0
	for version, e := range events {
		if balance += e.Amount; balance < 0 && overdrawn == 0 {
			overdrawn = version
		}
	}
	a.Count("Balance in the log", "%", dollars(balance)).When(balance < 0, engine.Broken)
	a.CountDuplicated("Counted twice")
	a.Count("Version conflicts", "%", len(conflicts))
	a.CountStale("Stale reads")
	a.Count("Events replayed", "%", rebuilt.N).Noting("in the last rebuild")

	fault, now := cause.LastFault(a.Past), a.Past.Present()
	stores := a.Select(func(m engine.Member) bool { return m.Role == "store" && (m.Down || m.Paused) })
	conflict, ignored := conflicts.From(fault).Last(nil), a.Past.Remembered(memoIgnored).From(fault).Last(nil)
	stale := engine.Moment{}
	if n := len(a.Stale); n > 0 {
		stale = a.Past.Returned(a.Stale[n-1].Op)
	}
	switch duplicate := firstDuplicate(events); {
	case len(a.Lost) > 0:
	case duplicate > 0:
		explainDuplicate(a, events, duplicate)
	case overdrawn > 0:
		e := events[overdrawn]
		a.Conclude(engine.Broken, "Overdrawn", "%'s withdrawal took the balance to %", e.Name.Client, dollars(fold(events[:overdrawn+1]).Balance))
		rival := overdrawn - 1
		for rival > 0 && events[rival].Amount >= 0 {
			rival--
		}
		explainRace(a, events, e.Name.Client, rival)
		a.Because(appended(a, overdrawn), "", "The store appends %'s event too, without checking the version that it read", e.Name.Client)
	case len(a.Violations) > 0:
	case len(stores) > 0:
		a.Conclude(engine.Degraded, "No store", "Nothing can be appended, but the read models keep their data")
		outage := cause.Outage(a.Past.Actions(), stores[0])
		a.BecauseOf(outage)
		timeout := a.Past.Handled(retry{}).From(outage).First(nil)
		a.Because(timeout, "", "%'s request times out, and it keeps retrying", timeout.Node)
		if query := a.Past.Handled(Query{}).From(outage).First(nil); query.Happened() {
			a.Because(query, "", "% still answers %'s query from its read model", query.Node, query.Peer)
		}
		a.Because(now, engine.At(stores[0]), "Every command waits for the store")
	case service.Failing:
		a.Conclude(engine.Degraded, "Waiting", "An operation gets no response, but none is counted twice")
		a.BecauseOf(service.Fault)
		timeout := a.Past.Handled(retry{}).From(service.Fault).Last(func(m engine.Moment) bool { return m.Node == service.Stuck.Client })
		a.Because(timeout, "", "%'s request times out, and it retries", timeout.Node)
		a.Because(now, "", "The operation is still open")
	case ignored.Event > max(conflict.Event, rebuilt.Event):
		a.Conclude(engine.Good, "Deduplicated", "The store recognized the retry, and counted the operation once")
		a.BecauseOf(cause.OfEvent(a.Past, appended(a, int(ignored.N)), ignored, ignored.Node))
		a.Because(appended(a, int(ignored.N)), "", "The store appends version %, but the client gets no acknowledgment in time", ignored.N)
		a.Because(ignored, "", "The retry has the same event ID, so the store only acknowledges it again")
	case conflict.Event > rebuilt.Event && int(conflict.N) < len(events):
		a.Conclude(engine.Good, "Conflict", "The store rejected %'s append, because the log had changed", conflict.Text)
		a.Explain("Each append names the version that its client read, so two clients can't both spend the same balance.")
		explainRace(a, events, cause.Subject(conflict), int(conflict.N))
		a.Because(conflict, "", "%'s append expects an older version, so it fails with WrongExpectedVersion", conflict.Text)
	case rebuilt.Event > fault.Event:
		a.Conclude(engine.Good, "Rebuilt", "% rebuilt its read model by replaying %", rebuilt.Node, say.Count(rebuilt.N, "event", "events"))
		a.Explain("The log is the source of truth, and a read model can always be derived from it.")
		at := func(m engine.Moment) bool { return m.Node == rebuilt.Node }
		a.Because(a.Past.Handled(Rebuild{}).Before(rebuilt).Last(at), "", "% discards its read model", rebuilt.Node)
		a.Because(a.Past.Handled(Subscribed{}).Last(at), "", "% subscribes again, from the latest snapshot if it can use one", rebuilt.Node)
		a.Because(rebuilt, "", "% catches up with the log", rebuilt.Node)
	case stale.Event > fault.Event:
		a.Conclude(engine.Degraded, "Stale reads", "% read a balance that missed an acknowledged event", stale.Node)
		a.Explain("A read model is eventually consistent: it learns of an event after the store has acknowledged it.")
		a.BecauseOf(fault)
		query := a.Past.Handled(Query{}).Before(stale).Last(func(m engine.Moment) bool { return m.Peer == stale.Node })
		if amount, ok := a.History.Op(a.Stale[len(a.Stale)-1].Op).Out.(Amount); ok {
			a.Because(appended(a, amount.Version+1), "", "The store appends version %", amount.Version+1)
			a.Because(query, "", "% answers a query from version %", query.Node, amount.Version)
		}
		a.Because(stale, "", "% gets the old balance", stale.Node)
		return
	default:
		a.Conclude(engine.Good, "Counted once", "No operation is in the log twice")
		if fault.Happened() {
			if queries, commands := longestWait(a, true), longestWait(a, false); queries > 0 && commands > 0 {
				a.Explain("%.", a.Title)
				a.Conclude(engine.Good, a.Label, "Queries waited up to %, and commands up to %", queries, commands)
			}
			a.BecauseOf(fault)
			a.BecauseOf(cause.Repair(a.Past.Actions(), fault))
			a.Because(service.LastSuccess, "", "%'s latest operation succeeds", service.LastSuccess.Node)
			a.Because(now, engine.At(engine.ID('n', 1)), "The log has %, each from a different operation", say.Count(len(events), "event", "events"))
		}
	}
	if a.Label != "" && a.Verdict == engine.Good && stale.Happened() {
		a.Verdict = engine.Degraded
		a.Explain("% an acknowledged event.", say.Count(len(a.Stale), "query missed", "queries missed"))
	}
}

// longestWait returns the longest wait of the queries, or of the other operations.
func longestWait(a *engine.Answer, queries bool) engine.Duration {
	return cause.Service(&a.Snapshot, engine.Second, func(op engine.Op) bool {
		_, query := op.In.(Balance)
		return query == queries && !op.Refused()
	}).LongestWait
}

func appended(a *engine.Answer, version int) engine.Moment {
	return a.Past.Remembered(memoAppended).Last(func(m engine.Moment) bool { return m.N == int64(version) })
}

// explainRace says that a client read the log before another's event was appended.
func explainRace(a *engine.Answer, events []Event, loser engine.NodeID, version int) {
	won := appended(a, version)
	read := a.Past.Handled(Read{}).Before(won).Last(func(m engine.Moment) bool { return m.Peer == loser })
	a.Because(read, engine.At(loser), "% reads the log, and validates its command against that balance", loser)
	a.Because(won, "", "The store appends %'s event first, which changes the balance by %", events[version].Name.Client,
		dollars(events[version].Amount))
}

// extraEvents counts the events whose operation already has one.
func extraEvents(events []Event) int {
	operations := map[Name]bool{}
	for _, e := range events {
		operations[e.Name.operation()] = true
	}
	return len(events) - len(operations)
}

func explainDuplicate(a *engine.Answer, events []Event, second int) {
	e, first := events[second], 0
	for events[first].Name.operation() != e.Name.operation() {
		first++
	}
	original, again := appended(a, first), appended(a, second)
	what := "operation"
	if e.Type == moneyDeposited {
		what = "deposit"
	}
	a.Conclude(engine.Broken, "Counted twice", "One % of % is in the log twice, as versions % and %", what, dollars(e.Amount), first, second)
	if n := len(a.Duplicated); n > 1 {
		a.Conclude(engine.Broken, "Counted twice", "% operations were counted more than once, with % extra events", n, extraEvents(events))
		a.Explain("One % of % is in the log as version %, and again as %.", what, dollars(e.Amount), first, second)
	}
	a.Explain("The store can recognize a retry only by its event ID.")
	a.BecauseOf(cause.OfEvent(a.Past, original, again, e.Name.Client, again.Node))
	a.Because(original, "", "The store appends %'s % as version %", e.Name.Client, what, first)
	timeout := a.Past.Handled(retry{}).Before(again).Last(func(m engine.Moment) bool { return m.Node == e.Name.Client })
	a.Because(timeout, "", "% gets no acknowledgment, and retries with a new event ID", e.Name.Client)
	a.Because(again, "", "The store takes the retry for a new event, and appends version %", second)
}
