package paxos

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/prose"
)

// duelLength is how many ballots must be preempted, with none chosen, before the proposers count as livelocked.
const duelLength = 4

// A teller builds the answer from a run's history.
type teller struct {
	*history
	a *engine.Answer
}

// answer says which value is chosen and why, or what keeps one from being chosen.
func answer(a *engine.Answer) {
	t := teller{historyOf(&a.Snapshot), a}
	blocked, preempted := t.blocked(), t.preemptedBallots()
	duel := len(t.chosen) == 0 && len(preempted) >= duelLength && len(t.active()) > 1
	abandoned := len(t.chosen) == 0 && len(t.ballots) > 0 && len(t.active()) == 0
	t.count(len(preempted), duel, duel || abandoned || blocked != 0)

	switch {
	case t.rival() != nil:
		t.explainDisagreement(t.chosen[0], t.rival())
	case len(a.Violations) > 0 || t.masked || len(t.ballots) == 0:
	case len(t.chosen) > 0 && len(t.breaches) > 0:
		t.explainLuck(t.chosen[0], t.breaches[len(t.breaches)-1])
	case len(t.chosen) > 0:
		t.explainChoice(t.chosen[0], blocked)
	case blocked != 0:
		t.explainBlocked(t.lastOf(blocked))
	case duel:
		t.explainDuel(preempted)
	case abandoned:
		t.explainAbandoned(t.ballots[len(t.ballots)-1])
	default:
		b := t.ballots[len(t.ballots)-1]
		a.Conclude(engine.Good, "In progress", "No value is chosen yet; the highest ballot is %'s", b.proposer)
		t.becausePrepared(b)
		t.becauseProposed(b)
		if b.declined.Happened() {
			a.Because(b.declined, "", "% chooses to reject ballot %", b.declined.Node, b.number)
		} else if !b.proposed.Happened() {
			a.Because(b.waited, t.pin(b), "% has enough promises, but chooses to wait", b.proposer)
		}
		t.becauseStarved(b)
	}
}

// short cuts a value down to what fits a counter.
func short(value string) string {
	if r := []rune(value); len(r) > 10 {
		return string(r[:9]) + "…"
	}
	return value
}

func (t teller) count(preempted int, duel, stuck bool) {
	a := t.a
	switch {
	case t.masked:
		a.Count("Chosen", "?")
		a.Count("Time to choose", "?")
	case len(t.chosen) == 0:
		a.Count("Chosen", "nothing").Noting("so far").When(stuck, engine.Degraded)
		a.Count("Time to choose", "–")
	default:
		first := t.chosen[0]
		if b := t.rival(); b != nil {
			a.Count("Chosen", "2 values").Noting("% and %", short(first.value), short(b.value)).When(true, engine.Broken)
		} else {
			a.Count("Chosen", "%", short(first.value)).Noting("in ballot %", first.number)
		}
		a.Count("Time to choose", "%", engine.Duration(t.chosenAt(first).At-a.Past.Called(1).At))
	}
	started := a.Count("Ballots started", "%", len(t.ballots)).Noting("with % preempted", preempted).When(duel, engine.Degraded)
	if preempted == 0 {
		started.Noting("none preempted")
	}
	a.Count("Servers that know", "%", len(t.knowing())).Noting("of %", len(t.Members)).When(stuck && len(t.chosen) > 0 && !t.masked, engine.Degraded)
}

// rival returns a ballot that chose a second value, or nil.
func (h *history) rival() *ballot {
	for _, b := range h.chosen {
		if b.value != h.chosen[0].value {
			return b
		}
	}
	return nil
}

func (h *history) preemptedBallots() []*ballot {
	return slices.DeleteFunc(slices.Clone(h.ballots), func(b *ballot) bool { return !b.preempted.Happened() })
}

// active returns the running servers that have a proposal in progress.
func (h *history) active() (ids []engine.NodeID) {
	for id, n := range engine.Each[*server](h.Running) {
		if len(n.ops) > 0 && h.lastOf(id) != nil {
			ids = append(ids, id)
		}
	}
	return ids
}

// running returns the number of acceptors that can respond.
func (h *history) running() int {
	return len(h.Select(func(m engine.Member) bool { return !m.Down && !m.Paused && m.ID.Index() <= h.acceptors }))
}

// cutOff reports whether faults keep a server from a majority of the acceptors.
func (h *history) cutOff(id engine.NodeID) bool {
	reachable := 0
	for i := range h.acceptors {
		if !cause.Apart(h.Past.Actions(), id, engine.ID('n', i+1)).Happened() {
			reachable++
		}
	}
	return reachable < h.majority()
}

// hasQuorum reports whether some server can reach a majority of the acceptors.
func (h *history) hasQuorum() bool {
	return slices.ContainsFunc(h.Members, func(m engine.Member) bool { return !h.cutOff(m.ID) })
}

// keepers counts the acceptors whose disks still have a vote in a ballot or a higher one.
func (h *history) keepers(b *ballot) int {
	return len(h.Select(func(x engine.Member) bool {
		return h.votes.From(h.lostDisk(x.ID)).First(func(m engine.Moment) bool { return m.Node == x.ID && int(m.N) >= b.number }).Happened()
	}))
}

// blocked returns a proposer that can't reach a majority, or whose ballot since the last repair has timed out and whose next has no
// quorum either. It returns 0 if there is none.
func (h *history) blocked() engine.NodeID {
	repair := h.Past.Actions().Last(engine.IsRepair)
	for _, id := range h.active() {
		b := h.lastOf(id)
		timeout := h.last(func(o *ballot) bool { return o.proposer == id && o.timedOut.Event == b.prepared.Event })
		starved := timeout != nil && timeout.prepared.Event > repair.Event && !b.proposed.Happened() && !b.preempted.Happened()
		if h.cutOff(id) || starved && !timeout.hindered() && !b.hindered() {
			return id
		}
	}
	return 0
}

// names lists the nodes of some moments.
func names(ms engine.Moments) string {
	var all []string
	for _, m := range order.Func(slices.Clone(ms), func(a, b engine.Moment) int { return a.Node.Index() - b.Node.Index() }) {
		all = append(all, m.Node.String())
	}
	return prose.List(all)
}

// pin returns the proposer's card of a ballot, unless its server has been removed.
func (t teller) pin(b *ballot) engine.End {
	if t.Member(b.proposer).ID == 0 {
		return tableEnd
	}
	return proposerEnd(b.proposer)
}

// becauseNow adds a step about the present.
func (t teller) becauseNow(pin engine.End, format string, args ...any) {
	t.a.Because(t.Past.Present(), pin, format, args...)
}

// becausePrepared adds the start of a ballot, and what led to it.
func (t teller) becausePrepared(b *ballot) {
	timeout := t.last(func(o *ballot) bool { return o.timedOut.Event == b.prepared.Event })
	restart := t.Past.Actions().Last(func(m engine.Moment) bool {
		return m.Name == "restart" && m.Node == b.proposer && m.At == b.prepared.At
	})
	switch {
	case timeout != nil:
		t.a.Because(b.prepared, t.pin(b), "Ballot % times out, so % starts ballot %", timeout.number, b.proposer, b.number)
	case restart.Happened():
		t.a.Because(b.prepared, t.pin(b), "% restarts, and tries % again with ballot %", b.proposer, short(b.wanted), b.number)
	default:
		t.a.Because(b.prepared, t.pin(b), "% wants %, and asks the acceptors to promise ballot %", b.proposer, short(b.wanted), b.number)
	}
}

func (t teller) becauseProposed(b *ballot) {
	switch top := b.highest(); {
	case b.adopted() && top.from == b.proposer:
		t.a.Because(b.proposed, t.pin(b), "% has itself accepted % in ballot %, so its ballot % must propose % too", b.proposer, short(top.value),
			top.voted, b.number, short(b.value))
	case b.adopted():
		t.a.Because(b.proposed, t.pin(b), "%'s promise reports % from ballot %, so % must propose % too", top.from, short(top.value), top.voted,
			b.proposer, short(b.value))
	case top.voted > 0:
		t.a.Because(b.proposed, t.pin(b), "% ignores the % that % reports, and proposes %", b.proposer, short(top.value), top.from, short(b.value))
	default:
		t.a.Because(b.proposed, t.pin(b), "% of % promise ballot % and report no value, so % proposes its own, %", len(b.reports), t.acceptors,
			b.number, b.proposer, short(b.value))
	}
}

func (t teller) becauseChosen(b *ballot) {
	t.a.Because(t.chosenAt(b), t.rowOf(b), "A majority (%) has accepted % in ballot %, so it is chosen", names(b.accepted[:t.majority()]),
		short(b.value), b.number)
}

// becauseStarved adds the state of a ballot that lacks a quorum.
func (t teller) becauseStarved(b *ballot) {
	if len(b.accepted) >= t.majority() {
		t.becauseNow(t.pin(b), "% has not counted % Accepted messages for ballot %", b.proposer, t.majority(), b.number)
	} else if b.proposed.Happened() {
		t.becauseNow(t.pin(b), "Ballot % has % of the % acceptances it needs", b.number, len(b.accepted), t.majority())
	} else {
		t.becauseNow(t.pin(b), "Ballot % has % of the % promises it needs", b.number, len(b.reports), t.majority())
	}
}

func (t teller) explainBlocked(b *ballot) {
	a := t.a
	if t.Member(b.proposer).Paused {
		a.Conclude(engine.Degraded, "Proposer paused", "Nothing is chosen, because % is paused in the middle of its proposal", b.proposer)
		a.Explain("Paxos does not need that proposer: any server that reaches a majority can start a higher ballot.")
	} else {
		a.Conclude(engine.Degraded, "Blocked", "Nothing is chosen, because % can't reach % of the % acceptors", b.proposer, t.majority(), t.acceptors)
		a.Explain("Paxos waits rather than risk two values: a minority can't know what the other acceptors have accepted.")
	}
	t.becausePrepared(b)
	t.becauseStarved(b)
}

func (t teller) explainDuel(preempted []*ballot) {
	a, active := t.a, t.active()
	a.Conclude(engine.Degraded, "Livelock", "No value wins: % and % keep preempting each other", active[0], active[1])
	a.Explain("Each retry raises the acceptors' promises before the rival's Accept arrives. That is safe, but % ballots have failed.", len(preempted))
	for _, b := range preempted[len(preempted)-2:] {
		a.Because(b.preempted, t.rowOf(b), "A higher ballot preempts %'s ballot % before a majority accepts it", b.proposer, b.number)
		if next := t.last(func(o *ballot) bool { return o.proposer == b.proposer && o.number > b.number }); next != nil {
			a.Because(next.prepared, t.pin(next), "% retries % later with ballot %", b.proposer, engine.Duration(next.prepared.At-b.preempted.At), next.number)
		}
	}
}

// explainAbandoned describes a run in which no proposer is left.
func (t teller) explainAbandoned(b *ballot) {
	a := t.a
	a.Conclude(engine.Degraded, "Undecided", "Nothing is chosen, and % is lost unless a server proposes it again", short(b.wanted))
	if voted := t.last(func(b *ballot) bool { return len(b.accepted) > 0 }); voted != nil {
		a.Conclude(engine.Degraded, "Undecided", "Nothing is chosen, but the next proposer may have to adopt %", short(voted.value))
		a.Explain("Only % of % accepted it, so that depends on which acceptors respond.", len(voted.accepted), t.acceptors)
		t.becauseProposed(voted)
	} else {
		a.Explain("No acceptor has accepted a value.")
	}
	if t.hasQuorum() {
		a.Explain("Nothing is blocked on %: a server that reaches a majority can take over with a higher ballot.", b.proposer)
	} else {
		a.Explain("No server can take over until % acceptors can communicate.", t.majority())
	}
	t.becausePrepared(b)
	t.becauseNow(t.rowOf(b), "Acceptors only respond, and no server is proposing")
}

func (t teller) explainDisagreement(first, second *ballot) {
	a := t.a
	a.Conclude(engine.Broken, "Two values", "Both % and % were chosen", short(first.value), short(second.value))
	low, high := first, second
	if low.number > high.number {
		low, high = high, low
	}
	t.becauseChosen(first)
	t.becauseProposed(high)
	t.becauseChosen(second)
	if len(t.breaches) > 0 {
		between := t.breaches.Last(func(m engine.Moment) bool { return int(m.N) >= low.number && int(m.N) <= high.number })
		if m := cmp.Or(between, t.breaches[0]); m.Event != high.proposed.Event {
			a.Because(m, "", "%", m.Text)
		}
		return
	}
	for _, r := range high.reports {
		vote := low.accepted.First(func(m engine.Moment) bool { return m.Node == r.from })
		loss := t.Past.Actions().From(vote).Before(high.proposed).First(func(m engine.Moment) bool { return m.Name == "lose" && m.Node == r.from })
		if vote.Happened() && loss.Happened() && r.voted < low.number {
			a.Explain("Paxos assumes that acceptors keep their votes. % had forgotten its vote when it promised ballot %.", r.from, high.number)
			a.Because(loss, "", "% loses its disk, and so forgets its vote for %", r.from, short(low.value))
			break
		}
		if m := low.accepted.From(high.proposed).First(func(m engine.Moment) bool { return m.Node == r.from }); m.Happened() {
			a.Because(m, "", "% accepts ballot %, although it had promised ballot %", r.from, low.number, high.number)
			break
		}
	}
}
