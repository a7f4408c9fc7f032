package chubby

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/callers"
	"quorumlab/protocols/internal/cause"
)

// labelCutOff is for a client that can't renew its session. Another client may well be writing.
const labelCutOff = "Cut off"

// reachesMajority reports whether a replica runs, and can exchange messages with a majority of the cell.
func reachesMajority(a *engine.Answer, id engine.NodeID) bool {
	reached := a.Select(func(m engine.Member) bool { return m.Role == "replica" && !callers.Apart(a, id, m.ID) })
	return 2*len(reached) > len(a.OfRole("replica"))
}

func explainNoMaster(a *engine.Answer) {
	if !cause.LastFault(a.Past).Happened() {
		return // the first election is not over
	}
	a.Conclude(engine.Degraded, "No master", "Without a master, clients work only until their leases run out")
	if slices.ContainsFunc(a.OfRole("replica"), func(id engine.NodeID) bool { return reachesMajority(a, id) }) {
		a.Explain("No replica that can reach a majority has won an election yet.")
	} else {
		a.Label = "No quorum"
		a.Explain("A master needs a majority of the cell, and no running replica can reach one.")
	}
	for _, c := range engine.Each[*client](a.Running) {
		if becauseInJeopardy(a, c) {
			break
		}
	}
	if len(a.Why) == 0 {
		becauseLastWrite(a)
	}
	a.Because(a.Past.Present(), engine.AtName("Chubby cell"), "No replica can renew a session or grant a lock")
}

// becauseInJeopardy adds the end of a client's last lease as a step, and reports whether it has had none since.
func becauseInJeopardy(a *engine.Answer, c *client) bool {
	m := a.Past.Remembered(memoJeopardy).Last(of(c.ID))
	if c.state == live || !m.Happened() {
		return false
	}
	a.Because(m, "", "%'s lease runs out without a renewal, so its session is in jeopardy", c.ID)
	return true
}

// explainStuckLock covers a lock that nobody can use, and reports whether there is one.
func explainStuckLock(a *engine.Answer, master *replica) bool {
	for _, k := range master.cell.Locks.Locks {
		granted := a.Past.Remembered(memoGranted).Last(func(m engine.Moment) bool { return lockIn(m) == k.Name })
		switch {
		case k.Closed:
			expired := a.Past.Remembered(memoExpired).From(granted).Last(endsSessionOf(cause.Subject(granted)))
			a.Conclude(engine.Degraded, "Lock-delay", "No client can take the lock until its lock-delay has passed")
			a.Explain("The delay gives the failed holder's last writes time to arrive.")
			explainLateWrite(a, expired)
			becauseGranted(a, granted)
			becauseExpired(a, expired)
			a.Because(a.Past.Present(), engine.AtName("namespace"), "The master withholds the lock for % after its holder's session ends", k.Delay)
			return true
		case k.Holder != 0 && !usesSession(a, k.Holder):
			a.Conclude(engine.Degraded, "Holder stopped", "Nobody can use the lock until %'s lease expires", k.Holder)
			becauseGranted(a, granted)
			a.Because(a.Past.Present(), engine.AtName("namespace"), "The master can't tell a dead client from a slow one, so it waits")
			return true
		}
	}
	return false
}

// usesSession reports whether a client runs, and has not forgotten or given up its session.
func usesSession(a *engine.Answer, id engine.NodeID) bool {
	c, up := engine.Find[*client](a.Running, id)
	return up && !a.Member(id).Paused && !c.ended()
}

// explainBlockedClient covers a running client that gets no response or can't renew its session, and reports whether there is one.
func explainBlockedClient(a *engine.Answer, master *replica) bool {
	var cutOff *client
	for id, c := range engine.Each[*client](a.Running) {
		switch {
		case a.Member(id).Paused || c.ended():
		case c.state == live && isOverdue(a, c, master):
			a.Conclude(engine.Degraded, "Blocked", "% gets no response, so its work is blocked", id)
			if server := c.Of('s')[0]; c.task.Sent && callers.Apart(a, id, server) {
				a.Explain("It can't reach the file server %.", server)
			}
			waiting := cause.Clients{Stuck: a.History.Op(c.task.Op)}
			waiting.ExplainWait(a)
			return true
		case cutOff == nil && (c.state == jeopardy || callers.Apart(a, id, master.ID)):
			cutOff = c
		}
	}
	if cutOff != nil {
		explainCutOff(a, cutOff, master)
	}
	return cutOff != nil
}

// isOverdue reports whether a client's operation has had no response for several timeouts. Waiting for another client's lock doesn't
// count, and neither does preparing a write.
func isOverdue(a *engine.Answer, c *client, master *replica) bool {
	t := &c.task
	queued := t.Do == acquire && master.cell.held(0, t.Lock) && !master.cell.held(c.ID, t.Lock)
	preparing := t.Do == write && !t.Sent
	return t.Op != 0 && !queued && !preparing && a.Since(a.Past.Called(t.Op)) > c.Params.Work+3*c.Params.Timeout
}

func explainCutOff(a *engine.Answer, c *client, master *replica) {
	a.Conclude(engine.Degraded, labelCutOff, "% gets no response from the master, so it can't renew its session", c.ID)
	grants := a.Past.Remembered(memoGranted)
	own, granted := grants.Last(of(c.ID)), grants.Last(nil)
	holder := master.cell.holder(lockIn(granted))
	stops := becauseInJeopardy(a, c) && !c.Params.IgnoresJeopardy
	switch {
	case holder == 0 || holder == c.ID:
	case stops && lockIn(own) == lockIn(granted) && own.N == granted.N-1 && len(c.locks) > 0:
		a.Conclude(engine.Degraded, labelCutOff, "% stopped when its lease ran out, and % now has the lock", c.ID, holder)
	default:
		a.Explain("% holds the lock.", holder)
	}
	becauseGranted(a, granted)
	a.Because(a.Past.Present(), engine.At(c.ID), "%'s KeepAlive still has no response", c.ID)
}
