package abd

import (
	"cmp"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/callers"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/prose"
	"quorumlab/protocols/internal/registerstage"
	"quorumlab/protocols/kit/register"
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
	for _, s := range engine.Each[*server](a.Running) {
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

	stopped := func(role string) []engine.NodeID {
		return a.Select(func(m engine.Member) bool { return m.Role == role && (m.Down || m.Paused) })
	}
	crashed := a.Past.Actions().Last(func(m engine.Moment) bool { return engine.Is("crash", "lose")(m) && !a.Member(m.Node).Outside })
	switch split := splits.Last(func(m engine.Moment) bool { return !writing(a, m) && !writing(a, readBegan(a, m)) }); {
	case len(a.Lost)+len(a.Stale) > 0:
		if crashed.Happened() && !a.Params.(Params).NoWriteBack {
			explainAmnesia(a)
		}
		return
	case service.Failing:
		a.Conclude(engine.Degraded, "Unavailable", "A client is still waiting for a response")
		a.Explain("An operation needs its coordinator and a majority of the replicas, and nothing resends a lost message.")
		explainAsked(a, service.Stuck.Client)
		service.ExplainWait(a)
	case len(stopped("server")) > 0:
		a.Conclude(engine.Degraded, "Unavailable", "A client that asks % will get no response", stopped("server")[0])
		a.Explain("Clients ask the replicas in turn, and don't retry.")
		becauseServed(a)
	case len(stopped("client")) == len(a.OfRole("client")):
		a.Conclude(engine.Good, "Idle", "No client is running, and no read was stale")
		becauseServed(a)
	case split.Happened() && !a.Params.(Params).NoWriteBack:
		behind := engine.ID('n', int(split.N))
		a.Conclude(engine.Good, "Written back", "% was behind, but each read took the newest value of a majority", behind)
		a.Explain(overlap)
		a.Because(split, engine.At(behind), "A read asks a majority, in which % has an older value", behind)
		a.Because(split, "", "% picks %, which has the highest timestamp, and writes it back to a majority", split.Node, split.Text)
		reply := a.Past.Sent(register.GetOk{}).From(split).First(func(m engine.Moment) bool { return m.Node == split.Node })
		a.Because(reply, engine.At(reply.Peer), "The read returns %", split.Text)
	case service.Slowest >= patience:
		a.Conclude(engine.Good, "Recovered", "No read was stale, but a request took %", service.Slowest)
		a.Explain("A client waits for the replica that it asked, and that one waits for a majority.")
		callers.LastDelay(a, service.Slowest-1, nil).Because(a)
		becauseServed(a)
	case service.Acknowledged > 0:
		a.Conclude(engine.Good, "No stale read", "No read has missed an acknowledged write")
		a.Explain(overlap)
		becauseServed(a)
		spread := engine.Sprint("The newest value is on % of % replicas", current, servers)
		if current <= servers/2 && writing(a, a.Past.Present()) {
			spread += ", as its write is still in flight"
		}
		a.Because(a.Past.Present(), engine.AtName(registerstage.History), "%", spread)
	}
	if clients := stopped("client"); len(clients) > 0 {
		a.Explain("% stopped sending requests.", prose.NodesThat(clients, "has", "have"))
	}
}

const overlap = "Any two majorities share a replica, so every read meets the last completed write."

// explainAsked says which replica coordinates a client's latest request.
func explainAsked(a *engine.Answer, client engine.NodeID) {
	sentBy := func(m engine.Moment) bool { return m.Node == client }
	request := a.Past.Sent(register.GetMsg{}).Last(sentBy)
	request = cmp.Or(a.Past.Sent(register.PutMsg{}).From(request).Last(sentBy), request)
	if how := cause.Absence(&a.Snapshot, request.Peer); how != "" {
		a.Explain("% has asked %, which %.", client, request.Peer, how)
	} else if request.Happened() {
		a.Explain("% has asked %.", client, request.Peer)
	}
}

// writing reports whether the latest write before a moment was still in flight then. Replicas differ during any write.
func writing(a *engine.Answer, m engine.Moment) bool {
	return a.Past.Handled(register.PutMsg{}).Before(m).Last(nil).Event > a.Past.Sent(register.PutOk{}).Before(m).Last(nil).Event
}

// readBegan returns the request of the read that a replica is serving at a moment.
func readBegan(a *engine.Answer, at engine.Moment) engine.Moment {
	return a.Past.Handled(register.GetMsg{}).Before(at).Last(func(m engine.Moment) bool { return m.Node == at.Node })
}

// becauseServed adds the latest write and the latest read as steps.
func becauseServed(a *engine.Answer) {
	written, read := a.Past.Sent(register.PutOk{}).Last(nil), a.Past.Sent(register.GetOk{}).Last(nil)
	a.Because(written, "", "% acknowledges a write, once a majority has it", written.Node)
	a.Because(read, "", "% responds to a read with the newest value of a majority", read.Node)
}

// explainAmnesia concludes that crashed replicas have forgotten an acknowledged write.
func explainAmnesia(a *engine.Answer) {
	a.Explain("ABD assumes that a replica never forgets, but these keep the value only in memory.")
	if len(a.Lost) > 0 {
		write := a.Past.Returned(a.Lost[0].Op)
		a.Conclude(engine.Broken, "Data lost", "Every replica that had an acknowledged write has crashed")
		a.Because(write, "", "%'s write is acknowledged, once a majority has it", write.Node)
		a.Because(a.Past.Present(), engine.AtName(registerstage.History), "No replica has that value any more")
		return
	}
	read := a.Past.Returned(a.Stale[0].Op)
	written := a.Past.Sent(register.PutOk{}).Before(a.Past.Called(a.Stale[0].Op)).Last(nil)
	a.Conclude(engine.Broken, "Stale reads", "A read missed a write that a restarted replica had forgotten")
	a.Because(written, "", "% acknowledges a write, once a majority has it", written.Node)
	a.Because(read, "", "%'s read returns an older value", read.Node)
}
