package eventsourcing

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/callers"
	"quorumlab/protocols/internal/cause"
)

// Topics of [engine.Out.Remember].
const (
	memoAppended = "appended" // the number is the version
	memoConflict = "conflict" // the text is the client's ID, and the number the log's version
	memoIgnored  = "ignored"  // a retry with a known event ID; the number is its version
	memoRenamed  = "renamed"  // a client retries with a new event ID
	memoRebuilt  = "rebuilt"  // the number is the events replayed
)

// answer says whether the log has each operation once, and whether the read models keep up.
func answer(a *engine.Answer) {
	events := logOf(a.Running)
	service := cause.Service(&a.Snapshot, 3*a.Params.(Params).Retry, func(op engine.Op) bool {
		return !op.Refused() && a.Member(op.Client).Outside
	})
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
	replayed := a.Count("Events replayed", "%", rebuilt.N).Noting("by a rebuild command")
	if rebuilt.Happened() {
		replayed.Noting("in the last rebuild")
	}

	store, readModel := engine.ID('n', 1), engine.ID('p', 1) // clients query only the first projection
	switch duplicate := firstDuplicate(events); {
	case len(a.Lost) > 0:
		callers.ConcludeLostDisk(a, "store", "command", "The log is the source of truth, and the store has its only copy.")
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
	case callers.Unreachable(a, store):
		a.Conclude(engine.Degraded, "No store", "Nothing can be appended while no client can reach the store")
		if !isQuery(service.Stuck) {
			callers.BecauseSent(a, service.Stuck)
		}
		if query := a.Past.Handled(Query{}).Last(nil); query.Happened() && !callers.Apart(a, query.Peer, query.Node) {
			a.Explain("Queries don't need it: % answers them from its read model.", query.Node)
			a.Because(query, "", "% still answers %'s query", query.Node, query.Peer)
		}
		cutOff := service.Stuck.ID != 0 && cause.Cut(a.Past.Actions(), service.Stuck.Client, store).Happened()
		if cutOff && !cause.Runs(&a.Snapshot, store) {
			a.Explain("The store is not running, and %'s link to it is cut too.", service.Stuck.Client)
		}
		a.Because(a.Past.Present(), engine.At(store), "Every command needs the store, which has the only log")
	case len(a.OfRole("projection")) > 0 && callers.Unreachable(a, readModel):
		a.Conclude(engine.Degraded, "No read model", "Queries get no response while no client can reach %", readModel)
		a.Explain("Commands don't need it: they use only the log.")
		if isQuery(service.Stuck) {
			callers.BecauseSent(a, service.Stuck)
		}
		a.Because(a.Past.Present(), engine.At(readModel), "Every query goes to %, which keeps the balance", readModel)
	case service.Failing && !service.Stuck.Failed():
		a.Conclude(engine.Degraded, "Waiting", "%'s operation gets no response, but none is counted twice", service.Stuck.Client)
		service.ExplainWait(a)
	case len(a.Stale) > 0 && callers.Apart(a, store, readModel):
		explainStaleRead(a)
	case len(a.Stale) == 0 && callers.AllStopped(a):
		callers.ConcludeIdle(a, service.LastSuccess)
	default:
		explainLog(a, events, service.LastSuccess)
	}
	callers.ExplainStopped(a)
}

func isQuery(op engine.Op) bool {
	_, is := op.In.(Balance)
	return is
}

// explainLog covers a store that serves, and has each operation once. It tells the latest thing that the log has come through.
func explainLog(a *engine.Answer, events []Event, lastSuccess engine.Moment) {
	p := a.Params.(Params)
	conflict, ignored := a.Past.Remembered(memoConflict).Last(nil), a.Past.Remembered(memoIgnored).Last(nil)
	rebuilt := a.Past.Remembered(memoRebuilt).Last(func(m engine.Moment) bool { return cause.Runs(&a.Snapshot, m.Node) })
	switch delay := callers.LastDelay(a, p.Retry, nil); {
	case ignored.Event > max(conflict.Event, rebuilt.Event):
		a.Conclude(engine.Good, "Deduplicated", "The store recognized the retry, and counted the operation once")
		a.Because(appended(a, int(ignored.N)), "", "The store appends version %, but the client gets no acknowledgment in time", ignored.N)
		a.Because(ignored, "", "The retry has the same event ID, so the store only acknowledges it again")
	case conflict.Event > rebuilt.Event && int(conflict.N) < len(events):
		a.Conclude(engine.Good, "Conflict", "The store rejected %'s append, because the log had changed", conflict.Text)
		a.Explain("Each append names the version that its client read, so two clients can't both spend the same balance.")
		explainRace(a, events, cause.Subject(conflict), int(conflict.N))
		a.Because(conflict, "", "%'s append expects an older version, so it fails with WrongExpectedVersion", conflict.Text)
	case rebuilt.Happened():
		a.Conclude(engine.Good, "Rebuilt", "% rebuilt its read model by replaying %", rebuilt.Node, say.Count(rebuilt.N, "event", "events"))
		a.Explain("The log is the source of truth, and a read model can always be derived from it.")
		at := func(m engine.Moment) bool { return m.Node == rebuilt.Node }
		a.Because(a.Past.Handled(Rebuild{}).Before(rebuilt).Last(at), "", "% discards its read model", rebuilt.Node)
		a.Because(a.Past.Handled(Subscribed{}).Last(func(m engine.Moment) bool { return at(m) && m.Event <= rebuilt.Event }), "",
			"% subscribes again, from the latest snapshot if it can use one", rebuilt.Node)
		a.Because(rebuilt, "", "% catches up with the log", rebuilt.Node)
	case len(a.Stale) > 0:
		explainStaleRead(a)
		return
	case delay.Took > 0:
		delay.Conclude(a)
		a.Explain("Queries waited up to %, and commands up to %. No operation is in the log twice.", longestWait(a, true), longestWait(a, false))
	default:
		a.Conclude(engine.Good, "Counted once", "No operation is in the log twice")
		callers.BecauseLastSuccess(a, lastSuccess)
		a.Because(a.Past.Present(), engine.At(engine.ID('n', 1)), "The log has %, and no two are from the same operation",
			say.Count(len(events), "event", "events"))
	}
	if len(a.Stale) > 0 {
		a.Verdict = engine.Degraded
		a.Explain("% an acknowledged event.", say.Count(len(a.Stale), "query missed", "queries missed"))
	}
}

func explainStaleRead(a *engine.Answer) {
	op := a.History.Op(a.Stale[len(a.Stale)-1].Op)
	stale := a.Past.Returned(op.ID)
	a.Conclude(engine.Degraded, "Stale reads", "% read a balance that missed an acknowledged event", op.Client)
	a.Explain("A read model is eventually consistent: it learns of an event after the store has acknowledged it.")
	query := a.Past.Handled(Query{}).Before(stale).Last(func(m engine.Moment) bool { return m.Peer == op.Client })
	if amount, ok := op.Out.(Amount); ok {
		a.Because(appended(a, amount.Version+1), "", "The store appends version %", amount.Version+1)
		a.Because(query, "", "% answers a query before it has applied that version", query.Node)
	}
	a.Because(stale, "", "% gets the old balance", op.Client)
}

// longestWait returns the longest wait of the clients' queries, or of their commands.
func longestWait(a *engine.Answer, queries bool) engine.Duration {
	return cause.Service(&a.Snapshot, engine.Second, func(op engine.Op) bool {
		return isQuery(op) == queries && !op.Refused() && a.Member(op.Client).Outside
	}).Slowest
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
	switch e.Type {
	case moneyDeposited:
		what = "deposit"
	case moneyWithdrawn:
		what = "withdrawal"
	}
	amount, extra := dollars(max(e.Amount, -e.Amount)), extraEvents(events)
	switch n := len(a.Duplicated); {
	case n > 1:
		a.Conclude(engine.Broken, "Counted twice", "% operations were counted more than once, with % extra events", n, extra)
		a.Explain("One % of % is in the log as version %, and again as %.", what, amount, first, second)
	case extra > 1:
		a.Conclude(engine.Broken, "Counted twice", "One % of % is in the log % times, first as versions % and %", what, amount, extra+1, first, second)
	default:
		a.Conclude(engine.Broken, "Counted twice", "One % of % is in the log twice, as versions % and %", what, amount, first, second)
	}
	a.Explain("The store can recognize a retry only by its event ID.")
	a.Because(original, "", "The store appends %'s % as version %", e.Name.Client, what, first)
	timeout := a.Past.Remembered(memoRenamed).Before(again).Last(func(m engine.Moment) bool { return m.Node == e.Name.Client })
	a.Because(timeout, "", "% gets no acknowledgment in time, and retries with a new event ID", e.Name.Client)
	a.Because(again, "", "The store takes the retry for a new event, and appends version %", second)
}
