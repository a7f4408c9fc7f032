package singlecopy

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/prose"
	"quorumlab/protocols/kit/register"
)

// patience is how long a client waits before the register counts as unavailable.
const patience = engine.Second

// answer says what became of the value, and of the clients that wanted it.
func answer(a *engine.Answer) {
	service := cause.Service(&a.Snapshot, patience, nil)
	service.Stall(&a.Snapshot)
	a.Count("Operations served", "%", service.Acknowledged).When(service.Failing, engine.Degraded)
	a.Count("Longest wait", "%", service.Slowest).When(service.Failing, engine.Degraded)
	a.CountLost("Values lost")
	a.CountStale("Stale reads")

	stopped := func(role string) []engine.NodeID {
		return a.Select(func(m engine.Member) bool { return m.Role == role && (m.Down || m.Paused) })
	}
	switch {
	case len(a.Lost) > 0:
		explainLoss(a)
		if service.Waited > 0 {
			a.Explain("Also, % has been waiting for %.", service.Stuck.Client, service.Waited)
		}
	case len(a.Stale) > 0 && len(a.OfRole("server")) > 1:
		explainStaleRead(a)
	case service.Failing:
		a.Conclude(engine.Degraded, "Unavailable", "A client gets no response, and there is no replica to ask")
		a.Explain("No value is lost, but a client waits for the one server that it asked, and never retries.")
		service.ExplainWait(a)
	case len(stopped("server")) > 0:
		a.Conclude(engine.Degraded, "Unavailable", "A server has stopped, and no replica can respond in its place")
		becauseServed(a)
	case len(stopped("client")) == len(a.OfRole("client")):
		a.Conclude(engine.Good, "Idle", "No client is running, and no value is lost")
		becauseServed(a)
	case service.Slowest >= patience:
		a.Conclude(engine.Good, "Recovered", "The copy survives, but clients had to wait")
		a.Explain("No other server could respond, so a request took %.", service.Slowest)
		resumed := a.Past.Actions().Last(func(m engine.Moment) bool { return m.Name == "resume" && !a.Member(m.Node).Outside })
		a.Because(resumed, "", "% resumes with its memory intact", resumed.Node)
		becauseServed(a)
	case service.Acknowledged > 0:
		a.Conclude(engine.Good, "Consistent", "No read has missed an acknowledged write")
		becauseServed(a)
	}
	if clients := stopped("client"); len(clients) > 0 {
		a.Explain("% stopped sending requests.", prose.NodesThat(clients, "has", "have"))
	}
}

// becauseServed adds the latest write and the latest read as steps.
func becauseServed(a *engine.Answer) {
	put, get := a.Past.Handled(register.PutMsg{}).Last(nil), a.Past.Sent(register.GetOk{}).Last(nil)
	if request, ok := put.Value.(register.PutMsg); ok {
		a.Because(put, "", "% stores % in memory and acknowledges it", put.Node, register.Text(request.Value))
	}
	if response, ok := get.Value.(register.GetOk); ok {
		a.Because(get, "", "% returns % to % from its own copy", get.Node, register.Text(response.Value), get.Peer)
	}
}

func explainLoss(a *engine.Answer) {
	put := a.History.Op(a.Lost[len(a.Lost)-1].Op)
	stored := a.Past.Handled(register.PutMsg{}).Before(a.Past.Returned(put.ID)).Last(func(m engine.Moment) bool { return m.Peer == put.Client })
	crash := a.Past.Actions().From(stored).First(func(m engine.Moment) bool { return engine.Is("crash", "lose")(m) && m.Node == stored.Node })
	if !stored.Happened() || !crash.Happened() {
		return
	}
	value := register.Text(stored.Value.(register.PutMsg).Value)
	a.Conclude(engine.Broken, "Data lost", "The only copy of % was lost in the crash", value)
	a.Explain("% had acknowledged the write, but kept the value only in memory.", stored.Node)
	a.Because(stored, "", "% stores % in memory and acknowledges it", stored.Node, value)
	if crash.Name == "crash" {
		a.Because(crash, "", "% crashes, and no other server has a copy", stored.Node)
	}
	a.Because(cause.Repair(a.Past.Actions(), crash), "", "% restarts with no value", stored.Node)
	if i := slices.IndexFunc(a.Stale, func(h engine.Harm) bool { return a.Past.Returned(h.Op).Event > crash.Event }); i >= 0 {
		read := a.Past.Returned(a.Stale[i].Op)
		a.Because(read, "", "%'s read misses an acknowledged write", read.Node)
	} else {
		a.Because(a.Past.Present(), engine.At(stored.Node), "No read can return % any more", value)
	}
}

func explainStaleRead(a *engine.Answer) {
	read := a.Past.Returned(a.Stale[0].Op)
	served := a.Past.Sent(register.GetOk{}).Before(read).Last(func(m engine.Moment) bool { return m.Peer == read.Node })
	elsewhere := a.Past.Handled(register.PutMsg{}).Before(served).Last(func(m engine.Moment) bool { return m.Node != served.Node })
	a.Conclude(engine.Broken, "Stale reads", "The servers don't replicate, so a read can miss a write")
	if response, ok := served.Value.(register.GetOk); ok {
		a.Explain("%'s get returned %.", read.Node, register.Text(response.Value))
	}
	a.Because(elsewhere, "", "% stores a write, and tells no other server", elsewhere.Node)
	a.Because(served, "", "% responds to % from its own copy", served.Node, read.Node)
	a.Because(read, "", "%'s read misses the acknowledged write", read.Node)
}
