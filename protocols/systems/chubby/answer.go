package chubby

import (
	"cmp"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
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
	overwrites, fenced := a.Past.Remembered(memoOverwrote), a.Past.Remembered(memoFenced)
	master, stuck := masterOf(a.Running), stuckLock(a)
	if master != nil && a.Member(master.ID).Paused {
		master = nil
	}
	a.Count("Stale writes", "%", len(overwrites)).Noting("accepted").When(len(overwrites) > 0, engine.Broken)
	a.Count("Writes fenced", "%", len(fenced))
	a.Count("Sessions expired", "%", expiredSessions(a))
	a.Count("Longest write gap", "%", longestGap(a)).When(master == nil || stuck != "", engine.Degraded)

	fault, now := cause.LastFault(a.Past), a.Past.Present()
	granted, elected := a.Past.Remembered(memoGranted).From(fault).First(nil), a.Past.Remembered(memoElected).From(fault).Last(nil)
	switch {
	case len(overwrites) > 0:
		m := overwrites[0]
		a.Conclude(engine.Broken, "Stale write", "% wrote under a lost lock, over a later holder's data", cause.Subject(m))
		a.Explain("% checked its lock before the write, and nothing checked it again.", cause.Subject(m))
		explainHandover(a, m)
		a.Because(m, "", "%'s write arrives with generation %, and % accepts it", cause.Subject(m), m.N, m.Node)
	case len(a.Violations)+len(a.Lost)+len(a.Stale) > 0:
	case master == nil && fault.Happened():
		explainNoMaster(a, fault)
	case master == nil:
	case stuck != "":
		explainStuckLock(a, stuck)
	case blockedClient(a) != 0:
		id := blockedClient(a)
		fault = cmp.Or(blocker(a, id), fault)
		granted = a.Past.Remembered(memoGranted).From(fault).Last(nil)
		a.Conclude(engine.Degraded, "Blocked", "% gets no response, so its work is blocked", id)
		if a.BecauseOf(fault); a.Member(fault.Node).Role != "server" {
			explainJeopardy(a, fault, id)
		}
		holds := granted.Happened() && master.cell.Locks.Lock(lockIn(granted)).Holder == cause.Subject(granted)
		if a.Member(id).Status.Name == "jeopardy" && !a.Params.(Params).IgnoresJeopardy && holds && cause.Subject(granted) != id {
			a.Conclude(engine.Degraded, "Blocked", "% stopped when its lease ran out, and % now has the lock", id, cause.Subject(granted))
			a.Because(granted, engine.AtName("namespace"), "% grants the lock to %", granted.Node, cause.Subject(granted))
		}
		a.Because(now, engine.At(id), "% is still waiting", id)
	case len(fenced.From(fault)) > 0:
		m := fenced.From(fault)[0]
		a.Conclude(engine.Good, "Fenced", "% tried to write under a lost lock, and % rejected it", cause.Subject(m), m.Node)
		a.Explain("Each write carries a sequencer with the lock's generation, which serves as a fencing token.")
		explainHandover(a, m)
		a.Because(m, "", "%'s write arrives with the stale generation %, and % rejects it", cause.Subject(m), m.N, m.Node)
	case fault.Happened() && granted.N > 1 && holderFault(a, granted).Happened():
		fault = holderFault(a, granted)
		a.Conclude(engine.Good, "Handed over", "The lock passed to % % after %", cause.Subject(granted),
			cause.Between(fault, granted), cause.Noun(fault))
		a.Explain("No write was accepted after a later holder's.")
		explainLateWrite(a, fault)
		a.BecauseOf(fault)
		if expired := a.Past.Remembered(memoExpired).From(fault).First(atMaster); expired.Event <= granted.Event {
			explainExpiry(a, expired)
		}
		explainGrant(a, granted)
	case fault.Happened() && elected.Happened():
		old := a.Past.Remembered(memoElected).Before(elected).Last(nil)
		fault = cmp.Or(cause.OfEvent(a.Past, old, elected, old.Node), a.Past.Actions().Before(elected).Last(ofReplica(a)), fault)
		a.Conclude(engine.Good, "Failed over", "% became the master % after %", elected.Node, cause.Between(fault, elected), cause.Noun(fault))
		a.BecauseOf(fault)
		a.Because(elected, "", "% takes over the sessions and locks, and gives each session a full lease", elected.Node)
		if len(a.Past.Remembered(memoExpired).From(fault)) == 0 && !a.Past.Remembered(memoGranted).From(fault).Last(nil).Happened() {
			a.Explain("%, and no session expired.", a.Title)
			a.Conclude(engine.Good, a.Label, "Every client kept its locks through the failover")
		}
		written := a.Past.Remembered(memoAccepted).From(elected).First(nil)
		a.Because(written, "", "% writes with generation %", cause.Subject(written), written.N)
	default:
		a.Conclude(engine.Good, "Exclusive", "No write was accepted after a later lock holder's")
		if fault.Happened() {
			a.BecauseOf(fault)
			a.BecauseOf(cause.Repair(a.Past.Actions(), fault))
			a.Because(now, engine.AtName("namespace"), "% is the master, and serves the locks", master.ID)
		}
	}
}

func ofReplica(a *engine.Answer) func(engine.Moment) bool {
	return func(m engine.Moment) bool {
		return cause.IsFault(m) && (m.Name == "partition" || a.Member(m.Node).Role == "replica")
	}
}

// holderFault returns the fault that cost a lock's previous holder its session, if that is how the lock came to be granted.
func holderFault(a *engine.Answer, granted engine.Moment) engine.Moment {
	previous := a.Past.Remembered(memoGranted).Before(granted).Last(func(m engine.Moment) bool { return lockIn(m) == lockIn(granted) })
	id := cause.Subject(previous)
	expired := a.Past.Remembered(memoExpired).From(previous).First(func(m engine.Moment) bool { return atMaster(m) && of(id)(m) })
	if expired.Event > granted.Event {
		return engine.Moment{}
	}
	return cause.OfEvent(a.Past, previous, expired, id)
}

// blocker returns the fault that keeps a client from its file server, or else from the cell.
func blocker(a *engine.Answer, id engine.NodeID) engine.Moment {
	actions := a.Past.Actions()
	if fault := cause.Silence(actions, id); fault.Happened() {
		return fault
	}
	for _, server := range a.OfRole("server") {
		if fault := cause.Silence(actions, server); fault.Happened() && a.Member(id).Status.Name != "jeopardy" {
			return fault
		}
	}
	return cause.Standing(actions).Last(ofReplica(a))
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

// stuckLock returns a lock that nobody can use: it is in its lock-delay, or its holder is down or paused.
func stuckLock(a *engine.Answer) string {
	if n := masterOf(a.Running); n != nil {
		for _, k := range n.cell.Locks.Locks {
			if m := a.Member(k.Holder); k.Closed || m.Down || m.Paused {
				return k.Name
			}
		}
	}
	return ""
}

// blockedClient returns a client that is in jeopardy, or whose session or operation has had no response for several timeouts. Waiting for
// a lock doesn't count.
func blockedClient(a *engine.Answer) engine.NodeID {
	for id, c := range engine.Each[*client](a.Running) {
		overdue := c.task.Op != 0 && !a.Member(id).Paused && a.Since(a.Past.Called(c.task.Op)) > c.Params.Work+3*c.Params.Timeout
		if c.state == jeopardy || overdue && (c.state == opening || c.task.Do != acquire && (c.task.Do != write || c.task.Sent)) {
			return id
		}
	}
	return 0
}

func atMaster(m engine.Moment) bool { return m.Node != cause.Subject(m) }

func explainExpiry(a *engine.Answer, m engine.Moment) {
	a.Because(m, "", "% gets no KeepAlive from % for a whole lease, and ends its session", m.Node, cause.Subject(m))
}

func explainGrant(a *engine.Answer, m engine.Moment) {
	a.Because(m, engine.At(cause.Subject(m)), "% gets the lock with generation %", cause.Subject(m), m.N)
}

func explainJeopardy(a *engine.Answer, since engine.Moment, id engine.NodeID) {
	own := func(m engine.Moment) bool { return id == 0 || m.Node == id }
	m := a.Past.Remembered(memoJeopardy).From(since).First(own)
	if !m.Happened() {
		timeout := a.Past.Handled(silent{}).From(since).First(own)
		a.Because(timeout, "", "%'s KeepAlive gets no response, but its lease has not run out yet", timeout.Node)
	}
	a.Because(m, "", "%'s lease runs out without a renewal, so its session is in jeopardy", m.Node)
}

// explainLateWrite mentions a write that arrived in order, but after the master had ended its sender's session.
func explainLateWrite(a *engine.Answer, since engine.Moment) {
	expired := a.Past.Remembered(memoExpired).From(since).First(atMaster)
	id := cause.Subject(expired)
	late := a.Past.Remembered(memoAccepted).From(expired).First(of(id))
	if late.Happened() && !a.Past.Remembered(memoGranted).From(expired).Before(late).First(of(id)).Happened() {
		a.Explain("% accepted a write from % after its session had ended, but before any later holder wrote.", late.Node, id)
	}
}

// explainHandover says how the sender of a stale write lost its lock.
func explainHandover(a *engine.Answer, write engine.Moment) {
	id := cause.Subject(write)
	expired := a.Past.Remembered(memoExpired).Before(write).Last(func(m engine.Moment) bool { return atMaster(m) && of(id)(m) })
	if fault := cause.Silence(a.Past.Actions().Before(expired), id); fault.Name == "pause" {
		a.Because(fault, "", "% pauses, and still believes that it holds the lock", id)
	} else {
		a.BecauseOf(fault)
	}
	explainExpiry(a, expired)
	later := func(m engine.Moment) bool { return lockIn(m) == lockIn(write) && m.N > write.N }
	if m := a.Past.Remembered(memoAccepted).Before(write).First(later); m.Happened() {
		a.Because(m, engine.At(cause.Subject(m)), "% now holds the lock, and writes with generation %", cause.Subject(m), m.N)
	} else {
		explainGrant(a, a.Past.Remembered(memoGranted).Before(write).First(later))
	}
}

func explainNoMaster(a *engine.Answer, fault engine.Moment) {
	running := a.Select(func(m engine.Member) bool { return m.Role == "replica" && !m.Down && !m.Paused })
	a.Conclude(engine.Degraded, "No master", "Without a master, clients work only until their leases run out")
	a.Explain("With % of % running, no lock can change hands.", len(running), say.Count(len(a.OfRole("replica")), "replica", "replicas"))
	old := a.Past.Remembered(memoElected).Last(nil)
	fault = cmp.Or(cause.Silence(a.Past.Actions(), old.Node), cause.Standing(a.Past.Actions()).Last(ofReplica(a)), fault)
	a.BecauseOf(fault)
	explainJeopardy(a, fault, 0)
	expired := a.Past.Remembered(memoExpired).From(fault).First(func(m engine.Moment) bool { return !atMaster(m) })
	a.Because(expired, "", "% gives up its session and its locks", expired.Node)
	a.Because(a.Past.Present(), engine.AtName("Chubby cell"), "No replica can renew a session or grant a lock")
}

func explainStuckLock(a *engine.Answer, lock string) {
	k, now := masterOf(a.Running).cell.Locks.Lock(lock), a.Past.Present()
	if !k.Closed {
		a.Conclude(engine.Degraded, "Blocked", "% is not running, but keeps the lock until its lease expires", k.Holder)
		a.BecauseOf(cause.Outage(a.Past.Actions(), k.Holder))
		explainGrant(a, a.Past.Remembered(memoGranted).Last(of(k.Holder)))
		a.Because(now, engine.AtName("namespace"), "The master can't tell a dead client from a slow one, so it waits")
		return
	}
	holder := cause.Subject(a.Past.Remembered(memoGranted).Last(func(m engine.Moment) bool { return lockIn(m) == lock }))
	expired := a.Past.Remembered(memoExpired).Last(func(m engine.Moment) bool { return atMaster(m) && of(holder)(m) })
	a.Conclude(engine.Degraded, "Lock-delay", "No client can take the lock until its lock-delay has passed")
	a.Explain("The delay gives the failed holder's last writes time to arrive.")
	explainLateWrite(a, expired)
	a.BecauseOf(cause.OfEvent(a.Past, engine.Moment{}, expired, holder))
	explainExpiry(a, expired)
	a.Because(now, engine.AtName("namespace"), "The lock stays unavailable for % after that", k.Delay)
}
