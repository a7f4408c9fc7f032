package transactions

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/prose"
	"quorumlab/protocols/models/transactions/internal/anomaly"
	"quorumlab/protocols/models/transactions/internal/db"
)

// What the server remembers for the answer. The number is a transaction's ID.
const (
	stepTopic    = "step"    // a sentence about a read or a write
	commitTopic  = "commit"  // a sentence about a commit
	errorTopic   = "error"   // a serialization failure or a deadlock, with its code and message
	cancelTopic  = "cancel"  // the same for a wait that was given up, and for an error that a savepoint contained
	anomalyTopic = "anomaly" // the label of one that the transaction's end has revealed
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
	stored := func(name string, count int) *engine.Counter {
		counter := a.Count(name, "%", count)
		if onNewDisk(a) {
			counter.Noting("on the new disk")
		}
		return counter
	}
	stored("Anomalies", s.graph.Total).When(s.graph.Total > 0, engine.Broken)
	stored("Committed", s.commits)
	stored("Aborted", s.aborts)
	a.Count("Blocked sessions", "%", len(blocked)).When(len(blocked) > 0, engine.Degraded)
	a.Count("Longest wait", "%", cause.Service(&a.Snapshot, engine.Second, nil).Slowest)

	refusals := a.Past.Remembered(refusedTopic)
	defer mentionRefusals(a, refusals)
	switch {
	case !started:
	case len(a.Lost) > 0:
		explainLoss(a)
		mentionOutage(a, s, blocked)
	case s.graph.Total > 0:
		explainAnomaly(a, s)
		mentionOutage(a, s, blocked)
	case !explainOutage(a, s, blocked):
		explainLatest(a, s, refusals.Last(nil))
	}
}

// onNewDisk reports whether the server has started on an empty disk. Its counts were on the old one, so they began again at zero.
func onNewDisk(a *engine.Answer) bool {
	return a.Past.Actions().Before(lastAtServer(a, "restart")).First(func(m engine.Moment) bool {
		return m.Name == "lose" && m.Node == databaseID
	}).Happened()
}

// mentionOutage adds an outage that still lasts to an answer about harm. It is an aside, because the page goes on
// with the setting that allows the harm.
func mentionOutage(a *engine.Answer, s *server, blocked []engine.NodeID) {
	outage := *a
	outage.Why = nil // so that its steps are not appended to a's array
	if explainOutage(&outage, s, blocked) {
		a.Explain("(%.)", outage.Title)
	}
}

// explainLatest is for a server that every running session can use. It tells the latest thing of note.
func explainLatest(a *engine.Answer, s *server, refusal engine.Moment) {
	last := func(topic string) engine.Moment { return a.Past.Remembered(topic).Last(nil) }
	step, failure, canceled, idle, resolved := last(stepTopic), last(errorTopic), last(cancelTopic), last(idleTopic), last(resolveTopic)
	orphan, scripts, input := last(orphanTopic), a.Past.Handled(Script{}), a.Past.Handled(SQL{}).Last(nil)
	restart, stopped := lastAtServer(a, "restart"), a.Select(func(m engine.Member) bool { return m.Down || m.Paused })
	switch {
	case refusal.Event > max(step.Event, restart.Event, failure.Event, scripts.Last(nil).Event, last(commitTopic).Event):
		explainRefusal(a, refusal)
	case scripts.Last(nil).Event > max(step.Event, restart.Event) && len(stopped) == 0:
		a.Conclude(engine.Good, "Your turn", "The scripts are queued, and you choose the order of their statements")
		for _, m := range scripts[max(0, len(scripts)-2):] {
			a.Because(m, "", "% queues its transaction", m.Node)
		}
		a.Because(a.Past.Present(), engine.At(databaseID), "Let both sessions read before either commits, and see what the database allows")
	case idle.Event > max(restart.Event, failure.Event, canceled.Event):
		explainIdle(a, idle)
	case restart.Event > max(step.Event, failure.Event, canceled.Event, resolved.Event):
		explainRestart(a, s)
	case orphan.Event > max(input.Event, failure.Event, canceled.Event):
		explainOrphan(a, orphan)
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
	case resolved.Happened():
		a.Conclude(engine.Good, "Rolled back", "The prepared transaction % was rolled back, and its locks are released", resolved.Text)
		a.Because(a.Past.Remembered(prepareTopic).Last(of(db.XID(resolved.N))), engine.AtName("locks"), "% prepares", db.XID(resolved.N).String())
		a.Because(resolved, engine.AtName("locks"), "ROLLBACK PREPARED undoes its writes")
		becauseAccepting(a)
	case len(stopped) > 0:
		a.Conclude(engine.Good, "Session stopped", "% no open transaction, so no lock is left behind", prose.NodesThat(stopped, "has", "have"))
		a.Explain("A session that is down or paused sends no statements.")
		becauseLastInput(a)
		becauseAccepting(a)
	default:
		a.Conclude(engine.Good, "No commits", "No transaction has committed yet")
		a.Explain("An anomaly takes transactions that overlap and commit.")
		becauseLastInput(a)
		becauseAccepting(a)
	}
}

func becauseAccepting(a *engine.Answer) {
	a.Because(a.Past.Present(), engine.At(databaseID), "The server is accepting statements")
}

// becauseLastInput adds what became of the last input: it got its response, lost its connection, or has only been sent.
func becauseLastInput(a *engine.Answer) {
	for op := range a.Recent(1) {
		failure, _ := op.Out.(Failed)
		switch returned := a.Past.Returned(op.ID); {
		case failure.Code == connectionFailure || op.Failed() && !op.Refused():
			a.Because(returned, engine.At(op.Client), "% finds its connection gone, and drops the rest of its input", op.Client)
		case returned.Happened():
			a.Because(returned, engine.At(op.Client), "% gets the response to its last statement", op.Client)
		default:
			a.Because(a.Past.Called(op.ID), engine.At(op.Client), "% gets its last input, which has not finished", op.Client)
		}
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

func explainAbort(a *engine.Answer, failure engine.Moment) {
	victim := db.XID(failure.N)
	code, message, _ := strings.Cut(failure.Text, ": ")
	if code == db.DeadlockDetected {
		a.Conclude(engine.Good, "Deadlock broken", "The database broke the deadlock by aborting %", victim.String())
		a.Explain("% was waiting for a lock whose holder was waiting too, in a cycle.", victim.String())
	} else {
		a.Conclude(engine.Good, "Serialization error", "The database aborted %, and no anomaly committed", victim.String())
	}
	a.Explain("Its session got error %: %. The application has to retry such a transaction.", code, message)
	earlier := a.Past.Remembered(stepTopic).Before(failure)
	own := earlier.Last(of(victim))
	other := earlier.Last(func(m engine.Moment) bool { return m.N != failure.N })
	a.Because(own, "", "%", own.Text)
	a.Because(other, "", "%", other.Text)
	commit := a.Past.Remembered(commitTopic).Last(of(db.XID(other.N)))
	a.Because(commit, "", "%", commit.Text)
	a.Because(failure, engine.AtName("graph"), "% fails with error %, and its changes are undone", victim.String(), code)
}
