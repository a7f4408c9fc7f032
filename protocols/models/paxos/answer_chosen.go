package paxos

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// explainChoice tells why a ballot's value won. blocked is a proposer that can't find that out, if there is one.
func (t teller) explainChoice(won *ballot, blocked engine.NodeID) {
	a, value := t.a, short(won.value)
	var loser proposal // the latest
	for _, p := range t.proposals() {
		if p.wanted != won.value && p.first > loser.first {
			loser = p
		}
	}
	ignorant := t.Select(func(m engine.Member) bool { return !m.Down && !m.Paused && !slices.Contains(t.knowing(), m.ID) })
	t.becauseChosen(won)
	switch keepers := t.keepers(won); {
	case keepers <= t.acceptors-t.majority():
		a.Conclude(engine.Degraded, "Votes lost", "The value % is chosen, but a later ballot could choose another", value)
		a.Explain("Paxos relies on every majority to include an acceptor that remembers its vote. After the lost disks, one need not.")
		t.becauseProposed(won)
		t.becauseNow(t.rowOf(won), "The vote for % is still on % of the % disks", value, keepers, t.acceptors)
	case blocked != 0:
		t.explainUnlearned(won, blocked)
	case !t.hasQuorum() && (len(ignorant) > 0 || t.running() == 0):
		a.Conclude(engine.Degraded, "No majority", "The value % is chosen, but no majority can communicate any more", value)
		a.Explain("No other value can be chosen. But a server that has not learned % needs % acceptors to find it out.", value, t.majority())
		t.becauseProposed(won)
		t.becauseNow(t.rowOf(won), "No server reaches % of the % acceptors", t.majority(), t.acceptors)
	case loser.by != 0:
		t.explainWin(won, loser)
	default:
		t.explainUncontested(won)
	}
}

// explainUnlearned describes a proposer that can't learn the chosen value.
func (t teller) explainUnlearned(won *ballot, blocked engine.NodeID) {
	a, value := t.a, short(won.value)
	a.Explain("No other value can ever be chosen.")
	if t.Member(blocked).Paused {
		a.Conclude(engine.Degraded, "Learner paused", "The value % is chosen, but % is paused and has not learned it", value, blocked)
	} else {
		a.Conclude(engine.Degraded, "Can't learn", "The value % is chosen, but % can't reach a majority to learn it", value, blocked)
		a.Explain("% keeps starting higher ballots until % acceptors respond.", blocked, t.majority())
	}
	t.becauseProposed(won)
	t.becauseStarved(t.lastOf(blocked))
}

// explainUncontested describes a value that was the only one proposed.
func (t teller) explainUncontested(won *ballot) {
	a, value := t.a, short(won.value)
	a.Conclude(engine.Good, "Chosen", "The value % is chosen: % of % accepted it in ballot %", value, len(won.accepted), t.acceptors, won.number)
	if won != t.ballots[0] {
		a.Label = "Chosen on retry"
	}
	if len(t.knowing()) == 0 && len(t.active()) == 0 {
		a.Conclude(engine.Good, "Chosen, not known", "The value % stays chosen, although no running server knows it", value)
	}
	if down := t.acceptors - t.running(); down > 0 && t.hasQuorum() {
		a.Explain("Any majority is enough, so Paxos can do without %, and % not running.",
			say.Count(t.acceptors-t.majority(), "acceptor", "acceptors"), say.Count(down, "is", "are"))
	}
	a.Explain("Every majority includes an acceptor that has % on disk, so any later proposer must adopt it.", value)
	t.becausePrepared(won)
	t.becauseProposed(won)
	repair := a.Past.Actions().From(t.chosenAt(won)).Last(engine.IsRepair)
	learned := t.learned.From(repair).First(func(m engine.Moment) bool { return t.lastOf(m.Node) != nil && t.lastOf(m.Node).number > won.number })
	if repair.Happened() {
		a.Because(learned, "", "% has started a higher ballot, and learns that % is chosen", learned.Node, value)
	}
}

// explainLuck describes a run in which only one value is chosen, although a person made a server break a rule.
func (t teller) explainLuck(won *ballot, breach engine.Moment) {
	t.a.Conclude(engine.Degraded, "At risk", "The value % is chosen, but % broke a safety rule", short(won.value), breach.Node)
	t.a.Explain("No second value is chosen so far. Paxos rules one out only if every server follows its rules.")
	t.becausePrepared(won)
	t.a.Because(breach, "", "%", breach.Text)
	t.becauseChosen(won)
}

// explainWin tells why a chosen value beat the one that another proposer wanted.
func (t teller) explainWin(won *ballot, loser proposal) {
	a, value, lost, called := t.a, short(won.value), short(loser.wanted), t.a.Past.Called(loser.first)
	beaten := t.last(func(b *ballot) bool { return b.proposer == loser.by && b.number < won.number })
	adoption := t.last(func(b *ballot) bool { return b.proposer == loser.by && b.adopted() && b.value == won.value })
	switch {
	case called.Event > t.chosenAt(won).Event:
		a.Conclude(engine.Good, "Rival too late", "The value % wins: it was chosen before % asked for %", value, loser.by, lost)
		a.Explain("A higher ballot can't change a chosen value. Any two majorities overlap, so a promise reports %, and its proposer must adopt it.", value)
		a.Because(called, proposerEnd(loser.by), "% is asked to propose %", loser.by, lost)
		t.becauseProposed(won)
	case beaten != nil && beaten.outranked() && !won.adopted():
		a.Conclude(engine.Good, "Outranked", "The value % wins: its higher ballot kept % from being chosen", value, lost)
		a.Explain("An acceptor that has promised ballot % rejects ballot %. Had % been chosen first, no ballot could have changed that.",
			won.number, beaten.number, lost)
		a.Explain("With a very short backoff, two proposers can keep preempting each other.")
		a.Because(won.prepared, t.pin(won), "% wants %, and starts ballot %, which outranks %'s ballot %", won.proposer, value, won.number,
			loser.by, beaten.number)
		t.becauseProposed(won)
	default:
		a.Conclude(engine.Good, "Chosen first", "The value % wins: it was the first that a majority accepted", value)
		if won.adopted() {
			a.Conclude(engine.Good, "Adopted", "The value % wins: a promise reported it, so ballot % adopted it", value, won.number)
			a.Explain("% could not tell whether % was already chosen, so it was the only safe value.", won.proposer, value)
			origin := t.last(func(b *ballot) bool { return b.number < won.number && b.value == won.value && !b.adopted() })
			if origin != nil {
				t.becauseProposed(origin)
			}
		} else {
			a.Explain("From then on, every majority of promises reports %, so no ballot can carry %.", value, lost)
			a.Because(called, proposerEnd(loser.by), "% is asked to propose %", loser.by, lost)
		}
		t.becauseProposed(won)
	}
	learned := t.learned.Last(func(m engine.Moment) bool { return m.Node == loser.by })
	if adoption != nil && adoption != won {
		t.becauseProposed(adoption)
	} else if learned.Happened() && learned.Event < called.Event {
		a.Because(called, proposerEnd(loser.by), "% has already learned %, so it returns that without a ballot", loser.by, value)
	} else if learned.Happened() {
		a.Because(learned, proposerEnd(loser.by), "% wanted %, but learns that % is chosen", loser.by, lost, value)
	}
}
