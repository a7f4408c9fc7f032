package bigtable

import (
	"cmp"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/callers"
	"quorumlab/protocols/internal/cause"
)

// Topics of [engine.Out.Remember].
const (
	memoUnlocked = "unlocked" // Chubby releases a lock; the text is the server's ID
	memoLoaded   = "loaded"   // also at the start; the text is a user tablet, and the number the cells replayed from the log
	memoMajor    = "major"    // a major compaction; the text is a user tablet, and the number its SSTables before
)

// A table is the state of the user tablets.
type table struct {
	spans    map[string]string // each tablet's row range, by which the stage names it
	sstables int
	unserved string        // a tablet that no server is serving, or ""
	crashed  engine.NodeID // the last server of such a tablet, if it has crashed since loading it
	unlogged engine.NodeID // a server that serves a tablet but can't reach GFS, or 0
}

func tableOf(a *engine.Answer) table {
	t := table{spans: map[string]string{}}
	for id, f := range engine.Each[*gfs](&a.Global) {
		for i := range f.tablets {
			files := &f.tablets[i]
			name := files.Tablet.Name
			if !isUserTablet(name) {
				continue
			}
			t.spans[name] = files.Tablet.span()
			t.sstables += len(files.Tables)
			if server := serverOf(a, name); server == 0 {
				t.unserved = name
				t.crashed = cmp.Or(t.crashed, crashedServerOf(a, name))
			} else if callers.Apart(a, server, id) {
				t.unlogged = server
			}
		}
	}
	return t
}

// answer says whether acknowledged writes survived, and how long their tablets were unavailable.
func answer(a *engine.Answer) {
	service, t := cause.Service(&a.Snapshot, 3*a.Params.(Params).Retry, nil), tableOf(a)
	replayed := int64(0)
	for _, m := range a.Past.Remembered(memoLoaded) {
		replayed += m.N
	}
	a.CountLost("Writes lost")
	a.Count("Cells replayed", "%", replayed).Noting("from the commit log")
	a.Count("Longest wait", "%", longestWait(a)).When(service.Failing, engine.Degraded)
	a.Count("SSTables", "%", t.sstables)

	now, servers := a.Past.Present(), engine.AtName("Tablet servers")
	switch {
	case len(a.Lost) > 0:
		callers.ConcludeLostDisk(a, "gfs", "write", "Commit logs and SSTables are stored only in GFS, which is a single node in this model.")
	case len(a.Violations) > 0:
	case len(a.Duplicated) > 0:
		explainDuplicate(a)
	case len(a.Stale) > 0:
	case withoutChubby(a):
		a.Conclude(engine.Degraded, "No Chubby", "Without Chubby, tablet servers stop when their leases expire")
		a.Explain("No write is lost, but a server may serve only while it holds its Chubby lock.")
		if t.crashed != 0 {
			a.Label = "No reassignment"
			a.Explain("% has crashed too, and without Chubby the master can't reassign its tablets.", t.crashed)
		}
		callers.BecauseLastSuccess(a, service.LastSuccess)
		a.Because(now, servers, "No tablet server can renew its lease")
	case t.unserved != "" && cause.LastFault(a.Past).Happened():
		explainUnserved(a, &t)
	case t.unlogged != 0:
		a.Conclude(engine.Degraded, "No commit log", "No write is lost, but % can't log new ones in GFS", t.unlogged)
		callers.BecauseSent(a, service.Stuck)
		a.Because(now, engine.At(t.unlogged), "% acknowledges a write only once GFS has it in the commit log", t.unlogged)
	case service.Failing && !service.Stuck.Failed():
		a.Conclude(engine.Degraded, "Waiting", "No write is lost, but % gets no response", service.Stuck.Client)
		a.Explain("Every tablet with user data has a server, but the request does not get through to it.")
		service.ExplainWait(a)
	case service.Failing:
	case callers.AllStopped(a):
		callers.ConcludeIdle(a, service.LastSuccess)
	default:
		explainServing(a, &t, service.LastSuccess)
	}
	callers.ExplainStopped(a)
}

// withoutChubby reports whether Chubby is stopped, or cut off from every tablet server.
func withoutChubby(a *engine.Answer) bool {
	chubby := engine.ID('k', 1)
	return !cause.Runs(&a.Snapshot, chubby) || cause.CutOff(&a.Snapshot, chubby, a.OfRole("server"))
}

// crashedServerOf returns the server that last loaded a tablet if it has crashed since, or else 0.
func crashedServerOf(a *engine.Answer, tablet string) engine.NodeID {
	loaded := a.Past.Remembered(memoLoaded).Last(ofTablet(tablet))
	return a.Past.Actions().From(loaded).First(crashOf(loaded.Node)).Node
}

func crashOf(id engine.NodeID) func(engine.Moment) bool {
	return func(m engine.Moment) bool { return m.Node == id && engine.Is("crash", "lose")(m) }
}

func ofTablet(name string) func(engine.Moment) bool {
	return func(m engine.Moment) bool { return m.Text == name }
}

func explainDuplicate(a *engine.Answer) {
	op := a.History.Op(a.Duplicated[0].Op)
	a.Conclude(engine.Broken, "Duplicated", "% logged more than once", say.Count(len(a.Duplicated), "write was", "writes were"))
	a.Explain("A client retries after a timeout, and a tablet server can't tell a retry from a new write.")
	timeout := a.Past.Handled(retry{}).From(a.Past.Called(op.ID)).First(func(m engine.Moment) bool { return m.Node == op.Client })
	a.Because(a.Past.Called(op.ID), "", "% starts a write", op.Client)
	a.Because(timeout, "", "% gets no response in time, and retries", op.Client)
	a.Because(a.Onset(), "", "A second copy of a write reaches a commit log")
}

func explainUnserved(a *engine.Answer, t *table) {
	a.Conclude(engine.Degraded, "Unavailable", "No write is lost, but no server is serving tablet “%”", t.spans[t.unserved])
	master := engine.ID('m', 1)
	switch {
	case !cause.Runs(&a.Snapshot, master):
		a.Explain("Only the master can reassign it, and % is not running.", master)
	case callers.Apart(a, master, engine.ID('k', 1)) || callers.Apart(a, master, engine.ID('g', 1)):
		a.Explain("To reassign it, the master must reach both Chubby and GFS, and it can't.")
	}
	loaded := a.Past.Remembered(memoLoaded).Last(ofTablet(t.unserved))
	unlocked := a.Past.Remembered(memoUnlocked).From(loaded).Last(cause.About(loaded.Node))
	a.Because(unlocked, "", "The Chubby lease of %, which had the tablet, expires", unlocked.Text)
	a.Because(a.Past.Present(), engine.AtName("Tablet servers"), "The tablet's rows are unavailable until a server with a Chubby lock has it")
}

// explainServing covers a table whose tablets are all served. It tells the latest thing that happened to one.
func explainServing(a *engine.Answer, t *table, lastSuccess engine.Moment) {
	loads, now, master := a.Past.Remembered(memoLoaded), a.Past.Present(), engine.ID('m', 1)
	moved := loads.Last(func(m engine.Moment) bool { return m.At > 0 })
	major := a.Past.Remembered(memoMajor).Last(func(m engine.Moment) bool { return serverOf(a, m.Text) == m.Node })
	switch delay := callers.LastDelay(a, a.Params.(Params).Retry, nil); {
	case major.Event > moved.Event:
		a.Conclude(engine.Good, "Compacted", "% merged a memtable and % into one SSTable", major.Node, say.Count(major.N, "SSTable", "SSTables"))
		a.Explain("A major compaction also drops deleted data. Reads have fewer files to search.")
		a.Because(major, "", "% starts a major compaction of tablet “%”", major.Node, t.spans[major.Text])
		written := a.Past.Handled(WriteTable{}).From(major).First(func(m engine.Moment) bool { return m.Peer == major.Node })
		a.Because(written, "", "GFS stores the result, and the log before it is no longer needed")
		a.Because(now, engine.At(major.Node), "Later writes go to a new memtable")
	case moved.Happened():
		explainMove(a, t.spans[moved.Text], loads.Before(moved).Last(ofTablet(moved.Text)), moved)
	case !cause.Runs(&a.Snapshot, master):
		a.Conclude(engine.Good, "Serving", "Clients keep working without the master")
		a.Explain("They talk to the tablet servers directly. But a failed server's tablets would not be reassigned.")
		a.Because(lastSuccess, "", "% completes an operation directly with a tablet server", lastSuccess.Node)
		a.Because(now, engine.AtName("Tablet servers"), "Every tablet with user data still has its server")
	case delay.Took > 0:
		delay.Conclude(a)
		a.Explain("No write is lost, and no tablet with user data had to move.")
	default:
		a.Conclude(engine.Good, "Durable", "All rows are served, and no acknowledged write is lost")
		callers.BecauseLastSuccess(a, lastSuccess)
		a.Because(now, engine.AtName("Tablet servers"), "No tablet with user data has had to move")
	}
}

// explainMove says how a tablet got from the server of its previous load to that of the next.
func explainMove(a *engine.Answer, span string, previous, loaded engine.Moment) {
	old, label := previous.Node, "Recovered"
	sealed := a.Past.Handled(Seal{}).From(previous).Before(loaded).Last(func(m engine.Moment) bool { return m.Value.(Seal).Log.Server == old })
	if !sealed.Happened() {
		label = "Moved"
	}
	crashed := a.Past.Actions().From(previous).Before(sealed).First(crashOf(old)).Happened()
	switch {
	case loaded.N == 0:
		a.Conclude(engine.Good, label, "% loaded tablet “%”, whose writes were all in SSTables", loaded.Node, span)
	case crashed && old != loaded.Node:
		a.Conclude(engine.Good, label, "The memtable died with %, but % rebuilt it from the commit log", old, loaded.Node)
	default:
		a.Conclude(engine.Good, label, "% rebuilt a memtable from the commit log", loaded.Node)
	}
	a.Explain("No write was lost, because each is logged in GFS before it is acknowledged.")
	unlocked := a.Past.Remembered(memoUnlocked).From(previous).Before(sealed).Last(cause.About(old))
	a.Because(unlocked, "", "%'s Chubby lease expires, so the master can take its lock and fence it", old)
	a.Because(sealed, "", "The master seals %'s commit log, so that it can't grow", old)
	replayed := "nothing"
	if loaded.N > 0 {
		replayed = say.Count(loaded.N, "cell", "cells")
	}
	a.Because(loaded, "", "% loads tablet “%”, and replays % from the log", loaded.Node, span, replayed)
}

// longestWait is the worst of the clients' longest waits, because each may use a different tablet.
func longestWait(a *engine.Answer) (longest engine.Duration) {
	for _, id := range a.OfRole("client") {
		longest = max(longest, cause.Service(&a.Snapshot, engine.Second, func(op engine.Op) bool { return op.Client == id }).LongestWait)
	}
	return longest
}

// serverOf returns the running server that serves a tablet, or 0.
func serverOf(a *engine.Answer, tablet string) engine.NodeID {
	for id, s := range engine.Each[*server](a.Running) {
		if s.serves(tablet, "") != nil && !a.Member(id).Paused {
			return id
		}
	}
	return 0
}
