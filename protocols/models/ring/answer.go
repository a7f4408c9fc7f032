package ring

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/prose"
)

// answer says who won the election and at what cost, or why it can't finish.
func answer(a *engine.Answer) {
	var leader *node
	informed, finished := 0, true // informed leaves out the processes that are down
	for id, n := range engine.Each[*node](&a.Global) {
		if n.leads() {
			leader = n
		}
		if n.leader == 0 {
			finished = false
		} else if !a.Member(id).Down {
			informed++
		}
	}
	votes, announcements := a.Past.Sent(Election{}), a.Past.Sent(Elected{})
	start, elected, gap := votes.First(nil), announcements.First(nil), gapIn(a)
	stalled := start.Happened() && !finished && (gap != "" || cause.Quiet(&a.Snapshot))
	leaderStopped := leader != nil && !cause.Runs(&a.Snapshot, leader.ID)

	if leader == nil {
		a.Count("Leader", "none").When(stalled, engine.Degraded)
	} else {
		a.Count("Leader", "%", leader.ID).Noting("ID %", leader.number).When(leaderStopped, engine.Degraded)
	}
	a.Count("Know the leader", "%", informed).Noting("of % processes", len(a.Members)).When(stalled, engine.Degraded)
	a.Count("Messages", "%", len(votes)+len(announcements))
	switch {
	case elected.Happened():
		a.Count("Election time", "%", cause.Between(start, elected))
	case start.Happened():
		a.Count("Election time", "%", a.Since(start)).Noting("and counting").When(stalled, engine.Degraded)
	default:
		a.Count("Election time", "–")
	}

	// The start itself is a command, which an incident may share with a fault that the page has to name.
	first := a.Past.Handled(Election{}).First(nil)
	a.Because(first, "", "The first ID of the election goes from % to its successor, %", first.Peer, first.Node)
	a.Because(elected, "", "% receives its own ID back, so it is the leader", elected.Node)
	now, election := a.Past.Present(), engine.AtName("election")
	switch {
	case len(a.Violations) > 0:
		a.Why = nil
	case stalled:
		explainStall(a, gap)
		if informed == 0 {
			a.Because(now, election, "No running process knows a leader")
		} else {
			a.Because(now, election, "Only % of % processes can name a leader", informed, len(a.Members))
		}
	case leaderStopped:
		a.Conclude(engine.Degraded, "Leader down", "% won, but is not running, and no process notices", leader.ID)
		a.Explain("The algorithm has no failure detector, so nothing starts another election.")
	case gap != "":
		if leader == nil {
			a.Conclude(engine.Degraded, "Ring broken", "No election could finish, because the ring is broken")
		} else {
			a.Conclude(engine.Degraded, "Elected, then broken", "% won, but the ring is now broken", leader.ID)
		}
		a.Explain("Each process sends only to its successor, and %.", gap)
		a.Because(now, election, "No message can get all the way around the ring")
	case leader != nil:
		a.Conclude(engine.Good, "Elected", "% wins, because only its ID, %, gets all the way around", leader.ID, leader.number)
		a.Explain("A process forwards a higher ID and discards a lower one. Finding the leader took %, and % more announced it.",
			say.Count(len(votes), "message", "messages"), len(announcements))
		own := a.Past.Handled(Election{}).First(func(m engine.Moment) bool { return m.Value == any(Election{leader.number}) })
		a.Because(own, "", "% forwards %'s ID, %, because its own is lower", own.Node, leader.ID, leader.number)
		home := a.Past.Handled(Elected{}).First(func(m engine.Moment) bool { return m.Node == leader.ID })
		a.Because(home, election, "Its announcement has gone around the ring")
	case start.Happened():
		a.Conclude(engine.Good, "Electing", "The IDs are still going around the ring")
		a.Because(now, election, "No ID has returned to its process yet")
	default:
		a.Conclude(engine.Good, "No election yet", "The ring is intact, and no process has started an election")
		a.Because(now, election, "Every process can reach its successor")
	}
}

// gapIn says where the ring is broken, as a clause. It returns "" if it is intact.
func gapIn(a *engine.Answer) string {
	if stopped := a.Select(func(m engine.Member) bool { return m.Down || m.Paused }); len(stopped) > 0 {
		return prose.NodesThat(stopped, "is", "are") + " not running"
	}
	for id, n := range engine.Each[*node](a.Running) {
		if !a.Links.Passes(id, n.next) {
			return engine.Sprint("% can't reach %", id, n.next)
		}
	}
	return ""
}

// explainStall describes an election that has started, and after which some process knows no leader.
func explainStall(a *engine.Answer, gap string) {
	if gap != "" {
		a.Conclude(engine.Degraded, "Stalled", "The election can't finish, because the ring is broken")
		a.Explain("Each process sends only to its successor, and %.", gap)
	} else {
		a.Conclude(engine.Degraded, "Unfinished", "Nothing is in flight, but not every process knows a leader")
		a.Explain("The algorithm resends nothing, and a process that restarts forgets the election.")
	}
	announcements := a.Past.Sent(Elected{})
	if last := announcements.Last(nil); last.Happened() {
		if !slices.ContainsFunc(a.Past.Handled(Elected{}).From(last), func(m engine.Moment) bool { return m.Event > last.Event }) {
			a.Because(last, "", "% sends the result to %, and it gets no further", last.Node, last.Peer)
		}
		return
	}
	var furthest engine.Moment // the last sending of the highest ID
	var highest uint
	for _, m := range a.Past.Sent(Election{}) {
		if number := m.Value.(Election).Number; number >= highest {
			furthest, highest = m, number
		}
	}
	if a.Past.Handled(Elect{}).From(furthest).First(nil).Event == furthest.Event { // at a command, as above
		a.Because(a.Past.Present(), engine.At(furthest.Peer), "%'s ID, %, has got no further than the link to %", furthest.Node, highest, furthest.Peer)
	} else {
		a.Because(furthest, "", "% sends ID % to %, and it gets no further", furthest.Node, highest, furthest.Peer)
	}
}
