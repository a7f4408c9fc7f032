package transactions

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/prose"
	"quorumlab/protocols/internal/storecard"
	"quorumlab/protocols/stores/transactions/internal/anomaly"
	"quorumlab/protocols/stores/transactions/internal/db"
	"quorumlab/protocols/stores/transactions/internal/sql"
)

// What the server remembers for the answer. The number is a transaction's ID.
const (
	stepTopic    = "step"    // a sentence about a read or a write
	commitTopic  = "commit"  // a sentence about a commit
	errorTopic   = "error"   // a serialization failure or a deadlock, with its code and message
	cancelTopic  = "cancel"  // the same for a wait that was given up, and for an error that a savepoint contained
	anomalyTopic = "anomaly" // the transaction's end has revealed one
	refusedTopic = "refused" // an error of the model, with its code and message; the number is how many lines were dropped after it
	orphanTopic  = "orphan"  // its client, whose connection has closed
	idleTopic    = "idle"    // its client, whose session has timed out
	resolveTopic = "resolve" // the global identifier of a prepared transaction that has ended
	prepareTopic = "prepare" // its global identifier
)

// maxQuoted is the most characters of SQL that a step quotes.
const maxQuoted = 64

func (s *step) rememberResult(b *backend, r *db.Result) {
	switch {
	case !s.out.Explains() || s.Params.Pooled || r.Txn == 0:
	case r.Err.Code == db.LockNotAvailable || r.Err.Code == db.QueryCanceled || db.Retryable(r.Err) && s.db.IsRunning(r.Txn):
		s.out.Remember(cancelTopic, r.Err.Code+": "+r.Err.Message, int64(r.Txn))
	case db.Retryable(r.Err):
		s.out.Remember(errorTopic, r.Err.Code+": "+r.Err.Message, int64(r.Txn))
	case r.Err.Failed() || r.Tag == "BEGIN" || r.Tag == "START TRANSACTION" || strings.Contains(r.Tag, "PREPARE"):
	case (r.Tag == "COMMIT" || r.Tag == "ROLLBACK") && !s.db.IsRunning(r.Txn):
	case r.Columns != nil:
		s.out.Remember(stepTopic, say.Sprintf("%v runs %s and gets %s", r.Txn, shorten(plainLine(b.SQL), maxQuoted), shorten(cellsText(r.Cells), 24)), int64(r.Txn))
	default:
		s.out.Remember(stepTopic, say.Sprintf("%v runs %s", r.Txn, shorten(plainLine(b.SQL), maxQuoted)), int64(r.Txn))
	}
}

func (s *step) rememberEnd(t *anomaly.Txn) {
	if !s.out.Explains() || s.Params.Pooled || t.State != anomaly.Committed {
		return
	}
	var changes []string
	tables := s.db.AllTables()
	for i := 0; i < len(t.Writes) && len(changes) < 3; i++ {
		if text := tables.WriteText(&t.Writes[i]); text != "" {
			changes = append(changes, text)
		}
	}
	s.out.Remember(commitTopic, strings.TrimSpace(t.ID.String()+" commits "+prose.List(changes)), int64(t.ID))
}

// answer says whether the committed transactions have a serial order, and what the database did to keep one.
func answer(a *engine.Answer) {
	s, started := engine.Find[*server](&a.Global, databaseID)
	if !started {
		s = &server{}
	}
	down := a.Member(databaseID).Down
	blocked := a.Select(func(m engine.Member) bool { return m.Status.Name == "blocked" && !m.Down && !down })
	a.Count("Anomalies", "%", s.graph.Total).When(s.graph.Total > 0, engine.Broken)
	a.Count("Committed", "%", s.commits)
	a.Count("Aborted", "%", s.aborts)
	a.Count("Blocked sessions", "%", len(blocked)).When(len(blocked) > 0, engine.Degraded)
	a.Count("Longest wait", "%", a.Service(engine.Second, nil).Slowest)

	fault, failure := a.Past.Actions().Last(engine.IsFault), a.Past.Remembered(errorTopic).Last(nil)
	lastStep, scripts := a.Past.Remembered(stepTopic).Last(nil), a.Past.Handled(Script{})
	refusals := a.Past.Remembered(refusedTopic)
	defer mentionRefusals(a, refusals)
	canceled, idle := a.Past.Remembered(cancelTopic).Last(nil), a.Past.Remembered(idleTopic).Last(nil)
	waiter, inDoubt := s.behindPrepared(blocked)
	absence, absent := cause.Absence(a.Past.Actions(), databaseID)
	switch {
	case !started || len(a.Lost) > 0:
	case s.graph.Total > 0:
		explainAnomaly(a, s)
	case down:
		explainCrash(a, absence, preparedOnDisk(a.Running).Txns)
	case absent == "is isolated":
		a.Conclude(engine.Degraded, "Unreachable", "The server is isolated, so no statement can reach it")
		a.Explain("Its committed rows are safe.")
		a.BecauseOf(absence)
		a.Because(absence, engine.AtName("locks"), "An open transaction keeps its locks until the server gives up on its session")
		a.Because(a.Past.Present(), engine.At(databaseID), "There is no replica to take over")
	case inDoubt != nil:
		explainPrepared(a, s, inDoubt, waiter)
	case len(blocked) > 0:
		explainBlocked(a, blocked[0])
	case len(s.db.Prepared) > 0:
		explainPrepared(a, s, s.db.Txn(s.db.Prepared[0]), 0)
	case a.Service(engine.Second, func(op engine.Op) bool { return !op.Refused() && !a.Member(op.Client).Down }).Failing:
		// A statement has lost its connection or is overdue, which the page's general words describe.
	case refusals.Last(nil).Event > max(lastStep.Event, fault.Event, failure.Event, scripts.Last(nil).Event, a.Past.Remembered(commitTopic).Last(nil).Event):
		explainRefusal(a, refusals.Last(nil))
	case len(scripts) > 0 && scripts.Last(nil).Event > max(lastStep.Event, fault.Event):
		a.Conclude(engine.Good, "Your turn", "The scripts are queued, and you choose the order of their statements")
		for _, m := range scripts[max(0, len(scripts)-2):] {
			a.Because(m, "", "% queues its transaction", m.Node)
		}
		a.Because(a.Past.Present(), engine.At(databaseID), "Let both sessions read before either commits, and see what the database allows")
	case idle.Event > max(fault.Event, failure.Event, canceled.Event):
		explainIdle(a, idle)
	case fault.Event > max(lastStep.Event, failure.Event, canceled.Event, a.Past.Remembered(resolveTopic).Last(nil).Event) && engine.Is("crash", "lose")(fault):
		explainRecovery(a, s, fault)
	case canceled.Event > failure.Event:
		explainCanceled(a, s, canceled)
	case failure.Happened():
		explainAbort(a, failure)
	case s.commits > 0:
		a.Conclude(engine.Good, "No anomaly", "% committed without an anomaly", say.Count(s.commits, "transaction", "transactions"))
		if s.commits > 1 {
			a.Explain("Their dependencies form no cycle, so the result matches some serial order.")
		}
		if s.aborts > 0 {
			a.Explain("% aborted.", say.Count(s.aborts, "other", "others"))
		}
		becauseSteps(a, a.Past.Remembered(stepTopic), 2)
		becauseSteps(a, a.Past.Remembered(commitTopic), 2)
	case a.Past.Remembered(resolveTopic).Last(nil).Happened():
		resolved := a.Past.Remembered(resolveTopic).Last(nil)
		a.Conclude(engine.Good, "Rolled back", "The prepared transaction % was rolled back, and its locks are released", resolved.Text)
		a.Because(a.Past.Remembered(prepareTopic).Last(of(db.XID(resolved.N))), engine.AtName("locks"), "% prepares", db.XID(resolved.N).String())
		a.Because(resolved, engine.AtName("locks"), "ROLLBACK PREPARED undoes its writes")
		a.Because(a.Past.Present(), engine.At(databaseID), "The server is accepting statements")
	case cause.Repair(a.Past.Actions(), fault).Happened():
		a.Conclude(engine.Good, "Recovered", "The fault is over, and no transaction has committed yet")
		a.BecauseOf(fault)
		a.BecauseOf(cause.Repair(a.Past.Actions(), fault))
		a.Because(a.Past.Present(), engine.At(databaseID), "The server is accepting statements")
	}
}

const notRun = "Not run"

func explainRefusal(a *engine.Answer, refusal engine.Moment) {
	a.Conclude(engine.Degraded, notRun, "The model could not run %'s statement", refusal.Node)
	a.Explain("It got error %.", refusal.Text)
	if refusal.N > 0 {
		a.Explain("The rest of its input was not run either.")
	}
	becauseSteps(a, a.Past.Remembered(stepTopic).Before(refusal), 1)
	a.Because(a.Past.Sent(Query{}).Before(refusal).Last(func(m engine.Moment) bool { return m.Node == refusal.Node }), "", "% sends its last statement", refusal.Node)
	a.Because(refusal, "", "% stops at the error", refusal.Node)
	a.Because(a.Past.Present(), engine.At(databaseID), "The run shows only the statements that were run")
}

// mentionRefusals qualifies a verdict on a run that lacks some of its statements.
func mentionRefusals(a *engine.Answer, refusals engine.Moments) {
	skipped := len(refusals)
	for _, m := range refusals {
		skipped += int(m.N)
	}
	if skipped > 0 && a.Title != "" && a.Label != notRun {
		a.Explain("This leaves out % that the model did not run (error %).", say.Count(skipped, "statement", "statements"), refusals.Last(nil).Text)
	}
}

// becauseSteps adds the last few of some remembered sentences.
func becauseSteps(a *engine.Answer, steps engine.Moments, count int) {
	for _, m := range steps[max(0, len(steps)-count):] {
		a.Because(m, "", "%", m.Text)
	}
}

func of(x db.XID) func(engine.Moment) bool {
	return func(m engine.Moment) bool { return m.N == int64(x) }
}

func explainAnomaly(a *engine.Answer, s *server) {
	found, revealed := s.graph.Last, a.Past.Remembered(anomalyTopic).Last(nil)
	if found.Kind == 0 { // the server has restarted, and has kept only the count
		a.Conclude(engine.Broken, "Anomaly", "% committed before the server crashed", say.Count(s.graph.Total, "anomaly", "anomalies"))
		a.Explain("A restart doesn't undo committed transactions.")
		becauseSteps(a, a.Past.Remembered(commitTopic).Before(revealed), 1)
		a.Because(revealed, engine.AtName("graph"), "% ends, which reveals the anomaly", db.XID(revealed.N).String())
		a.BecauseOf(a.Past.Actions().From(revealed).First(func(m engine.Moment) bool {
			return m.Name == "crash" && m.Node == databaseID
		}))
		return
	}
	var txns []db.XID
	for _, e := range found.Cycle {
		txns = append(txns, e.From, e.To)
	}
	order.Numbers(txns)
	txns = slices.Compact(txns)
	var names []string
	for _, x := range txns {
		names = append(names, x.String())
	}
	onCall := func(r db.Row) bool { return r.Value != 0 }
	if p := s.Params; found.Kind&anomaly.WriteSkew != 0 && p.Table == "doctors" && p.Tables == "" && !strings.Contains(found.Cycle[0].Key, "/") &&
		!slices.ContainsFunc(s.db.Committed(sql.Where{}), onCall) {
		a.Conclude(engine.Broken, "Write skew", "% committed, and now no doctor is on call", prose.List(names))
		a.Explain("The rule is that one must stay on call. Each transaction alone keeps it, and they wrote different rows, so nothing conflicted.")
	} else {
		a.Conclude(engine.Broken, "Anomaly", "% caused an anomaly: %", prose.List(names), found.Title())
	}
	a.Explain("Their dependencies form a cycle, so they are not conflict-serializable: %.", inWords(found))
	for _, x := range txns[:min(len(txns), 2)] {
		if first := a.Past.Remembered(stepTopic).First(of(x)); len(txns) == 2 {
			a.Because(first, "", "%", first.Text)
		}
	}
	for _, x := range txns[:min(len(txns), 3)] {
		if commit := a.Past.Remembered(commitTopic).Last(of(x)); int64(x) != revealed.N {
			a.Because(commit, "", "%", commit.Text)
		}
	}
	if commit := a.Past.Remembered(commitTopic).Last(of(db.XID(revealed.N))); commit.Happened() && len(found.Cycle) > 1 {
		a.Because(revealed, engine.AtName("graph"), "%, which closes a cycle of dependencies", commit.Text)
	} else {
		a.Because(revealed, engine.AtName("graph"), "% ends, which reveals the anomaly", db.XID(revealed.N).String())
	}
}

func explainAbort(a *engine.Answer, failure engine.Moment) {
	victim := db.XID(failure.N)
	code, message, _ := strings.Cut(failure.Text, ": ")
	if code == db.DeadlockDetected {
		a.Conclude(engine.Good, "Deadlock broken", "The database broke the deadlock by aborting %", victim.String())
		a.Explain("% was waiting for a lock whose holder was waiting too, in a cycle.", victim.String())
	} else {
		a.Conclude(engine.Good, "No anomaly", "The database aborted %, and no anomaly committed", victim.String())
	}
	a.Explain("Its session got error %: %. The application has to retry such a transaction.", code, message)
	earlier := a.Past.Remembered(stepTopic).Before(failure)
	own := earlier.Last(of(victim))
	other := earlier.Last(func(m engine.Moment) bool { return m.N != failure.N })
	a.Because(own, "", "%", own.Text)
	a.Because(other, "", "%", other.Text)
	a.Because(failure, engine.AtName("graph"), "% fails with error %, and its changes are undone", victim.String(), code)
	commit := a.Past.Remembered(commitTopic).Last(of(db.XID(other.N)))
	a.Because(commit, "", "%", commit.Text)
}

func explainBlocked(a *engine.Answer, id engine.NodeID) {
	c, ok := engine.Find[*client](&a.Global, id)
	if !ok || len(c.waiting.For) == 0 {
		return
	}
	a.Conclude(engine.Degraded, "Blocked", "% is waiting for % to release %", id, db.Names(c.waiting.For), c.waiting.Key)
	a.Explain("A transaction holds its locks until it commits or aborts.")
	holder := a.Past.Remembered(stepTopic).Last(of(c.waiting.For[0]))
	a.Because(holder, "", "%", holder.Text)
	a.Because(a.Past.Sent(Query{}).Last(func(m engine.Moment) bool { return m.Node == id }), "", "% sends %", id, shorten(plainLine(c.query), maxQuoted))
	a.Because(a.Past.Present(), engine.AtName("locks"), "The statement still waits for its lock")
}

func explainCrash(a *engine.Answer, fault engine.Moment, prepared []db.Txn) {
	if storecard.Wiped(&a.Snapshot, databaseID) {
		a.Conclude(engine.Degraded, "Unavailable", "The only server is down, and its disk is empty")
	} else {
		a.Conclude(engine.Degraded, "Unavailable", "The server is down, but its committed rows survive on disk")
	}
	a.Explain("No statement can run until it restarts.")
	a.BecauseOf(fault)
	if len(prepared) > 0 {
		a.Explain("The prepared transaction % is on disk too, and will hold its locks again after the restart.", shorten(gidOf(&prepared[0]), maxQuoted))
		a.Because(fault, engine.AtName("locks"), "Open transactions abort, but a prepared one survives")
	} else {
		a.Because(fault, engine.AtName("locks"), "Locks and uncommitted changes were only in memory, so any open transaction aborts")
	}
	a.Because(a.Past.Present(), engine.At(databaseID), "There is no replica to take over")
}

// explainRecovery concludes that the server is running after its own crash or a session's.
func explainRecovery(a *engine.Answer, s *server, crash engine.Moment) {
	restart, orphan := a.Past.Actions().From(crash).First(engine.Is("restart")), a.Past.Remembered(orphanTopic).From(crash).First(nil)
	a.BecauseOf(crash)
	switch open := s.txnOf(crash.Node); {
	case crash.Node == databaseID:
		a.Conclude(engine.Good, "Recovered", "The server has restarted with %", say.Count(tableRows(s.db.Checkpoint()), "committed row", "committed rows"))
		a.BecauseOf(restart)
	case orphan.Happened():
		a.Conclude(engine.Good, "Rolled back", "The server aborted %'s transaction, and released its locks", orphan.Text)
		a.Because(orphan, engine.AtName("locks"), "The connection closes, so the server aborts %", db.XID(orphan.N).String())
	case open != nil:
		a.Conclude(engine.Degraded, "Locks held", "% has crashed, but the server still keeps % open", crash.Node, open.ID.String())
		a.Because(a.Past.Present(), engine.AtName("locks"), "The server has not noticed that the connection is gone")
	default:
		a.Conclude(engine.Good, "Unaffected", "% crashed outside a transaction, so it held no locks", crash.Node)
		a.Because(crash, engine.AtName("locks"), "% has no open transaction for the server to abort", crash.Node)
		a.BecauseOf(restart)
	}
	a.Because(a.Past.Present(), engine.At(databaseID), "The server is accepting statements")
}

// inWords spells out the dependencies of an anomaly, each with its label in the graph.
func inWords(found anomaly.Anomaly) string {
	if found.Kind&(anomaly.G1a|anomaly.G1b) != 0 {
		return found.Witness()
	}
	var edges []string
	for _, e := range found.Cycle {
		who, verb, whose := e.To, "overwrote", e.From
		switch e.Dependency {
		case anomaly.WR:
			verb = "saw"
		case anomaly.RW:
			who, verb, whose = e.From, "missed", e.To
		}
		edges = append(edges, engine.Sprint("% % %'s write to row % (%)", who.String(), verb, whose.String(), e.Key, e.Dependency.String()))
	}
	return prose.List(edges)
}
