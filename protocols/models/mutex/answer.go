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
	turns := slices.DeleteFunc(slices.Clone(a.Past.Statuses()), func(m engine.Moment) bool { return m.Name != "inside" })
	var waiting int
	var next process // the process that has waited longest, unless it is paused
	requested := func(n process) engine.Moment {
		return a.Past.Sent(Request{}).Last(func(m engine.Moment) bool { return m.Node == n.state().mine.Node })
	}
	for id, n := range engine.Each[process](a.Running) {
		if s := n.state(); s.op != 0 && !s.inside {
			waiting++
			if !a.Member(id).Paused && (next == nil || requested(n).Event < requested(next).Event) {
				next = n
			}
		}
	}
	// A request may have to wait for every other process's turn.
	patience := engine.Duration(len(a.Members))*a.Params.(Params).Hold + engine.Second
	service := cause.Service(&a.Snapshot, patience, func(op engine.Op) bool { return op.Acknowledged() || !a.Member(op.Client).Down })
	down, paused := a.Select(func(m engine.Member) bool { return m.Down }), a.Select(func(m engine.Member) bool { return m.Paused })
	holders := inside(a.Running)
	stuck := next != nil && len(holders) == 0 && cause.Quiet(&a.Snapshot)
	blocked := stuck || service.Failing || len(down)+len(paused) > 0
	messages := len(a.Past.Sent(Request{})) + len(a.Past.Sent(Reply{})) + len(a.Past.Sent(Release{}))
	a.Count("Lock acquired", "%", len(turns))
	a.Count("Processes waiting", "%", waiting).When(blocked && waiting > 0, engine.Degraded)
	a.Count("Longest wait", "%", service.Slowest).When(stuck || service.Failing, engine.Degraded)
	a.Count("Messages", "%", messages)

	switch {
	case len(holders) > 1:
		explainHolders(a, holders, turns)
		return
	case stuck && awaitsLostRelease(a, next):
		concludeStuck(a, waiting)
	case len(down) > 0:
		a.Conclude(engine.Degraded, "Blocked", "No process can get the lock while % down", prose.NodesThat(down, "is", "are"))
		a.Explain("A process needs a reply from every other one, so a single crash stops them all.")
	case len(paused) > 0:
		a.Conclude(engine.Degraded, "Blocked by a pause", "No process can get the lock while % paused", prose.NodesThat(paused, "is", "are"))
		a.Explain("A process needs a reply from every other one, so a single pause stops them all.")
	case stuck:
		concludeStuck(a, waiting)
	case service.Failing:
		a.Conclude(engine.Degraded, "Waiting", "At most one process holds the lock, but requests are piling up")
		a.Explain("%'s request has been open for %.", service.Stuck.Client, service.Waited)
	case len(turns) == 0:
		a.Conclude(engine.Good, "No turn yet", "No process has had the lock yet")
		a.Because(a.Past.Present(), "", "The lock is free")
		return
	default:
		explainTurns(a, turns, service.Slowest, patience)
		return
	}
	if next == nil {
		turn(a, turns.Last(nil))
		a.Because(a.Past.Present(), "", "A new request would need a reply from every process")
		return
	}
	id := next.state().mine.Node
	a.Because(requested(next), "", "% requests the lock", id)
	a.Because(a.Past.Present(), engine.At(id), "% is still waiting: %", id, next.awaited())
}

func concludeStuck(a *engine.Answer, waiting int) {
	a.Conclude(engine.Degraded, "Stuck", "No process holds the lock, but % waiting", say.Count(waiting, "process is", "processes are"))
	a.Explain("A request has no timeout, so one missing message can block every process.")
}

// awaitsLostRelease reports whether the first request in a waiting process's queue is one that its owner, which is running, is done with.
// With no message in flight, it would then wait even if every process were running.
func awaitsLostRelease(a *engine.Answer, waiter process) bool {
	n, queues := waiter.(*node)
	if !queues {
		return false
	}
	first := n.queue[0]
	owner, running := engine.Find[process](a.Running, first.Node)
	return running && (owner.state().op == 0 || owner.state().mine != first)
}

func replyCount(replies, others int) string {
	return engine.Sprint("it has % of %", replies, say.Count(others, "reply", "replies"))
}

// explainTurns describes processes that take turns. After a delay, it shows the slowest request, and the turns from its own on.
func explainTurns(a *engine.Answer, turns engine.Moments, slowest, patience engine.Duration) {
	const shown = 3
	from := max(0, len(turns)-shown)
	if slowest < patience {
		a.Conclude(engine.Good, "Taking turns", "The processes get the lock one at a time, in timestamp order")
	} else {
		a.Conclude(engine.Good, "Delayed", "Requests had to wait, but the processes take turns again")
		for op := range a.Recent(a.History.Count()) {
			if called := a.Past.Called(op.ID); cause.Between(called, a.Past.Returned(op.ID)) == slowest {
				a.Because(called, "", "% wants the lock, and has to wait", op.Client)
				from = min(from, max(0, len(turns.Before(a.Past.Returned(op.ID)))-1))
				break
			}
		}
	}
	a.Explain("The slowest request took %, including its own turn.", slowest)
	for _, m := range turns[from:min(len(turns), from+shown)] {
		turn(a, m)
	}
}

func explainHolders(a *engine.Answer, holders []engine.NodeID, turns engine.Moments) {
	a.Conclude(engine.Broken, "Two holders", "% are in the critical section together", prose.Nodes(holders))
	for _, id := range holders[:2] {
		own := func(m engine.Moment) bool { return m.Node == id }
		restart := a.Past.Actions().Last(func(m engine.Moment) bool { return own(m) && m.Name == "restart" })
		a.Because(restart, "", "% restarts, and has forgotten its clock and every request", id)
		a.Because(turns.Last(own), "", "% enters the critical section", id)
	}
}

func turn(a *engine.Answer, m engine.Moment) {
	if a.Params.(Params).NoReplies {
		a.Because(m, "", "% gets the lock", m.Node)
	} else {
		a.Because(m, "", "% has the earliest request and has heard from all others, so it gets the lock", m.Node)
	}
}
