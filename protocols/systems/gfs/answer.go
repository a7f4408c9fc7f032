package gfs

import (
	"cmp"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
)

// Topics of [engine.Out.Remember].
const (
	memoWritten = "written" // by a primary; the number is the operation
	memoFailed  = "failed"  // a mutation; the number is the operation
	memoDropped = "dropped" // the master gives up on a chunkserver or its replica; the text is its ID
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
	a.Count("Under-replicated", "%", short).Noting("%", [...]string{"chunks", "chunk", "chunks"}[min(short, 2)]).When(short > 0, engine.Degraded)

	fault, now := cause.LastFault(a.Past), a.Past.Present()
	masters := a.Select(func(m engine.Member) bool { return m.Role == "master" && (m.Down || m.Paused) })
	cloned := a.Past.Remembered(memoCloned).From(fault)
	switch {
	case len(a.Lost)+len(a.Violations) > 0:
	case len(a.Duplicated) > 0:
		explainDuplicate(a)
	case len(a.Stale) > 0:
	case len(masters) > 0:
		a.Conclude(engine.Degraded, "No master", "Without the master, appends stop when a lease or a chunk runs out")
		a.Explain("Data bypasses the master, but only it can extend a lease or add a chunk.")
		fault = cause.Outage(a.Past.Actions(), masters[0])
		if a.BecauseOf(fault); service.LastSuccess.Event > fault.Event {
			a.Because(service.LastSuccess, "", "%'s last successful operation uses its cached chunk locations", service.LastSuccess.Node)
		} else {
			a.Because(service.LastSuccess, "", "%'s last operation succeeds", service.LastSuccess.Node)
		}
		a.Because(now, engine.At(masters[0]), "No client can look up a chunk or get a new primary")
	case service.Failing:
		a.Conclude(engine.Degraded, "Failing", "Operations fail or wait, but no record is duplicated")
		if n := len(a.FailedButApplied); n > 0 {
			a.Explain("% in the file although the client got an error.", say.Count(n, "write is", "writes are"))
		}
		fault = service.Fault
		a.BecauseOf(fault)
		if failed := a.Past.Remembered(memoFailed).From(fault).First(nil); failed.Happened() {
			explainFailure(a, failed)
		} else {
			timeout := a.Past.Handled(retry{}).From(fault).Last(nil)
			a.Because(timeout, "", "%'s request times out", timeout.Node)
		}
		if m := service.LastFailure; m.Event > fault.Event {
			a.Because(m, "", "% gives up after its last attempt", m.Node)
		}
		a.Because(now, engine.AtName("Chunkservers"), "A mutation needs a primary with a lease, and every replica's confirmation")
	case short > 0:
		a.Conclude(engine.Degraded, "Under-replicated", "% fewer than % running replicas", say.Count(short, "chunk has", "chunks have"), p.Replicas)
		recovered := fault.Happened() && service.LastSuccess.Event > fault.Event
		if fault = cmp.Or(cause.OfBreakdown(a.Past, a.Past.Remembered(memoCloned).Last(nil), ofChunkserver), fault); recovered {
			a.Explain("%.", a.Title)
			a.Conclude(engine.Degraded, a.Label, "Clients waited up to %, and can write again", waitSince(a, fault))
		}
		explainFault(a, fault)
		a.Because(now, engine.AtName("Chunkservers"), "The missing replicas stay missing until the master re-replicates them")
	case len(cloned) > 0:
		a.Conclude(engine.Good, "Re-replicated", "The master cloned %, and none is short of replicas", say.Count(len(cloned), "chunk", "chunks"))
		explainFault(a, a.Past.Actions().Before(cloned[0]).Last(ofChunkserver))
		a.Because(cloned[0], "", "% has chunk % copied from a surviving replica", cloned[0].Node, cloned[0].N)
	case fault.Happened() && service.LastSuccess.Event > fault.Event:
		a.Conclude(engine.Good, "Serving", "Operations succeed, and no record is duplicated")
		a.Explain("Clients waited up to %.", waitSince(a, fault))
		explainFault(a, fault)
		a.Because(service.LastSuccess, "", "%'s latest operation succeeds", service.LastSuccess.Node)
		if len(a.Why) < 4 {
			a.BecauseOf(cause.Repair(a.Past.Actions(), fault))
		}
	case service.Acknowledged > 0:
		a.Conclude(engine.Good, "No duplicates", "No record is in the file twice")
	}
}

func ofChunkserver(m engine.Moment) bool { return cause.IsFault(m) && m.Node.Letter() == 's' }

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

func explainFailure(a *engine.Answer, m engine.Moment) {
	a.Because(m, "", "A secondary doesn't confirm, so % returns an error, but keeps what it wrote", m.Node)
}

// waitSince returns the longest wait among the operations that ended after a fault.
func waitSince(a *engine.Answer, fault engine.Moment) engine.Duration {
	return a.Service(engine.Second, func(op engine.Op) bool { return a.Past.Returned(op.ID).Event > fault.Event }).LongestWait
}

// explainFault says how the master dealt with a fault.
func explainFault(a *engine.Answer, fault engine.Moment) {
	a.BecauseOf(fault)
	dropped, expired := a.Past.Remembered(memoDropped).From(fault).First(nil), a.Past.Remembered(memoExpired).From(fault).First(nil)
	a.Because(dropped, "", "% hears nothing from %, and stops counting on it", dropped.Node, dropped.Text)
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
	failed := a.Past.Remembered(memoFailed).Before(again).First(own)
	lost := cmp.Or(failed, again) // by then, the first attempt had gone wrong
	a.BecauseOf(cmp.Or(cause.OfEvent(a.Past, first, lost, first.Node, op.Client), a.Past.Actions().Before(lost).Last(ofChunkserver)))
	a.Because(first, "", "The primary % writes record %, and forwards it to the secondaries", first.Node, record.Text)
	explainFailure(a, failed)
	a.Because(again, "", "% retries, and % writes record % again at a new offset", op.Client, again.Node, record.Text)
}
