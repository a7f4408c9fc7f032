package paxos

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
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
	requests := t.requests()
	stalled := t.stalled(requests)
	rivals, preempted := t.duel(requests)
	abandoned := len(t.chosen) == 0 && len(t.ballots) > 0 && len(requests) == 0
	t.count(rivals != nil, rivals != nil || abandoned || stalled != nil)

	switch {
	case t.rival() != nil:
		t.explainDisagreement(t.chosen[0], t.rival())
	case len(a.Violations) > 0 || t.masked || len(t.ballots) == 0:
	case len(t.chosen) > 0 && len(t.breaches) > 0:
		t.explainLuck(t.chosen[0], t.breaches[len(t.breaches)-1])
	case len(t.chosen) > 0:
		t.explainChoice(cmp.Or(t.chosen[0].original, t.chosen[0]), stalled, len(requests) == 0)
	case rivals != nil:
		t.explainDuel(rivals, preempted)
	case stalled != nil:
		t.explainStalled(stalled)
	case abandoned:
		t.explainAbandoned(t.ballots[len(t.ballots)-1])
	default:
		b := t.ballots[len(t.ballots)-1]
		a.Conclude(engine.Good, "In progress", "No value is chosen yet; the highest ballot is %'s", b.proposer).Citing(t.claimChosen("").Not())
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

func (t teller) count(duel, stuck bool) {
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
		a.Count("Time to choose", "%", engine.Duration(t.chosenAt(first).At-t.started[0].At))
	}
	preempted := t.preemptions
	started := a.Count("Ballots started", "%", len(t.started)).Noting("with % preempted", preempted).When(duel, engine.Degraded)
	if preempted == 0 {
		started.Noting("none preempted")
	}
	know := a.Count("Servers that know", "%", len(t.knowing())).Noting("of %", len(t.Members)).
		When(stuck && len(t.chosen) > 0 && !t.masked, engine.Degraded)
	if last := t.learned.Last(nil); last.Happened() && len(t.knowing()) == 0 {
		know.Noting("of %; % knew earlier", len(t.Members), last.Node)
	}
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

// keepers counts the acceptors whose disks have a ballot's value, from a ballot that none with another value outranks.
func (h *history) keepers(b *ballot) (n int) {
	for id, s := range engine.Each[*server](&h.Global) {
		outranked := h.last(func(o *ballot) bool { return o.number > s.Voted && len(o.accepted) > 0 && o.value != b.value }) != nil
		if m := h.Member(id); m.ID != 0 && !m.Wiped && s.Voted > 0 && engine.Plain(s.Value) == b.value && (s.Voted >= b.number || !outranked) {
			n++
		}
	}
	return n
}

// claimChosen claims that a value is chosen by now, or any value if it is empty.
func (h *history) claimChosen(value string) engine.Claim {
	return h.claimKnown(0, value, h.Past.Present())
}

// claimKnown claims that a value is chosen at a moment, and that a server knows it then unless id is 0.
func (h *history) claimKnown(id engine.NodeID, value string, at engine.Moment) engine.Claim {
	return engine.Claim{Kind: engine.ClaimsCommitted, Item: value, Node: id, At: at}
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
func (t teller) becauseNow(pin engine.End, format string, args ...any) engine.Statement {
	return t.a.Because(t.Past.Present(), pin, format, args...)
}

// becausePrepared adds the start of a ballot, and what led to it.
func (t teller) becausePrepared(b *ballot) {
	if timeout := t.last(func(o *ballot) bool { return o.timedOut.Event == b.prepared.Event }); timeout != nil {
		t.a.Because(b.prepared, t.pin(b), "Ballot % times out, so % starts ballot %", timeout.number, b.proposer, b.number)
	} else {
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
		short(b.value), b.number).Citing(t.claimKnown(0, b.value, t.chosenAt(b)))
}

func (t teller) explainDuel(rivals []engine.NodeID, preempted []*ballot) {
	a := t.a
	a.Conclude(engine.Degraded, "Livelock", "No value wins: % and % keep preempting each other", rivals[0], rivals[1])
	a.Explain("Each retry raises the acceptors' promises before the rival's Accept arrives. That is safe, but no ballot gets a majority.")
	for _, b := range preempted[len(preempted)-2:] {
		a.Because(b.preempted, t.rowOf(b), "A higher ballot preempts %'s ballot % before a majority accepts it", b.proposer, b.number)
		if i := slices.IndexFunc(t.ballots, func(o *ballot) bool { return o.proposer == b.proposer && o.number > b.number }); i >= 0 {
			next := t.ballots[i]
			a.Because(next.prepared, t.pin(next), "% retries % later with ballot %", b.proposer, engine.Duration(next.prepared.At-b.preempted.At), next.number).
				Citing(engine.Claim{Kind: engine.ClaimsResent, Node: b.proposer, Item: "Prepare", Since: b.prepared, At: next.prepared})
		}
	}
}

// explainAbandoned describes a run in which no proposer is left.
func (t teller) explainAbandoned(b *ballot) {
	a, nothing := t.a, t.claimChosen("").Not()
	t.becausePrepared(b)
	if voted := t.last(func(b *ballot) bool { return len(b.accepted) > 0 && t.keepers(b) > 0 }); voted != nil {
		a.Conclude(engine.Degraded, "Undecided", "Nothing is chosen, but the next proposer may have to adopt %", short(voted.value)).Citing(nothing)
		a.Explain("It is on % of the % disks, and a proposer must adopt it if one of those acceptors reports it.", t.keepers(voted), t.acceptors)
		t.becauseProposed(voted)
	} else {
		a.Conclude(engine.Degraded, "Undecided", "Nothing is chosen, and % is lost unless a server proposes it again", short(b.wanted)).Citing(nothing)
		a.Explain("No acceptor has a value on its disk.")
	}
	t.explainTakeover()
	t.becauseNow(t.rowOf(b), "Acceptors only respond, and no server is proposing")
}

func (t teller) explainDisagreement(first, second *ballot) {
	a := t.a
	a.Conclude(engine.Broken, "Two values", "Both % and % were chosen", short(first.value), short(second.value)).
		Citing(t.claimChosen(first.value), t.claimChosen(second.value))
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
