package rumor

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
)

// Topics of [engine.Out.Remember].
const (
	memoInfected = "infected"
	memoRemoved  = "removed" // a site lost interest
)

// answer says how many sites the rumor has reached, and at what cost.
func answer(a *engine.Answer) {
	var missed []engine.NodeID
	for i, id := range a.Running.IDs {
		if a.Member(id).ID != 0 && !knows(a.Running, i) {
			missed = append(missed, id)
		}
	}
	sent := len(a.Past.Sent(Push{})) + len(a.Past.Sent(News{}))
	sites, infective, infections := len(a.Members), spreading(a.Running), a.Past.Remembered(memoInfected)
	first, last, reached := infections.First(nil), lastNewSite(infections), sites-len(missed)
	started := reached > 0 || first.Happened()
	a.Count("Sites reached", "%", reached).Noting("of %", sites).When(started && len(missed) > 0, engine.Degraded)
	a.Count("Still spreading", "%", infective)
	a.Count("Rumor messages", "%", sent)
	cause.Count(a, "Time to last site", first, last)

	// The first infection is a command, which an incident may share with a fault that the page has to name.
	if len(infections) > 1 {
		a.Because(infections[1], "", "% is the second site to have the rumor, after %", infections[1].Node, first.Node)
	} else {
		a.Because(first, "", "% starts the rumor", first.Node)
	}
	epidemic, now := engine.AtName("epidemic"), a.Past.Present()
	switch {
	case len(a.Violations) > 0:
	case len(a.Lost) > 0:
		a.Conclude(engine.Broken, "Rumor lost", "The rumor is lost, because no site stores it any more")
		a.Because(now, epidemic, "No site has the rumor in memory or on disk")
	case !started:
		a.Conclude(engine.Good, "No rumor yet", "No site has started a rumor")
		a.Because(now, epidemic, "No site has anything to spread")
	case len(missed) == 0:
		a.Conclude(engine.Good, "Reached all", "The rumor reached all % sites in %", sites, cause.Between(first, last))
		a.Explain("Sites have sent it %.", say.Count(sent, "time", "times"))
		explainHalfway(a, infections)
		a.Because(last, "", "% is the last site to hear it", last.Node)
	case infective > 0 && !spreads(a):
		a.Conclude(engine.Degraded, "Stalled", "The rumor has stalled at % of % sites", reached, sites)
		a.Because(now, epidemic, "Every site that would spread it is paused")
	case infective > 0:
		a.Conclude(engine.Degraded, "Spreading", "The rumor is still spreading, and has reached % of % sites", reached, sites)
		origin := infections.First(nil).Node
		explainUnreachable(a, missed, "Can't spread", "can't", func(id engine.NodeID) bool {
			return cause.Absence(&a.Snapshot, id) != "" || cause.Severed(&a.Snapshot, origin, id)
		})
		explainHalfway(a, infections)
		a.Because(now, epidemic, "% still spreading it", say.Count(infective, "site is", "sites are"))
	default:
		concludeDiedOut(a, missed, infections)
	}
}

// lastNewSite returns the last infection of a site that had never had the rumor. One that loses its disk can get it again.
func lastNewSite(infections engine.Moments) engine.Moment {
	return infections.Last(func(m engine.Moment) bool {
		return !slices.ContainsFunc(infections.Before(m), func(earlier engine.Moment) bool { return earlier.Node == m.Node })
	})
}

// spreads reports whether a site that is not paused is spreading the rumor.
func spreads(a *engine.Answer) bool {
	return slices.ContainsFunc(a.Members, func(m engine.Member) bool { return m.Status.Name == "spreading" && !m.Down && !m.Paused })
}

func explainHalfway(a *engine.Answer, infections engine.Moments) {
	if half := len(infections) / 2; half > 1 {
		a.Because(infections[half], "", "Each site that hears it passes it on; % is site number %", infections[half].Node, half+1)
	}
}

// undeliveredSites returns the sites that were sent the rumor before a moment, or asked for it, in a message that was never handled.
func undeliveredSites(a *engine.Answer, until engine.Moment) map[engine.NodeID]bool {
	sites := map[engine.NodeID]bool{}
	unhandled := func(m engine.Moment) bool { return a.Past.Heard(m.Peer, m.Node, a.Past.Present()).N < m.Event }
	for _, m := range slices.Concat(a.Past.Sent(Push{}).Before(until), a.Past.Sent(News{}).Before(until)) {
		sites[m.Peer] = sites[m.Peer] || unhandled(m)
	}
	for _, m := range a.Past.Sent(Pull{}).Before(until) {
		sites[m.Node] = sites[m.Node] || unhandled(m) && cause.Absence(&a.Snapshot, m.Peer) == ""
	}
	return sites
}

// explainUnreachable sets a label if most of the missed sites are out of the rumor's reach, and says how many.
func explainUnreachable(a *engine.Answer, missed []engine.NodeID, label, verb string, isAway func(engine.NodeID) bool) {
	origin, unreachable := a.Past.Remembered(memoInfected).First(nil).Node, 0
	for _, id := range missed {
		if isAway(id) {
			unreachable++
		}
	}
	if 2*unreachable > len(missed) {
		a.Label = label
		a.Explain("% % be reached from %.", say.Count(unreachable, "site without it", "sites without it"), verb, origin)
	}
}

// concludeDiedOut says why the infective sites stopped.
func concludeDiedOut(a *engine.Answer, missed []engine.NodeID, infections engine.Moments) {
	lack := "never heard it"
	if slices.ContainsFunc(infections, func(m engine.Moment) bool { return slices.Contains(missed, m.Node) }) {
		lack = "ended up without it"
	}
	a.Conclude(engine.Degraded, "Died out", "The rumor died out, and % of % sites %", len(missed), len(a.Members), lack)
	removals := a.Past.Remembered(memoRemoved)
	first, last := removals.First(nil), removals.Last(nil)
	actions := a.Past.Actions()
	stopsSpreader := func(m engine.Moment) bool {
		own := func(x engine.Moment) bool { return x.Node == m.Node }
		crashes := func(x engine.Moment) bool { return own(x) && engine.Is("crash", "lose")(x) }
		infected := infections.Before(m).Last(own)
		return infected.Event > removals.Before(m).Last(own).Event && actions.From(infected).First(crashes).Event == m.Event
	}
	crash := actions.From(last).Last(stopsSpreader)
	if !crash.Happened() {
		undelivered := undeliveredSites(a, last)
		explainUnreachable(a, missed, "Sites unreachable", "couldn't", func(id engine.NodeID) bool {
			return undelivered[id] || cause.Outage(actions.Before(last), id).Happened()
		})
	}
	a.Explain("No site knows which others it has missed, so real systems also run anti-entropy.")
	why := "has contacted sites that already knew it"
	if !a.Params.(Params).Feedback {
		why = "has passed it on, and gets no feedback"
	}
	if first.Event != last.Event || crash.Happened() {
		a.Because(first, "", "% %, so it loses interest", first.Node, why)
	}
	if crash.Happened() {
		a.Label = "Spreaders crashed"
		var together []engine.NodeID
		for _, m := range actions.From(last) {
			if m.At == crash.At && stopsSpreader(m) {
				together = append(together, m.Node)
			}
		}
		who := engine.Sprint("% crashes as the last site that is", crash.Node)
		switch n := len(together); {
		case n == 2:
			who = engine.Sprint("% and % crash as the last sites that are", together[0], together[1])
		case n > 2:
			who = engine.Sprint("% and % others crash as the last sites that are", crash.Node, n-1)
		}
		a.Because(crash, "", "% spreading the rumor, and would not resume after a restart", who)
	} else {
		a.Because(last, "", "% is the last site to lose interest", last.Node)
	}
	a.Because(a.Past.Present(), engine.At(missed[0]), "No site is spreading it any more, and % doesn't have it", missed[0])
}
