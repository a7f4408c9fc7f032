package abd

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/registerstage"
	"quorumlab/protocols/register"
)

// patience is how long a client waits before the register counts as unavailable.
const patience = 2 * engine.Second

// disagreement is the topic of a read whose quorum has different values. The text is the newest of them, and the number is the index of
// a replica that lacks it.
const disagreement = "disagreement"

// answer says whether any read was stale, and how reads coped with replicas that lag.
func answer(a *engine.Answer) {
	var newest Seq
	current := 0
	for _, s := range engine.Each[*server](&a.Global) {
		if newest.less(s.seq) {
			newest, current = s.seq, 0
		}
		if s.seq == newest {
			current++
		}
	}
	servers, service, splits := len(a.OfRole("server")), cause.Service(&a.Snapshot, patience, nil), a.Past.Remembered(disagreement)
	service.Stall(&a.Snapshot)
	a.CountStale("Stale reads")
	a.Count("Replicas up to date", "%", current).Noting("of %; a quorum is %", servers, servers/2+1)
	a.Count("Quorum disagreed", "%", say.Count(len(splits), "read", "reads"))
	a.Count("Longest wait", "%", service.Slowest).When(service.Failing, engine.Degraded)

	fault := cause.LastFault(a.Past)
	switch split := splits.Last(nil); {
	case service.Failing:
		a.Conclude(engine.Degraded, "Unavailable", "A client is still waiting for a response")
		a.Explain("An operation needs its coordinator and a majority of the replicas, and clients don't retry.")
		service.ExplainWait(a)
	case split.Happened() && !a.Params.(Params).NoWriteBack:
		behind := engine.ID('n', int(split.N))
		a.Conclude(engine.Good, "No stale read", "% was behind, but each read took the newest value of a majority", behind)
		a.Explain("Any two majorities share a replica, so every read meets the last completed write.")
		a.Because(cause.OfEvent(a.Past, engine.Moment{}, split, behind), engine.At(behind), "")
		a.Because(split, engine.At(behind), "A read asks a majority, in which % has an older value", behind)
		a.Because(split, "", "% picks %, which has the highest timestamp, and writes it back to a majority", split.Node, split.Text)
		reply := a.Past.Sent(register.GetOk{}).From(split).First(func(m engine.Moment) bool { return m.Node == split.Node })
		a.Because(reply, engine.At(reply.Peer), "The read returns %", split.Text)
	case service.Acknowledged > 0:
		a.Conclude(engine.Good, "No stale read", "No read has missed an acknowledged write")
		a.Explain("Any two majorities share a replica, so every read meets the last completed write.")
		written, read := a.Past.Sent(register.PutOk{}).Last(nil), a.Past.Sent(register.GetOk{}).Last(nil)
		a.BecauseOf(fault)
		a.Because(written, "", "% acknowledges a write, once a majority has it", written.Node)
		a.Because(read, "", "% responds to a read with the newest value of a majority", read.Node)
		a.Because(a.Past.Present(), engine.AtName(registerstage.History), "The newest value is on % of % replicas", current, servers)
	}
}
