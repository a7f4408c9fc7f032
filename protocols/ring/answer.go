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
	informed := 0
	for _, n := range engine.Each[*node](&a.Global) {
		if n.leads() {
			leader = n
		}
		if n.leader != 0 {
			informed++
		}
	}
	start, elected := a.Past.Handled(Elect{}).First(nil), a.Past.Statuses().Last(engine.Is("leader"))
	votes, announcements := a.Past.Sent(Election{}), a.Past.Sent(Elected{})
	stopped := a.Select(func(m engine.Member) bool { return m.Down || m.Paused })
	stalled := start.Happened() && informed < len(a.Members) && (len(stopped) > 0 || cause.Quiet(&a.Snapshot))

	took := a.Since(start)
	if leader == nil {
		a.Count("Leader", "none").When(stalled, engine.Degraded)
	} else {
		a.Count("Leader", "%", leader.ID).Noting("ID %", leader.number)
		took = engine.Duration(elected.At - start.At)
	}
	a.Count("Know the leader", "%", informed).Noting("of % processes", len(a.Members)).When(stalled, engine.Degraded)
	a.Count("Messages", "%", len(votes)+len(announcements))
	a.Count("Election time", "%", took).When(stalled, engine.Degraded)

	a.Because(start, "", "% starts an election by sending its ID to its successor", start.Node)
	switch {
	case stalled:
		a.Conclude(engine.Degraded, "Stalled", "The election can't finish, because the ring is broken")
		if len(stopped) > 0 {
			a.Explain("Each process sends only to its successor, and % not responding.", prose.NodesThat(stopped, "is", "are"))
		}
		fault := cause.Standing(a.Past.Actions()).Last(nil)
		if len(stopped) > 0 {
			fault = cause.Outage(a.Past.Actions(), stopped[0])
		} else if !fault.Happened() {
			fault = cause.LastFault(a.Past)
			a.Conclude(engine.Degraded, "Stalled", "Nothing is in flight, but not every process knows a leader")
			a.Explain("The algorithm resends nothing, and a process that restarts forgets the election.")
		}
		a.BecauseOf(fault)
		if last := votes.Last(nil); leader == nil && last.Happened() {
			a.Because(last, "", "% sends ID % to %, and it gets no further", last.Node, last.Value.(Election).Number, last.Peer)
		}
		a.Because(a.Past.Present(), engine.AtName("election"), "The leader is known to % of % processes", informed, len(a.Members))
	case leader != nil && slices.Contains(stopped, leader.ID):
		a.Conclude(engine.Degraded, "Leader down", "% won, but is not running, and no process notices", leader.ID)
		a.Explain("The algorithm has no failure detector, so nothing starts another election.")
		a.Because(elected, "", "% receives its own ID back, so it is the leader", leader.ID)
		a.BecauseOf(cause.Outage(a.Past.Actions(), leader.ID))
	case leader != nil:
		a.Conclude(engine.Good, "Elected", "% wins, because only its ID, %, gets all the way around", leader.ID, leader.number)
		a.Explain("A process forwards a higher ID and discards a lower one. Finding the leader took %, and % more announced it.",
			say.Count(len(votes), "message", "messages"), len(announcements))
		own := votes.First(func(m engine.Moment) bool { return m.Node == leader.ID && m.Value == any(Election{leader.number}) })
		a.Because(own, "", "% sends its ID, %. Every other process has a lower one, and forwards it", leader.ID, leader.number)
		a.Because(elected, "", "% receives its own ID back, so it is the leader", leader.ID)
		if informed == len(a.Members) {
			a.Because(a.Past.Handled(Elected{}).Last(nil), engine.AtName("election"), "Its announcement has gone around the ring")
		}
	case start.Happened():
		a.Conclude(engine.Good, "Electing", "The IDs are still going around the ring")
	}
}
