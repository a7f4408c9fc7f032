package transactions

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/prose"
	"quorumlab/protocols/internal/storecard"
	"quorumlab/protocols/models/transactions/internal/db"
)

// lastAtServer returns the last action with a verb that concerns the server.
func lastAtServer(a *engine.Answer, verb string) engine.Moment {
	return a.Past.Actions().Last(func(m engine.Moment) bool { return m.Name == verb && m.Node == databaseID })
}

// explainLoss is for commits that went with the server's disk. Any other loss is left to the page's general words.
func explainLoss(a *engine.Answer) {
	loss := lastAtServer(a, "lose")
	if !loss.Happened() {
		return
	}
	a.Conclude(engine.Broken, "Data lost", "% lost with the server's disk", say.Count(len(a.Lost), "acknowledged commit was", "acknowledged commits were"))
	a.Explain("A commit survives a crash, but it is only on one disk.")
	becauseSteps(a, a.Past.Remembered(commitTopic).Before(loss), 2)
	a.Because(a.Past.Present(), engine.At(databaseID), "There is no replica or backup to restore from")
}

// explainOutage reports whether a running session cannot get its statements done, or locks are stuck, and if so says why.
func explainOutage(a *engine.Answer, s *server, blocked []engine.NodeID) bool {
	stranded := a.Select(func(m engine.Member) bool { return m.Outside && cause.Severed(&a.Snapshot, m.ID, databaseID) })
	holders := a.Select(func(m engine.Member) bool { return m.Outside && (m.Down || m.Paused) && s.txnOf(m.ID) != nil })
	waiter, inDoubt := s.behindPrepared(blocked)
	clients := cause.Service(&a.Snapshot, engine.Second, func(op engine.Op) bool { return !op.Refused() })
	switch {
	case a.Member(databaseID).Down:
		explainCrash(a, preparedOnDisk(a.Running).Txns)
	case a.Member(databaseID).Paused:
		a.Conclude(engine.Degraded, "Paused", "The server is paused, so no statement can run")
		a.Explain("It keeps its rows, its connections and any locks.")
		becauseUnserved(a, "There is no replica to take over")
	case cause.Absence(&a.Snapshot, databaseID) != "":
		a.Conclude(engine.Degraded, "Unreachable", "The server %, so no statement can reach it", cause.Absence(&a.Snapshot, databaseID))
		a.Explain("Its committed rows are safe. Any open transaction keeps its locks until the server gives up on its session.")
		becauseUnserved(a, "There is no replica to take over")
	case inDoubt != nil:
		explainPrepared(a, s, inDoubt, waiter)
	case len(blocked) > 0:
		explainBlocked(a, blocked[0])
	case len(s.db.Prepared) > 0:
		explainPrepared(a, s, s.db.Txn(s.db.Prepared[0]), 0)
	case len(stranded) > 0:
		a.Conclude(engine.Degraded, "Session cut off", "% cannot reach the server", prose.Nodes(stranded))
		a.Explain("The server is running, and its committed rows are safe.")
		becauseUnserved(a, "No statement from "+prose.Nodes(stranded)+" can arrive")
	case len(holders) > 0:
		open := s.txnOf(holders[0]).ID
		a.Conclude(engine.Degraded, "Locks held", "% is not running, but the server still keeps % open", holders[0], open.String())
		step := a.Past.Remembered(stepTopic).Last(of(open))
		a.Because(step, "", "%", step.Text)
		a.Because(a.Past.Present(), engine.AtName("locks"), "% keeps any locks until the server finds its connection closed", open.String())
	case clients.Failing && clients.Stuck.Failed():
		op := clients.Stuck
		a.Conclude(engine.Degraded, "Connection lost", "% lost its connection during a statement", op.Client)
		a.Explain("Its next statement opens a new session.")
		a.Because(a.Past.Called(op.ID), "", "% sends its input", op.Client)
		a.Because(a.Past.Returned(op.ID), engine.At(op.Client), "% finds that the connection is gone", op.Client)
	case clients.Failing:
		a.Conclude(engine.Degraded, "Waiting", "% has waited % for its statements to finish", clients.Stuck.Client, clients.Waited)
		clients.ExplainWait(a)
	default:
		return false
	}
	return true
}

// becauseUnserved adds the last input, and why no other can succeed.
func becauseUnserved(a *engine.Answer, why string) {
	becauseLastInput(a)
	a.Because(a.Past.Present(), engine.At(databaseID), "%", why)
}

func explainCrash(a *engine.Answer, prepared []db.Txn) {
	if storecard.Wiped(&a.Snapshot, databaseID) {
		a.Conclude(engine.Degraded, "Disk lost", "The only server is down, and its disk is empty")
	} else {
		a.Conclude(engine.Degraded, "Unavailable", "The server is down, but its committed rows survive on disk")
	}
	a.Explain("No statement can run until it restarts.")
	if len(prepared) > 0 {
		a.Explain("The prepared transaction % is on disk too, and will hold its locks again after the restart.", shorten(gidOf(&prepared[0]), maxQuoted))
	} else {
		a.Explain("Locks and uncommitted changes were only in memory, so any open transaction has aborted.")
	}
	becauseUnserved(a, "There is no replica to take over")
}

// explainRestart is for a server that has run no transaction since it restarted.
func explainRestart(a *engine.Answer, s *server) {
	rows := tableRows(s.db.Checkpoint())
	if lastAtServer(a, "lose").Happened() && s.commits == 0 {
		a.Conclude(engine.Good, "Reset", "The server has restarted on an empty disk, with its %", say.Count(rows, "initial row", "initial rows"))
	} else {
		a.Conclude(engine.Good, "Recovered", "The server has restarted with %", say.Count(rows, "committed row", "committed rows"))
	}
	a.Explain("The crash closed every connection. As in psql, an idle session finds that out when its next statement fails, and then reconnects.")
	becauseLastInput(a)
	becauseAccepting(a)
}
