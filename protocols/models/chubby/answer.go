package chubby

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/callers"
	"quorumlab/protocols/internal/cause"
)

// Topics of [engine.Out.Remember]. The text is a node's ID and a lock, and the number is the lock's generation or the session's number.
const (
	memoGranted   = "granted"
	memoAccepted  = "accepted"  // a write with the newest sequencer that the file server has seen
	memoOverwrote = "overwrote" // a write with an older one
	memoFenced    = "fenced"
	memoExpired   = "expired" // at the master or at the client
	memoJeopardy  = "jeopardy"
	memoElected   = "elected"
)

func remember(topic string, id engine.NodeID, lock string, n int, out *engine.Out) {
	if out.Explains() {
		out.Remember(topic, id.String()+" "+lock, int64(n))
	}
}

func lockIn(m engine.Moment) string {
	_, lock, _ := strings.Cut(m.Text, " ")
	return lock
}

func of(id engine.NodeID) func(engine.Moment) bool {
	return func(m engine.Moment) bool { return cause.Subject(m) == id }
}

// answer says whether the lock kept writers apart, and whether its holder can work.
func answer(a *engine.Answer) {
	overwrites := a.Past.Remembered(memoOverwrote)
	a.Count("Stale writes", "%", len(overwrites)).Noting("accepted").When(len(overwrites) > 0, engine.Broken)
	a.Count("Writes fenced", "%", len(a.Past.Remembered(memoFenced)))
	a.Count("Sessions expired", "%", expiredSessions(a))
	gap := a.Count("Longest write gap", "%", longestGap(a))

	switch master := masterOf(a.Running); {
	case len(overwrites) > 0:
		m := overwrites[0]
		a.Conclude(engine.Broken, "Stale write", "% wrote under a lost lock, over a later holder's data", cause.Subject(m))
		a.Explain("% checked its lock before the write, and nothing checked it again.", cause.Subject(m))
		explainLostLock(a, m)
		a.Because(m, "", "%'s write arrives with generation %, and % accepts it", cause.Subject(m), m.N, m.Node)
		return
	case len(a.Lost) > 0:
		callers.ConcludeLostDisk(a, "server", "write", "Chubby replicates the lock, but not the file server's data.")
		return
	case len(a.Violations)+len(a.Stale) > 0:
		return
	case callers.AllStopped(a):
		a.Conclude(engine.Degraded, "Nobody working", "Nobody is working, because every client has stopped")
		becauseLastWrite(a)
		a.Because(a.Past.Present(), engine.AtName("namespace"), "No client is left to use the lock")
	case master == nil || !reachesMajority(a, master.ID):
		explainNoMaster(a)
	default:
		if !explainStuckLock(a, master) && !explainBlockedClient(a, master) {
			explainProgress(a, master)
		}
	}
	gap.When(a.Verdict == engine.Degraded && a.Label != labelCutOff, engine.Degraded)
	callers.ExplainStopped(a)
}

// explainProgress covers a cell that serves its clients. It tells the latest thing that the lock has come through.
func explainProgress(a *engine.Answer, master *replica) {
	p, grants, elections := a.Params.(Params), a.Past.Remembered(memoGranted), a.Past.Remembered(memoElected)
	fenced, granted := a.Past.Remembered(memoFenced).Last(nil), grants.Last(nil)
	previous := grants.Before(granted).Last(func(m engine.Moment) bool { return lockIn(m) == lockIn(granted) })
	delay := callers.LastDelay(a, p.Work+p.Timeout, func(op engine.Op) bool {
		_, writes := op.In.(Write)
		return writes && a.Past.Called(op.ID).Event > granted.Event
	})
	var elected engine.Moment
	if len(elections) > 1 {
		elected = elections.Last(nil)
	}
	holder := master.cell.holder(lockIn(granted))
	afterLease := engine.Duration(delay.Called.At-max(granted.At, elected.At)) > p.Lease // so the delay is an episode of its own
	switch {
	case a.Member(holder).Slow && delay.Took > 0:
		a.Conclude(engine.Degraded, "Slow holder", "% keeps the lock, although a write takes it %", holder, delay.Took)
		a.Explain("A lease only shows that a client is alive.")
		a.Because(delay.Called, "", "% starts to prepare a write", holder)
		a.Because(delay.Returned, "", "The write is acknowledged, and %'s session has not expired", holder)
	case fenced.Event > max(granted.Event, elected.Event):
		a.Conclude(engine.Good, "Fenced", "% tried to write under a lost lock, and % rejected it", cause.Subject(fenced), fenced.Node)
		a.Explain("Each write carries a sequencer with the lock's generation, which serves as a fencing token.")
		explainLostLock(a, fenced)
		a.Because(fenced, "", "%'s write arrives with the stale generation %, and % rejects it", cause.Subject(fenced), fenced.N, fenced.Node)
	case delay.Took > 0 && (!previous.Happened() && !elected.Happened() || afterLease):
		a.Conclude(engine.Good, "Responding again", "%'s write took %, and the lock did not change hands", delay.Called.Node, delay.Took)
		delay.Because(a)
	case previous.Happened() && granted.Event > elected.Event:
		explainHandover(a, previous, granted)
	case elected.Happened():
		a.Conclude(engine.Good, "Failed over", "% became the master, and serves the locks", elected.Node)
		if holder != 0 {
			a.Conclude(engine.Good, "Failed over", "% kept its lock when % became the master", holder, elected.Node)
		}
		a.Explain("Sessions and locks are in the cell's log, so they outlive a master.")
		a.Because(elected, "", "% becomes the master, and gives each session a full lease", elected.Node)
		becauseLastWrite(a)
	default:
		a.Conclude(engine.Good, "Exclusive", "No write was accepted after a later lock holder's")
		becauseGranted(a, granted)
		becauseLastWrite(a)
		a.Because(a.Past.Present(), engine.AtName("namespace"), "% is the master, and serves the locks", master.ID)
	}
}

func explainHandover(a *engine.Answer, previous, granted engine.Moment) {
	from, to := cause.Subject(previous), cause.Subject(granted)
	a.Conclude(engine.Good, "Handed over", "The lock passed from % to %", from, to)
	if from == to {
		a.Conclude(engine.Good, "Reacquired", "% got the lock again, with a new generation", to)
	}
	a.Explain("No write was accepted after a later holder's.")
	expired := a.Past.Remembered(memoExpired).From(previous).Last(func(m engine.Moment) bool {
		return endsSessionOf(from)(m) && m.Event <= granted.Event
	})
	explainLateWrite(a, expired)
	becauseExpired(a, expired)
	if !expired.Happened() {
		becauseGranted(a, previous)
	}
	becauseGranted(a, granted)
	written := a.Past.Remembered(memoAccepted).From(granted).First(of(to))
	a.Because(written, "", "% accepts %'s first write with that generation", written.Node, to)
}

func expiredSessions(a *engine.Answer) int {
	type session struct {
		client string
		number int64
	}
	seen := map[session]bool{}
	for _, m := range a.Past.Remembered(memoExpired) {
		seen[session{m.Text, m.N}] = true
	}
	return len(seen)
}

// longestGap returns the longest time from a holder's accepted write to the next, or until now.
func longestGap(a *engine.Answer) engine.Duration {
	writes := a.Past.Remembered(memoAccepted)
	longest := a.Since(writes.Last(nil))
	for i := 1; i < len(writes); i++ {
		longest = max(longest, cause.Between(writes[i-1], writes[i]))
	}
	return longest
}

// endsSessionOf matches the master's expiry of a client's session, and not the client's own.
func endsSessionOf(id engine.NodeID) func(engine.Moment) bool {
	return func(m engine.Moment) bool { return m.Node != id && cause.Subject(m) == id }
}

func becauseExpired(a *engine.Answer, m engine.Moment) {
	a.Because(m, "", "% gets no KeepAlive from % for a whole lease, and ends its session", m.Node, cause.Subject(m))
}

func becauseGranted(a *engine.Answer, m engine.Moment) {
	a.Because(m, engine.At(cause.Subject(m)), "% gets the lock with generation %", cause.Subject(m), m.N)
}

func becauseLastWrite(a *engine.Answer) {
	m := a.Past.Remembered(memoAccepted).Last(nil)
	a.Because(m, "", "% accepts the last write so far, from %", m.Node, cause.Subject(m))
}

// explainLateWrite mentions a write that arrived in order, but after the master had ended its sender's session.
func explainLateWrite(a *engine.Answer, expired engine.Moment) {
	id := cause.Subject(expired)
	late := a.Past.Remembered(memoAccepted).From(expired).First(of(id))
	if late.Happened() && !a.Past.Remembered(memoGranted).From(expired).Before(late).First(of(id)).Happened() {
		a.Explain("% accepted a write from % after its session had ended, but before any later holder wrote.", late.Node, id)
	}
}

// explainLostLock says how the sender of a stale write lost its lock.
func explainLostLock(a *engine.Answer, write engine.Moment) {
	id := cause.Subject(write)
	expired := a.Past.Remembered(memoExpired).Before(write).Last(endsSessionOf(id))
	if outage := cause.Outage(a.Past.Actions().Before(expired), id); outage.Name == "pause" {
		a.Because(outage, "", "% pauses, and still believes that it holds the lock", id)
	}
	becauseExpired(a, expired)
	later := func(m engine.Moment) bool { return lockIn(m) == lockIn(write) && m.N > write.N }
	if m := a.Past.Remembered(memoAccepted).Before(write).First(later); m.Happened() {
		a.Because(m, engine.At(cause.Subject(m)), "% now holds the lock, and writes with generation %", cause.Subject(m), m.N)
	} else {
		becauseGranted(a, a.Past.Remembered(memoGranted).Before(write).First(later))
	}
}
