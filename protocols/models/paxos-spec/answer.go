package paxosspec

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
)

// answer says which value is chosen, and why the ballots after it could or could not propose another.
func answer(a *engine.Answer) {
	n := nodeOrInitial(&a.Snapshot)
	chosen := n.chosen()
	second := slices.IndexFunc(chosen, func(c choice) bool { return c.Val != chosen[0].Val })
	latest := n.latestProposal()
	count(a, n, chosen, second >= 0)

	switch {
	case second >= 0:
		first, other := chosen[0], chosen[second]
		a.Conclude(engine.Broken, "Two values", "Ballot % chose v%, but ballot % chose v%", first.Bal, first.Val, other.Bal, other.Val)
		becauseChosen(a, n, first)
		becauseProposed(a, n, other.Bal)
		becauseChosen(a, n, other)
	case len(a.Violations) > 0 || len(a.Members) == 0:
	case !cause.Runs(&a.Snapshot, a.Members[0].ID):
		explainStop(a, n, chosen)
	case restart(a).Happened() && n.latestStart() == none:
		a.Conclude(engine.Degraded, "Reset", "% is back in the initial state, in which no ballot has started", a.Members[0].ID)
		a.Explain("The specification has no crashes and no disk, so a restart erases every promise and vote.")
		becauseRestarted(a)
	case len(chosen) == 0:
		a.Conclude(engine.Good, "In progress", "No value is chosen yet")
		becauseStarted(a, n.latestStart())
		becauseProposed(a, n, latest)
		a.Explain("That takes % votes in one ballot.", n.quorum())
	case latest > chosen[0].Bal:
		first := chosen[0]
		a.Conclude(engine.Good, "Proposed again", "Ballot % had to propose v% again, which ballot % chose", latest, first.Val, first.Bal)
		a.Explain("Any two quorums share an acceptor, so every quorum of promises reports a vote for v%. No other value may be proposed.", first.Val)
		becauseProposed(a, n, first.Bal)
		becauseChosen(a, n, first)
		becauseStarted(a, latest)
		becauseProposed(a, n, latest)
	default:
		first := chosen[0]
		a.Conclude(engine.Good, "Chosen", "Ballot % chose v%", first.Bal, first.Val)
		if first.Bal > 0 && n.began(first.Bal-1) {
			a.Conclude(engine.Good, "Preempted", "Ballot % chose nothing, and ballot % chose v%", first.Bal-1, first.Bal, first.Val)
			a.Explain("An acceptor that has promised ballot % no longer votes in a lower one.", first.Bal)
		}
		a.Explain("Any later ballot must propose v% too.", first.Val)
		becauseStarted(a, first.Bal)
		becauseProposed(a, n, first.Bal)
		becauseChosen(a, n, first)
	}
}

// explainStop describes a run whose only node is down or paused.
func explainStop(a *engine.Answer, n *node, chosen []choice) {
	id, label, how := a.Members[0].ID, "Paused", "paused"
	if a.Members[0].Down {
		label, how = "Down", "down"
	}
	a.Conclude(engine.Degraded, label, "% is %, so the specification takes no more steps", id, how)
	a.Explain("This one node runs every acceptor and every ballot.")
	if len(chosen) > 0 {
		a.Explain("Ballot % had chosen v% by then.", chosen[0].Bal, chosen[0].Val)
		becauseChosen(a, n, chosen[0])
	}
	becauseStarted(a, n.latestStart())
	becauseRestarted(a)
}

func becauseRestarted(a *engine.Answer) {
	m := restart(a)
	a.Because(m, "", "% restarts in the initial state, without any promise or vote", m.Node)
}

// restart returns the node's last restart, which takes it back to the initial state.
func restart(a *engine.Answer) engine.Moment { return a.Past.Actions().Last(engine.Is("restart")) }

// handled returns the actions of the sample's type since the last restart.
func handled(a *engine.Answer, sample any) engine.Moments {
	return a.Past.Handled(sample).From(restart(a))
}

// latestStart returns the highest ballot that has started, or none.
func (n *node) latestStart() int8 {
	b := int8(n.start.Ballots) - 1
	for b > none && !n.began(b) {
		b--
	}
	return b
}

// latestProposal returns the highest ballot in which a value was proposed, or none.
func (n *node) latestProposal() int8 {
	b := int8(n.start.Ballots) - 1
	for b > none && n.proposed(b) == none {
		b--
	}
	return b
}

func count(a *engine.Answer, n *node, chosen []choice, disagree bool) {
	switch {
	case disagree:
		a.Count("Chosen", "2 values").When(true, engine.Broken)
	case len(chosen) > 0:
		a.Count("Chosen", "v%", chosen[0].Val).Noting("in ballot %", chosen[0].Bal)
	case restart(a).Happened():
		a.Count("Chosen", "nothing").Noting("since the restart")
	default:
		a.Count("Chosen", "nothing").Noting("so far")
	}
	if len(chosen) > 0 {
		a.Count("Time to choose", "%", chosenAt(a, n, chosen[0]).At)
	} else {
		a.Count("Time to choose", "–")
	}
	left := 0
	for b := range int8(n.start.Ballots) {
		if !n.began(b) {
			left++
		}
	}
	a.Count("Ballots left", "%", left).Noting("of %", n.start.Ballots)

	ruledOut := 0
	if len(chosen) > 0 && !disagree {
		ruledOut = n.start.Values - 1
	}
	a.Count("Values ruled out", "%", ruledOut).Noting("of %", n.start.Values)
}

func row(m engine.Moment, b int8) engine.End { return engine.At(m.Node).Row(ballotText("ballot", b)) }

func becauseStarted(a *engine.Answer, b int8) {
	m := handled(a, Phase1a{}).First(func(m engine.Moment) bool { return m.Value == Phase1a{b} })
	a.Because(m, row(m, b), "Ballot % starts, and asks the acceptors for promises", b)
}

func becauseProposed(a *engine.Answer, n *node, b int8) {
	val := n.proposed(b)
	m := handled(a, Phase2a{}).First(func(m engine.Moment) bool { return m.Value == Phase2a{b, val} })
	// Promises that came after the proposal played no part in it.
	then := *n
	then.msgs = slices.DeleteFunc(slices.Clone(n.msgs), func(p message) bool {
		return p.Type == "1b" && handled(a, Phase1b{}).From(m).First(func(m engine.Moment) bool { return m.Value == Phase1b{p.Bal, p.Acc} }).Happened()
	})
	switch latest, ok := then.shown(b, val); {
	case !ok:
		a.Because(m, row(m, b), "Ballot % proposes v%, ignoring the votes that its promises report", b, val)
	case latest == none:
		a.Because(m, row(m, b), "A quorum of promises reports no vote, so ballot % may propose any value, and picks v%", b, val)
	default:
		a.Because(m, row(m, b), "The latest vote in its promises is for v% in ballot %, so ballot % must propose v%", val, latest, b, val)
	}
}

// chosenAt returns the vote that completed a choice's quorum.
func chosenAt(a *engine.Answer, n *node, c choice) engine.Moment {
	votes := 0
	return handled(a, Phase2b{}).First(func(m engine.Moment) bool {
		if m.Value.(Phase2b).Bal == c.Bal {
			votes++
		}
		return votes == n.quorum()
	})
}

func becauseChosen(a *engine.Answer, n *node, c choice) {
	m := chosenAt(a, n, c)
	a.Because(m, row(m, c.Bal), "% of % acceptors have voted for v% in ballot %, so it is chosen", n.quorum(), len(n.acceptors), c.Val, c.Bal)
}
