package rumor

import (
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
	sent, down := len(a.Past.Sent(Push{}))+len(a.Past.Sent(News{})), 0
	for i, id := range a.Running.IDs {
		if m := a.Member(id); m.ID != 0 && !knows(a.Running, i) {
			if missed = append(missed, id); m.Down {
				down++
			}
		}
	}
	sites, infective, infections := len(a.Members), spreading(a.Running), a.Past.Remembered(memoInfected)
	first, last, reached := infections.First(nil), infections.Last(nil), sites-len(missed)
	started := reached > 0 || first.Happened()
	a.Count("Sites reached", "%", reached).Noting("of %", sites).When(started && len(missed) > 0, engine.Degraded)
	a.Count("Still spreading", "%", infective)
	a.Count("Rumor messages", "%", sent)
	cause.Count(a, "Time to last site", first, last)

	epidemic, now := engine.AtName("epidemic"), a.Past.Present()
	a.Because(first, "", "% starts the rumor", first.Node)
	switch {
	case len(a.Violations)+len(a.Lost) > 0:
	case !started:
		a.Conclude(engine.Good, "No rumor yet", "No site has started a rumor")
	case len(missed) == 0:
		a.Conclude(engine.Good, "Reached all", "The rumor reached all % sites in %", sites, cause.Between(first, last))
		a.Explain("That took % so far.", say.Count(sent, "message", "messages"))
		explainHalfway(a, infections)
		a.Because(last, "", "% is the last site to hear it", last.Node)
	case infective > 0:
		a.Conclude(engine.Degraded, "Spreading", "The rumor is still spreading, and has reached % of % sites", reached, sites)
		explainHalfway(a, infections)
		a.Because(now, epidemic, "% still spreading it", say.Count(infective, "site is", "sites are"))
	default:
		a.Conclude(engine.Degraded, "Died out", "The rumor died out, and % of % sites never heard it", len(missed), sites)
		if down > 0 {
			a.Explain("% of them % down.", down, [...]string{"is", "are"}[min(down-1, 1)])
		}
		a.Explain("No site knows which others it has missed, so real systems also run anti-entropy.")
		explainEnd(a, infections)
		a.Because(now, engine.At(missed[0]), "No site is spreading it any more, so % will never hear it", missed[0])
	}
}

func explainHalfway(a *engine.Answer, infections engine.Moments) {
	if half := len(infections) / 2; half > 0 {
		a.Because(infections[half], "", "Each site that hears it passes it on; % is site number %", infections[half].Node, half+1)
	}
}

// explainEnd says why the infective sites stopped.
func explainEnd(a *engine.Answer, infections engine.Moments) {
	removals := a.Past.Remembered(memoRemoved)
	first, last := removals.First(nil), removals.Last(nil)
	crash := a.Past.Actions().From(infections.First(nil)).First(func(m engine.Moment) bool {
		at := func(x engine.Moment) bool { return x.Node == m.Node }
		return engine.Is("crash", "lose")(m) && infections.Before(m).Last(at).Event > removals.Before(m).Last(at).Event
	})
	why := "has contacted sites that already knew it"
	if !a.Params.(Params).Feedback {
		why = "has passed it on, and gets no feedback"
	}
	if crash.Happened() {
		a.Because(crash, "", "% crashes while it is spreading the rumor, and would not resume after a restart", crash.Node)
	} else if first.Event != last.Event {
		a.Because(first, "", "% %, so it loses interest", first.Node, why)
	}
	a.Because(last, "", "% is the last site to lose interest", last.Node)
}
