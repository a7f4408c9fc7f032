package paxos

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// explainChoice tells why a ballot's value won. stalled is a request that waits in vain to hear that, if any. idle says that none is open.
func (t teller) explainChoice(won *ballot, stalled *request, idle bool) {
	a, value, chosen := t.a, short(won.value), t.claimChosen(won.value)
	var loser proposal // the latest
	for _, p := range t.proposals() {
		if p.wanted != won.value && p.first > loser.first {
			loser = p
		}
	}
	informed := t.Select(func(m engine.Member) bool { return t.runs(m.ID) && slices.Contains(t.knowing(), m.ID) })
	ignorant := t.Select(func(m engine.Member) bool { return t.runs(m.ID) && !slices.Contains(informed, m.ID) })
	remaining := t.Select(func(m engine.Member) bool { return m.ID.Index() <= t.acceptors })
	able, unreachable := t.able()
	t.becauseChosen(won)
	switch keepers := t.keepers(won); {
	case len(remaining)-keepers >= t.majority():
		a.Conclude(engine.Degraded, "Votes lost", "The value % is chosen, but a later ballot could choose another", value).Citing(chosen)
		a.Explain("Paxos relies on every majority to include an acceptor that remembers its vote. With the votes that are lost, one need not.")
		t.becauseNow(t.rowOf(won), "The vote for % is on % of the % disks", value, keepers, t.acceptors)
	case stalled != nil:
		t.becausePrepared(won)
		t.explainUnlearned(won, stalled)
	case able == 0 && (len(ignorant) > 0 || len(informed) == 0):
		a.Conclude(engine.Degraded, "No majority", "The value % is chosen, but no majority can communicate any more", value).
			Citing(append(unreachable, chosen)...)
		a.Explain("No other value can be chosen. But a server that has not learned % needs % acceptors to find it out.", value, t.majority()).Citing(chosen)
		t.becauseNow(t.rowOf(won), "No server reaches % of the % acceptors", t.majority(), t.acceptors).Citing(unreachable...)
	case idle && len(t.learned) == 0:
		a.Conclude(engine.Degraded, "Never learned", "The value % is chosen, but no server has ever learned that", value).
			Citing(chosen, t.claimKnown(won.proposer, won.value, t.Past.Present()).Not())
		a.Explain("% stopped before it had counted % acceptances. The next proposer must adopt %, and will find it out that way.",
			won.proposer, t.majority(), value)
		t.becauseProposed(won)
		t.becauseNow(t.rowOf(won), "Acceptors only respond, and no server is proposing")
	case loser.by != 0:
		t.explainWin(won, loser)
	default:
		t.explainUncontested(won, idle)
	}
}

// explainUncontested describes a value that was the only one proposed.
func (t teller) explainUncontested(won *ballot, idle bool) {
	a, value, chosen := t.a, short(won.value), t.claimChosen(won.value)
	before := t.started.Before(won.prepared).Last(func(m engine.Moment) bool { return m.Node == won.proposer })
	failed := t.last(func(b *ballot) bool { return before.Happened() && b.prepared.Event == before.Event })
	if len(t.knowing()) == 0 && idle {
		a.Conclude(engine.Good, "Chosen, not known", "The value % stays chosen, although no running server knows it", value).Citing(chosen)
	} else {
		a.Conclude(engine.Good, "Chosen", "The value % is chosen: % of % accepted it in ballot %", value, len(won.accepted), t.acceptors, won.number).
			Citing(chosen)
		if failed != nil {
			a.Label = "Chosen on retry"
		}
	}
	if down := t.acceptors - t.running(); down > 0 && t.running() >= t.majority() {
		a.Explain("Any majority is enough, so Paxos can do without %, and % not running.",
			say.Count(t.acceptors-t.majority(), "acceptor", "acceptors"), say.Count(down, "is", "are"))
	}
	a.Explain("Every majority includes an acceptor that has % on disk, so any later proposer must adopt it.", value)
	t.becausePrepared(won)
	t.becauseProposed(won)
	if failed != nil {
		t.becausePrepared(failed)
		return
	}
	learned := t.learned.Last(func(m engine.Moment) bool {
		b := t.lastOf(m.Node)
		return b != nil && b.number > won.number && b.prepared.Event < m.Event && slices.Contains(t.knowing(), m.Node)
	})
	if learned.Happened() {
		b := t.lastOf(learned.Node)
		a.Because(b.prepared, "", "% starts ballot %, and later learns that % is chosen", b.proposer, b.number, value).
			Citing(t.claimKnown(learned.Node, won.value, learned))
	}
}

// explainLuck describes a run in which only one value is chosen, although a person made a server break a rule.
func (t teller) explainLuck(won *ballot, breach engine.Moment) {
	t.a.Conclude(engine.Degraded, "At risk", "The value % is chosen, but % broke a safety rule", short(won.value), breach.Node).Citing(t.claimChosen(won.value))
	t.a.Explain("No second value is chosen so far. Paxos rules one out only if every server follows its rules.").Citing(t.claimChosen(won.value))
	t.becausePrepared(won)
	t.a.Because(breach, "", "%", breach.Text)
	t.becauseChosen(won)
}

// explainWin tells why a chosen value beat the one that another proposer wanted.
func (t teller) explainWin(won *ballot, loser proposal) {
	a, value, lost, called := t.a, short(won.value), short(loser.wanted), t.a.Past.Called(loser.first)
	chosen, notChosen := t.claimChosen(won.value), t.claimChosen(loser.wanted).Not()
	tried := func(b *ballot) bool { return b.proposer == loser.by && b.prepared.Event >= called.Event }
	beaten := t.last(func(b *ballot) bool { return tried(b) && b.number < won.number })
	adoption := t.last(func(b *ballot) bool { return tried(b) && b.adopted() && b.value == won.value })
	switch {
	case called.Event > t.chosenAt(won).Event:
		a.Conclude(engine.Good, "Rival too late", "The value % wins: it was chosen before % asked for %", value, loser.by, lost).
			Citing(t.claimKnown(0, won.value, called))
		a.Explain("A higher ballot can't change a chosen value. Any two majorities overlap, so a promise reports %, and its proposer must adopt it.", value).
			Citing(chosen)
		a.Because(called, proposerEnd(loser.by), "% is asked to propose %", loser.by, lost)
		t.becauseProposed(won)
	case beaten != nil && beaten.outranked() && !won.adopted():
		a.Conclude(engine.Good, "Outranked", "The value % wins: its higher ballot kept % from being chosen", value, lost).Citing(chosen, notChosen)
		a.Explain("An acceptor that has promised ballot % rejects ballot %. Had % been chosen first, no ballot could have changed that.",
			won.number, beaten.number, lost).Citing(notChosen)
		a.Explain("With a very short backoff, two proposers can keep preempting each other.")
		a.Because(won.prepared, t.pin(won), "% wants %, and starts ballot %, which outranks %'s ballot %", won.proposer, value, won.number,
			loser.by, beaten.number)
		t.becauseProposed(won)
	default:
		a.Conclude(engine.Good, "Chosen first", "The value % wins: it was the first that a majority accepted", value).Citing(chosen)
		if won.adopted() {
			a.Conclude(engine.Good, "Adopted", "The value % wins: a promise reported it, so ballot % adopted it", value, won.number).Citing(chosen)
			a.Explain("% could not tell whether % was already chosen, so it was the only safe value.", won.proposer, value).
				Citing(t.claimKnown(won.proposer, won.value, won.proposed).Not())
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
	returned := t.Past.Returned(loser.op)
	learned := t.learned.Last(func(m engine.Moment) bool { return m.Node == loser.by && m.Event <= returned.Event })
	if adoption != nil && adoption != won {
		t.becauseProposed(adoption)
	} else if learned.Happened() && learned.Event < called.Event {
		a.Because(returned, proposerEnd(loser.by), "% has already learned %, so it returns that without a ballot", loser.by, value)
	} else if learned.Happened() {
		a.Because(learned, proposerEnd(loser.by), "% wanted %, but learns that % is chosen", loser.by, lost, value).
			Citing(t.claimKnown(loser.by, won.value, learned))
	}
}
