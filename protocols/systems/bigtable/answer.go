package bigtable

import (
	"cmp"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
)

// Topics of [engine.Out.Remember].
const (
	memoUnlocked = "unlocked" // Chubby releases a lock; the text is the server's ID
	memoLoaded   = "loaded"   // the text is a user tablet, and the number the cells replayed from the log
	memoMajor    = "major"    // a major compaction; the text is a user tablet, and the number its SSTables before
)

// answer says whether acknowledged writes survived, and how long their tablets were unavailable.
func answer(a *engine.Answer) {
	service := cause.Service(&a.Snapshot, 3*a.Params.(Params).Retry, nil)
	loads, replayed, tables := a.Past.Remembered(memoLoaded), int64(0), 0
	for _, m := range loads {
		replayed += m.N
	}
	var unserved string
	spans := map[string]string{} // each user tablet's row range, by which the stage names it
	for _, f := range engine.Each[*gfs](&a.Global) {
		for i := range f.tablets {
			if t := &f.tablets[i]; isUserTablet(t.Tablet.Name) {
				spans[t.Tablet.Name] = t.Tablet.span()
				if tables += len(t.Tables); !served(a, t.Tablet.Name) {
					unserved = t.Tablet.Name
				}
			}
		}
	}
	a.CountLost("Writes lost")
	a.Count("Cells replayed", "%", replayed).Noting("from the commit log")
	a.Count("Longest wait", "%", longestWait(a)).When(service.Failing, engine.Degraded)
	a.Count("SSTables", "%", tables)

	fault, now := cause.LastFault(a.Past), a.Past.Present()
	unlocked, major := a.Past.Remembered(memoUnlocked).From(fault).First(nil), a.Past.Remembered(memoMajor).From(fault).Last(nil)
	loaded := loads.From(fault).First(nil)
	explainUnlock := func() {
		a.Because(unlocked, "", "%'s Chubby lease expires, so the master can take its lock and fence it", unlocked.Text)
	}
	switch chubby, master := stopped(a, "chubby"), stopped(a, "master"); {
	case len(a.Lost)+len(a.Stale)+len(a.Violations) > 0:
	case chubby != 0:
		a.Conclude(engine.Degraded, "No Chubby", "Without Chubby, tablet servers stop when their leases expire")
		a.Explain("No write is lost, but a server may serve only while it holds its Chubby lock.")
		a.BecauseOf(cause.Outage(a.Past.Actions(), chubby))
		a.Because(service.LastSuccess, "", "%'s operation is the last to succeed so far", service.LastSuccess.Node)
		a.Because(now, engine.AtName("Tablet servers"), "No tablet server can renew its lease")
	case service.Failing || unserved != "" && fault.Happened():
		a.Conclude(engine.Degraded, "Unavailable", "No write is lost, but operations fail or wait")
		a.BecauseOf(cmp.Or(service.Fault, fault))
		explainUnlock()
		if unserved == "" {
			a.Because(now, engine.AtName("Tablet servers"), "Every tablet has a server, but not every request gets through")
			break
		}
		a.Conclude(engine.Degraded, "Unavailable", "No write is lost, but no server is serving tablet “%”", spans[unserved])
		if master != 0 {
			a.Explain("Only the master can reassign it, and % is not running.", master)
		}
		a.Because(now, engine.AtName("Tablet servers"), "Its rows are unavailable until a server has loaded it from GFS")
	case major.Event > loaded.Event:
		a.Conclude(engine.Good, "Compacted", "% merged a memtable and % into one SSTable", major.Node, say.Count(major.N, "SSTable", "SSTables"))
		a.Explain("A major compaction also drops deleted data. Reads have fewer files to search.")
		a.Because(major, "", "% merges the memtable and every SSTable of tablet “%”", major.Node, spans[major.Text])
		written := a.Past.Handled(WriteTable{}).From(major).First(func(m engine.Moment) bool { return m.Peer == major.Node })
		a.Because(written, "", "GFS stores the result, and the log before it is no longer needed")
		a.Because(now, engine.At(major.Node), "Later writes go to a new memtable")
	case fault.Happened() && loaded.Happened():
		unlocked = a.Past.Remembered(memoUnlocked).Before(loaded).Last(nil)
		fault = cmp.Or(cause.OfEvent(a.Past, engine.Moment{}, unlocked, cause.Subject(unlocked), unlocked.Node), fault)
		a.Conclude(engine.Good, "Recovered", "% rebuilt the memtable from the commit log, and no write was lost", loaded.Node)
		if loaded.N == 0 {
			a.Conclude(engine.Good, "Recovered", "% took over tablet “%”, whose writes were all in SSTables", loaded.Node, spans[loaded.Text])
		} else if fault.Name == "crash" && fault.Node == cause.Subject(unlocked) {
			a.Conclude(engine.Good, "Recovered", "The memtable died with %, but % rebuilt it from the commit log", fault.Node, loaded.Node)
			a.Explain("It was only in memory, but no write was lost.")
		}
		a.Explain("Each write is logged in GFS before it is acknowledged. Tablet “%” had a new server % after %.", spans[loaded.Text],
			cause.Between(fault, loaded), cause.Noun(fault))
		a.BecauseOf(fault)
		explainUnlock()
		sealed := a.Past.Handled(Seal{}).From(fault).Before(loaded).First(nil)
		a.Because(sealed, "", "The master seals the old server's commit log, so that it can't grow")
		a.Because(loaded, "", "% loads tablet “%” and replays % from the log", loaded.Node, spans[loaded.Text],
			say.Count(loaded.N, "cell", "cells"))
	case master != 0:
		a.Conclude(engine.Good, "Serving", "Clients keep working without the master")
		a.Explain("They find tablets through Chubby and METADATA. But a failed server's tablets would not be reassigned.")
		outage := cause.Outage(a.Past.Actions(), master)
		a.BecauseOf(outage)
		if service.LastSuccess.Event > outage.Event {
			a.Because(service.LastSuccess, "", "% completes an operation directly with a tablet server", service.LastSuccess.Node)
		}
		a.Because(now, engine.AtName("Tablet servers"), "Every tablet still has its server")
	default:
		a.Conclude(engine.Good, "Durable", "Every tablet is served, and no acknowledged write is lost")
		if fault.Happened() {
			a.BecauseOf(fault)
			a.BecauseOf(cause.Repair(a.Past.Actions(), fault))
			a.Because(now, engine.AtName("Tablet servers"), "No tablet with user data has had to move since")
		}
	}
}

// longestWait is the worst of the clients' longest waits, because each may use a different tablet.
func longestWait(a *engine.Answer) (longest engine.Duration) {
	for _, id := range a.OfRole("client") {
		longest = max(longest, cause.Service(&a.Snapshot, engine.Second, func(op engine.Op) bool { return op.Client == id }).LongestWait)
	}
	return longest
}

func served(a *engine.Answer, tablet string) bool {
	for id, s := range engine.Each[*server](a.Running) {
		if s.serves(tablet, "") != nil && !a.Member(id).Paused {
			return true
		}
	}
	return false
}

// stopped returns a node of a role that is down or paused, or 0.
func stopped(a *engine.Answer, role string) engine.NodeID {
	for _, m := range a.Members {
		if m.Role == role && (m.Down || m.Paused) {
			return m.ID
		}
	}
	return 0
}
