package mutex

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/prose"
)

// answer says whether the processes still take turns, and what a turn costs.
func answer(a *engine.Answer) {
	entries := 0 // a process forgets its own count when it crashes
	for _, m := range a.Past.Statuses() {
		if m.Name == "inside" {
			entries++
		}
	}
	var waiting []engine.NodeID
	for id, n := range engine.Each[process](&a.Global) {
		if s := n.state(); s.op != 0 && !s.inside && !a.Member(id).Down {
			waiting = append(waiting, id)
		}
	}
	// A request may have to wait for every other process's turn.
	service := cause.Service(&a.Snapshot, engine.Duration(len(a.Members))*a.Params.(Params).Hold+engine.Second, nil)
	down, holders := a.Select(func(m engine.Member) bool { return m.Down }), inside(a.Running)
	if len(holders) == 0 || !cause.Runs(&a.Snapshot, holders[0]) {
		service.Stall(&a.Snapshot)
	}
	blocked := service.Failing || len(down) > 0
	messages := len(a.Past.Sent(Request{})) + len(a.Past.Sent(Reply{})) + len(a.Past.Sent(Release{}))
	a.Count("Lock acquired", "%", entries).Noting("for %", say.Count(service.Sent, "request", "requests"))
	a.Count("Processes waiting", "%", len(waiting)).When(blocked && len(waiting) > 0, engine.Degraded)
	a.Count("Longest wait", "%", service.Slowest).When(service.Failing, engine.Degraded)
	a.Count("Messages", "%", messages)

	fault := cause.LastFault(a.Past)
	switch {
	case len(holders) > 1:
		a.Conclude(engine.Broken, "Two holders", "% are in the critical section together", prose.Nodes(holders))
	case len(down) > 0:
		a.Conclude(engine.Degraded, "Blocked", "No process can get the lock while % down", prose.NodesThat(down, "is", "are"))
		a.Explain("A process needs a reply from every other one, so a single crash stops them all.")
		crash := cause.Outage(a.Past.Actions(), down[0])
		request := a.Past.Sent(Request{}).From(crash).First(func(m engine.Moment) bool { return m.Peer == down[0] })
		a.BecauseOf(crash)
		a.Because(request, "", "% requests the lock, and never gets %'s reply", request.Node, down[0])
		stillWaiting(a, waiting)
	case service.Failing:
		a.Conclude(engine.Degraded, "Waiting", "At most one process holds the lock, but requests are piling up")
		a.Explain("% has been waiting since %.", service.Stuck.Client, a.Past.Called(service.Stuck.ID).At)
		a.BecauseOf(service.Fault)
		turn(a, a.Past.Statuses().Last(engine.Is("inside")))
		stillWaiting(a, waiting)
	case entries > 0:
		a.Conclude(engine.Good, "Taking turns", "The processes get the lock one at a time, in timestamp order")
		a.Explain("The longest wait was %.", service.Slowest)
		a.BecauseOf(fault)
		turns := slices.DeleteFunc(slices.Clone(a.Past.Statuses().From(fault)), func(m engine.Moment) bool { return m.Name != "inside" })
		for _, m := range turns[max(0, len(turns)-3):] {
			turn(a, m)
		}
	}
}

func turn(a *engine.Answer, m engine.Moment) {
	if a.Params.(Params).NoReplies {
		a.Because(m, "", "% gets the lock", m.Node)
	} else {
		a.Because(m, "", "% has the earliest request and has heard from all others, so it gets the lock", m.Node)
	}
}

func stillWaiting(a *engine.Answer, waiting []engine.NodeID) {
	if len(waiting) > 0 {
		a.Because(a.Past.Present(), engine.At(waiting[0]), "% still waiting", prose.NodesThat(waiting, "is", "are"))
	}
}
