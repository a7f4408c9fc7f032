package swim

import (
	"cmp"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
)

// A death is the first declaration that one incarnation of a member is dead.
type death struct {
	member              engine.NodeID
	suspected, declared engine.Moment
	silent              engine.Moment // since when the member had been down, or out of the accuser's reach, if it was
	alive               bool          // its process was running or paused: a false positive
}

// sameIncarnation matches the remembered facts about the same incarnation of the same member as m.
func sameIncarnation(m engine.Moment) func(engine.Moment) bool {
	return func(other engine.Moment) bool { return other.Text == m.Text && other.N == m.N }
}

func deaths(past engine.Past) (all []death) {
	var firsts engine.Moments
	for _, m := range past.Remembered(memoDeclared) {
		id, earlier := cause.Subject(m), firsts.Last(sameIncarnation(m))
		outage := cause.Outage(past.Actions().Before(m), id)
		d := death{member: id, declared: m, alive: !engine.Is("crash", "lose", "remove")(outage)}
		if !d.alive {
			d.silent = crashOf(past.Actions().Before(m), id)
		}
		if earlier.Event > d.silent.Event { // otherwise it has crashed since, and a restart can reuse an incarnation number
			continue
		}
		d.suspected = past.Remembered(memoSuspected).From(earlier).Before(m).First(func(s engine.Moment) bool {
			return sameIncarnation(m)(s) && !cause.Cut(past.Actions().Before(s), s.Node, m.Node).Happened()
		})
		if accusal := cmp.Or(d.suspected, m); d.alive {
			d.silent = cause.FellSilent(past, accusal.Node, id, accusal)
		}
		firsts, all = append(firsts, m), append(all, d)
	}
	return all
}

// deathToExplain returns the last death of the disputed member. If that is 0, it is the last mistake, or else the last death.
func deathToExplain(a *engine.Answer, all []death, disputed engine.NodeID) (d death) {
	for _, x := range all {
		switch {
		case disputed == 0 && (x.mistaken(a) || !d.mistaken(a)):
			d = x
		case x.member == disputed && !(a.Member(disputed).Down && (x.restart(a).Happened() || x.refutation(a).Happened())):
			d = x
		}
	}
	return d
}

// mistaken reports whether the member was alive, and has refuted its death.
func (d *death) mistaken(a *engine.Answer) bool { return d.alive && d.refutation(a).Happened() }

// restart returns the member's first restart after its death.
func (d *death) restart(a *engine.Answer) engine.Moment {
	return a.Past.Actions().From(d.declared).First(func(m engine.Moment) bool { return m.Name == "restart" && m.Node == d.member })
}

// refutation returns the moment at which the member overrode its death.
func (d *death) refutation(a *engine.Answer) engine.Moment {
	return a.Past.Remembered(memoRefuted).From(d.declared).First(cause.About(d.member))
}

// lastLearned returns the last moment at which a member learned of the death.
func (d *death) lastLearned(a *engine.Answer) engine.Moment {
	return a.Past.Remembered(memoLearned).From(d.declared).Last(sameIncarnation(d.declared))
}

func (d *death) explain(a *engine.Answer) {
	explainSuspicion(a, d.suspected)
	why := "No refutation arrives before the suspicion times out"
	if !a.Params.(Params).Suspicion {
		why = "A probe gets no ack"
	}
	a.Because(d.declared, "", "%, so % declares % dead", why, d.declared.Node, d.member)
}

// conclude describes a death once all member lists are right.
func (d *death) conclude(a *engine.Answer) {
	d.explain(a)
	switch member := a.Member(d.member); {
	case d.mistaken(a):
		a.Conclude(engine.Degraded, "Brief false positive", "% was alive, but % declared it dead", d.member, d.declared.Node)
		a.Explain("A member that doesn't respond in time looks the same as one that has crashed.")
	case member.Down || member.ID == 0:
		last := d.lastLearned(a)
		a.Conclude(engine.Good, "Detected", "% declared % dead, and every running member now knows", d.declared.Node, d.member)
		if !d.alive {
			a.Conclude(engine.Good, "Detected", "Every running member knew that % was dead % after the crash", d.member, cause.Between(d.silent, last))
		}
		if last.Event != d.declared.Event {
			a.Because(last, "", "% is the last member to mark % as dead", last.Node, d.member)
		}
		return
	default:
		a.Conclude(engine.Good, "Rejoined", "% was declared dead, and is back in every member's list", d.member)
	}
	if back := d.refutation(a); back.Happened() {
		a.Explain("% refuted its death after %.", d.member, cause.Between(d.declared, back))
		a.Because(back, "", "% hears the news, and overrides it with incarnation %", d.member, back.N)
	} else {
		a.Because(a.Past.Present(), engine.At(d.member), "% has joined again", d.member)
	}
}

// crashOf returns the action since which a member has been down, after some actions.
func crashOf(actions engine.Moments, id engine.NodeID) (first engine.Moment) {
	for m := cause.Outage(actions, id); m.Happened() && m.Name != "pause"; m = cause.Outage(actions.Before(m), id) {
		first = m
	}
	return first
}
