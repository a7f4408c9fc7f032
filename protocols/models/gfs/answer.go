package gfs

import (
	"cmp"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/callers"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/prose"
)

// Topics of [engine.Out.Remember].
const (
	memoWritten = "written" // by a primary; the number is the operation
	memoFailed  = "failed"  // a mutation; the number is the operation
	memoDropped = "dropped" // the master gives up on a chunkserver's replicas; the text is its ID
	memoExpired = "expired" // a lease that clients are waiting for; the text is its holder's ID
	memoCloned  = "cloned"  // the number is the chunk
)

// answer says whether each record is in the file once, and whether clients can append.
func answer(a *engine.Answer) {
	p := a.Params.(Params)
	service, short := cause.Service(&a.Snapshot, 3*p.Timeout, nil), underReplicated(&a.Snapshot)
	a.CountDuplicated("Duplicate records")
	a.Count("Failed operations", "%", service.Failed).Noting("of %", service.Sent).When(service.Failed > 0, engine.Degraded)
	a.Count("Longest wait", "%", service.Slowest).When(service.Failing, engine.Degraded)
	now, master := a.Past.Present(), engine.ID('m', 1)
	if cause.Runs(&a.Snapshot, master) && withoutMaster(a, master) { // it takes every chunkserver for dead
		a.Count("Under-replicated", "–")
	} else {
		a.Count("Under-replicated", "%", short).Noting("%", [...]string{"chunks", "chunk", "chunks"}[min(short, 2)]).When(short > 0, engine.Degraded)
	}

	cloned, delay := a.Past.Remembered(memoCloned), callers.LastDelay(a, p.Timeout, nil)
	switch {
	case len(a.Lost) > 0:
		callers.ConcludeLostDisk(a, "master", "write", "Only the master's disk says which chunks make up the file.")
		if a.Title == "" {
			callers.ConcludeLostDisk(a, "chunkserver", "write", "No up-to-date replica of the chunk is left.")
		}
	case len(a.Violations) > 0:
	case len(a.Duplicated) > 0:
		explainDuplicate(a)
	case len(a.Stale) > 0:
	case withoutMaster(a, master):
		a.Conclude(engine.Degraded, "No master", "Without the master, appends stop when a lease or a chunk runs out")
		a.Explain("Data bypasses the master, but only it can extend a lease or add a chunk.")
		if id := blockingReplica(a, service.Stuck); id != 0 {
			a.Conclude(engine.Degraded, "No master", "Appends need the unreachable %, and no master can drop that replica", id)
		}
		callers.BecauseLastSuccess(a, service.LastSuccess)
		callers.BecauseSent(a, service.Stuck)
		a.Because(now, engine.At(master), "No chunk can get a new primary")
	case service.Failing:
		explainFailing(a, service)
	case short > 0:
		a.Conclude(engine.Degraded, "Under-replicated", "% fewer than % available replicas", say.Count(short, "chunk has", "chunks have"), p.Replicas)
		missing := a.Select(func(m engine.Member) bool { return m.Role == "chunkserver" && callers.Apart(a, master, m.ID) })
		if delay.Took > 0 && len(missing) <= 1 && !callers.AllStopped(a) { // with more, the steps may not tell the longest wait
			a.Explain("%.", a.Title)
			a.Conclude(engine.Degraded, a.Label, "Clients waited up to %, and can write again", service.Slowest)
		}
		if len(missing) > 1 {
			a.Explain("The master can't reach %.", prose.Nodes(missing))
		}
		callers.BecauseLastSuccess(a, service.LastSuccess)
		becauseDropped(a, a.Past.Remembered(memoDropped).From(cloned.Last(nil)).First(nil))
		a.Because(now, engine.AtName("Chunkservers"), "The master replaces a missing replica only when it is told to re-replicate")
	case callers.AllStopped(a):
		callers.ConcludeIdle(a, service.LastSuccess)
	case len(cloned) > 0:
		a.Conclude(engine.Good, "Re-replicated", "The master cloned %, and none is short of replicas", say.Count(len(cloned), "chunk", "chunks"))
		becauseDropped(a, a.Past.Remembered(memoDropped).Before(cloned[0]).First(nil))
		a.Because(cloned[0], "", "% has chunk % copied from a surviving replica", cloned[0].Node, cloned[0].N)
	case service.Failed > 0:
		a.Conclude(engine.Good, "Responding again", "Operations succeed again, and no record is duplicated")
		a.Explain("% failed earlier.", say.Count(service.Failed, "operation", "operations"))
		a.Because(service.LastFailure, "", "% gives up on an operation, for the last time so far", service.LastFailure.Node)
		callers.BecauseLastSuccess(a, service.LastSuccess)
	case delay.Took > 0:
		delay.Conclude(a)
		a.Explain("No record is in the file twice.")
	case service.Acknowledged > 0:
		a.Conclude(engine.Good, "No duplicates", "No record is in the file twice")
		callers.BecauseLastSuccess(a, service.LastSuccess)
		a.Because(now, engine.AtName("Chunkservers"), "No chunk is short of replicas")
	}
	callers.ExplainStopped(a)
}

// withoutMaster reports whether the master is stopped, or cut off from every chunkserver.
func withoutMaster(a *engine.Answer, master engine.NodeID) bool {
	return !cause.Runs(&a.Snapshot, master) || cause.CutOff(&a.Snapshot, master, a.OfRole("chunkserver"))
}

// blockingReplica returns a replica of the last chunk that an append's client has been unable to reach from the start, or 0.
func blockingReplica(a *engine.Answer, op engine.Op) engine.NodeID {
	if _, isAppend := op.In.(Append); !isAppend {
		return 0
	}
	called := a.Past.Called(op.ID)
	for _, id := range lastChunk(&a.Snapshot).has {
		if cause.Absence(&a.Snapshot, id) != "" && a.Past.Heard(op.Client, id, a.Past.Present()).Event < called.Event {
			return id
		}
	}
	return 0
}

// explainFailing tells the story of an operation that has failed or is overdue.
func explainFailing(a *engine.Answer, service cause.Clients) {
	op := service.Stuck
	if op.Failed() {
		a.Conclude(engine.Degraded, "Failing", "Operations fail, but no record is duplicated")
		a.Explain("A mutation needs every replica of its chunk.")
		becauseAttemptFailed(a, op, a.Past.Returned(op.ID))
		a.Because(a.Past.Returned(op.ID), "", "% gives up after its last attempt", op.Client)
	} else {
		a.Conclude(engine.Degraded, "Waiting", "%'s operation gets no response, but no record is duplicated", op.Client)
		service.ExplainWait(a)
	}
	switch c := lastChunk(&a.Snapshot); {
	case op.Failed():
	case callers.Apart(a, op.Client, engine.ID('m', 1)):
		a.Explain("It can't reach the master to look up a chunk.")
	case len(c.has) == 0:
		a.Explain("The master knows of no available replica of the last chunk.")
	case c.blocked && c.Primary != 0:
		a.Explain("The master can't choose a new primary until %'s lease has expired.", c.Primary)
		becauseDropped(a, a.Past.Remembered(memoDropped).Last(cause.About(c.Primary)))
	}
	if n := len(a.FailedButApplied); n > 0 {
		a.Explain("% in the file although the client got an error.", say.Count(n, "write is", "writes are"))
	}
}

// underReplicated counts the chunks that have fewer running, up-to-date replicas than they should. A master that is down still shows
// which replicas it knew.
func underReplicated(s *engine.Snapshot) (chunks int) {
	for _, m := range engine.Each[*master](&s.Global) {
		for k := range m.chunks {
			running := 0
			for _, id := range m.chunks[k].has {
				if cause.Runs(s, id) {
					running++
				}
			}
			if m.chunks[k].Version > 0 && running < min(m.Params.Replicas, len(s.OfRole("chunkserver"))) {
				chunks++
			}
		}
	}
	return chunks
}

// becauseAttemptFailed adds the step at which an operation's first attempt goes wrong, if that is no later than an event.
func becauseAttemptFailed(a *engine.Answer, op engine.Op, until engine.Moment) {
	failed := a.Past.Remembered(memoFailed).Before(until).First(func(m engine.Moment) bool { return m.N == int64(op.ID) })
	a.Because(failed, "", "A secondary doesn't confirm, so % returns an error, but keeps what it wrote", failed.Node)
	timeout := a.Past.Handled(retry{}).From(a.Past.Called(op.ID)).First(func(m engine.Moment) bool { return m.Node == op.Client })
	if !failed.Happened() && timeout.Event <= until.Event {
		a.Because(timeout, "", "%'s request times out", op.Client)
	}
}

// becauseDropped says how the master dealt with a chunkserver that it gave up on.
func becauseDropped(a *engine.Answer, dropped engine.Moment) {
	a.Because(dropped, "", "% hears nothing from %, and stops counting on its replicas", dropped.Node, dropped.Text)
	expired := a.Past.Remembered(memoExpired).From(dropped).First(cause.About(cause.Subject(dropped)))
	a.Because(expired, "", "%'s lease expires, so % can choose a new primary", expired.Text, expired.Node)
}

func explainDuplicate(a *engine.Answer) {
	op := a.History.Op(a.Duplicated[0].Op)
	record, ok := op.In.(Append)
	if !ok {
		return
	}
	own := func(m engine.Moment) bool { return m.N == int64(op.ID) }
	written := a.Past.Remembered(memoWritten)
	first := written.First(own)
	again := cmp.Or(written.First(func(m engine.Moment) bool { return own(m) && m.Event > first.Event }), first)
	a.Conclude(engine.Broken, "Duplicated", "Record % was appended once, but is in the file more than once", record.Text)
	a.Explain("Record append is at least once: a retry gets a new offset, and readers must skip the duplicates.")
	a.Because(first, "", "The primary % writes record %, and forwards it to the secondaries", first.Node, record.Text)
	becauseAttemptFailed(a, op, again)
	a.Because(again, "", "% retries, and % writes record % again at a new offset", op.Client, again.Node, record.Text)
}
