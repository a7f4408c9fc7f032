package swim

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
)

// Topics of [engine.Out.Remember]. The text is the ID of the member in question, and the number its incarnation.
const (
	memoSuspected = "suspected" // after a member's own probe
	memoDeclared  = "declared"  // dead, on a member's own timeout
	memoLearned   = "learned"   // a member marks another dead, for any reason
	memoRefuted   = "refuted"
	memoRelayed   = "relayed" // an indirect probe succeeded
)

func (m *Member) remember(topic string, about engine.NodeID, incarnation int, out *engine.Out) {
	if out.Explains() && m.hasChapters() {
		out.Remember(topic, about.String(), int64(incarnation))
	}
}

func (m *Member) rememberState(n news, out *engine.Out) {
	if n.State == Dead {
		m.remember(memoLearned, n.About, n.Incarnation, out)
	}
	if n.State != Alive && n.From == m.ID {
		m.remember([...]string{Suspect: memoSuspected, Dead: memoDeclared}[n.State], n.About, n.Incarnation, out)
	}
}

// A death is the first declaration that one incarnation of a member is dead.
type death struct {
	member   engine.NodeID
	declared engine.Moment
	fault    engine.Moment // what silenced the member, if known
	alive    bool          // its process was running or paused: a false positive
}

func deaths(past engine.Past) (all []death) {
	type incarnation struct {
		member string
		number int64
	}
	seen := map[incarnation]bool{}
	for _, m := range past.Remembered(memoDeclared) {
		if i := (incarnation{m.Text, m.N}); !seen[i] {
			seen[i] = true
			id := cause.Subject(m)
			fault := cause.Outage(past.Actions().Before(m), id)
			alive := !engine.Is("crash", "lose", "remove")(fault)
			if alive {
				fault = cmp.Or(behind(past, cmp.Or(firstSuspicion(past, m), m)), fault)
			}
			all = append(all, death{id, m, fault, alive})
		}
	}
	return all
}

// behind returns the fault that made a member's probe fail. It may have ended while the probe was in progress.
func behind(past engine.Past, suspicion engine.Moment) engine.Moment {
	id := cause.Subject(suspicion)
	return cmp.Or(cause.Apart(past.Actions().Before(suspicion), suspicion.Node, id),
		cause.OfEvent(past, engine.Moment{}, suspicion, id, suspicion.Node))
}

func firstSuspicion(past engine.Past, declared engine.Moment) engine.Moment {
	return past.Remembered(memoSuspected).Before(declared).First(func(m engine.Moment) bool {
		return m.Text == declared.Text && m.N == declared.N
	})
}

// A dispute is the member that the most running members are wrong about, and how many are.
type dispute struct {
	member engine.NodeID
	wrong  int
}

func (d *dispute) consider(id engine.NodeID, wrong int) {
	if wrong > d.wrong {
		*d = dispute{id, wrong}
	}
}

// answer compares the members' lists with the truth.
func answer(a *engine.Answer) {
	seen, running := opinionsOf(a.Running)
	var unlisted, undetected, suspected dispute
	for _, m := range a.Members {
		if o := seen[m.ID]; m.Down {
			undetected.consider(m.ID, o[Alive]+o[Suspect])
		} else {
			unlisted.consider(m.ID, running-1-o[Alive]-o[Suspect])
			suspected.consider(m.ID, o[Suspect])
		}
	}
	fault, all := cause.LastFault(a.Past), deaths(a.Past)
	var d death // the one to explain: the disputed member's, or else the first since the last fault
	falsePositives := 0
	for _, x := range all {
		if x.alive {
			falsePositives++
		}
		recent := x.declared.Event > fault.Event
		if x.member == unlisted.member || unlisted.wrong == 0 && recent && (d.member == 0 || x.member == fault.Node && d.member != x.member) {
			d = x
		}
	}
	a.Count("False positives", "%", falsePositives).Noting("declared dead while alive").When(falsePositives > 0, engine.Degraded)
	a.Count("Suspicions", "%", len(a.Past.Remembered(memoSuspected))).Noting("from failed probes")
	if d.fault.Happened() {
		cause.Count(a, "Time to declare dead", d.fault, d.declared)
	} else {
		cause.Count(a, "Time to declare dead", cause.Outage(a.Past.Actions(), undetected.member), engine.Moment{})
	}
	cause.Count(a, "Time to spread", d.declared, d.lastLearned(a))

	now := a.Past.Present()
	switch {
	case len(a.Violations) > 0 || running == 0:
	case unlisted.wrong > 0 && d.alive:
		a.Conclude(engine.Degraded, "False positive", "% is alive, but dead to % of % other members", d.member, unlisted.wrong, running-1)
		a.Explain("A member that doesn't respond in time looks the same as one that has crashed.")
		if cause.Repair(a.Past.Actions(), d.fault).Happened() && !cause.Silence(a.Past.Actions(), d.member).Happened() {
			a.Explain("The fault has ended, but no member probes one that it considers dead.")
		}
		d.explain(a)
		a.Because(now, engine.At(d.member), "% stays dead to them until they receive its refutation", d.member)
	case unlisted.wrong > 0:
		a.Conclude(engine.Degraded, "Joining", "% is running, but % of % other members don't list it", unlisted.member, unlisted.wrong, running-1)
		a.Explain("A member that starts late knows only itself until it has synced with another.")
		start := a.Past.Actions().Last(func(m engine.Moment) bool { return m.Name == "add" || m.Name == "restart" && m.Node == unlisted.member })
		a.BecauseOf(cause.Outage(a.Past.Actions().Before(start), unlisted.member))
		a.BecauseOf(start)
		a.Because(now, engine.At(unlisted.member), "The member lists have not converged")
	case undetected.wrong > 0:
		id := undetected.member
		a.Conclude(engine.Degraded, "Undetected", "% has crashed, but % of % members still list it", id, undetected.wrong, running)
		crash := cause.Outage(a.Past.Actions(), id)
		a.BecauseOf(crash)
		explainSuspicion(a, id, crash)
		a.Because(now, engine.At(id), "They list % until a suspicion times out and the news reaches them", id)
	case suspected.wrong > 0:
		id := suspected.member
		a.Conclude(engine.Degraded, "Suspected", "% is alive, but suspect to % of % other members", id, suspected.wrong, running-1)
		explainLastSuspicion(a, id, a.Past.Remembered(memoSuspected))
		a.Because(now, engine.At(id), "% will be declared dead unless its refutation arrives in time", id)
	case d.member != 0:
		d.conclude(a)
	default:
		concludeWithoutDeath(a, fault)
	}
}

// refutation returns the moment at which the member overrode its death.
func (d *death) refutation(a *engine.Answer) engine.Moment {
	return a.Past.Remembered(memoRefuted).From(d.declared).First(cause.About(d.member))
}

// lastLearned returns the last moment at which a member learned of the death.
func (d *death) lastLearned(a *engine.Answer) engine.Moment {
	return a.Past.Remembered(memoLearned).From(d.declared).Last(func(m engine.Moment) bool {
		return m.Text == d.declared.Text && m.N == d.declared.N
	})
}

func (d *death) explain(a *engine.Answer) {
	a.BecauseOf(d.fault)
	suspicion := firstSuspicion(a.Past, d.declared)
	a.Because(suspicion, "", "%'s probe of % gets no ack, so it gossips that % is suspect", suspicion.Node, d.member, d.member)
	why := "No refutation arrives before the suspicion times out"
	if !a.Params.(Params).Suspicion {
		why = "A probe gets no ack"
	}
	a.Because(d.declared, "", "%, so % declares % dead", why, d.declared.Node, d.member)
}

// conclude describes a death once all member lists are right.
func (d *death) conclude(a *engine.Answer) {
	d.explain(a)
	back := d.refutation(a)
	healed := a.Past.Actions().From(d.declared).First(engine.Is("heal", "restart")).Happened()
	switch {
	case a.Member(d.member).Down || a.Member(d.member).ID == 0:
		a.Conclude(engine.Good, "Detected", "% declared % dead, and every member now knows", d.declared.Node, d.member)
		if !d.alive {
			a.Conclude(engine.Good, "Detected", "Every member knew that % was dead % after %", d.member,
				cause.Between(d.fault, d.lastLearned(a)), cause.Noun(d.fault))
		}
		last := d.lastLearned(a)
		a.Because(last, "", "The news spreads, and % is the last to learn it", last.Node)
		return
	case d.alive && !healed:
		a.Conclude(engine.Degraded, "False positive", "% was alive, but % declared it dead", d.member, d.declared.Node)
		a.Explain("A member that doesn't respond in time looks the same as one that has crashed. % has since rejoined.", d.member)
	default:
		a.Conclude(engine.Good, "Rejoined", "% was declared dead, and is back in every member's list", d.member)
	}
	if back.Happened() {
		a.Explain("It refuted its death after %.", cause.Between(d.declared, back))
		a.Because(back, "", "% hears the news, and overrides it with incarnation %", d.member, back.N)
	}
}

func explainSuspicion(a *engine.Answer, id engine.NodeID, since engine.Moment) {
	m := a.Past.Remembered(memoSuspected).From(since).First(cause.About(id))
	a.Because(m, "", "%'s probe of % gets no ack, so it gossips that % is suspect", m.Node, id, id)
}

// explainLastSuspicion adds the first suspicion of a member's last suspected incarnation, and its cause.
func explainLastSuspicion(a *engine.Answer, id engine.NodeID, suspicions engine.Moments) {
	if last := suspicions.Last(cause.About(id)); last.Happened() {
		first := cmp.Or(firstSuspicion(a.Past, last), last)
		a.BecauseOf(behind(a.Past, first))
		explainSuspicion(a, id, first)
	}
}

// concludeWithoutDeath describes a run in which nobody has been declared dead since the last fault.
func concludeWithoutDeath(a *engine.Answer, fault engine.Moment) {
	refuted, relayed := a.Past.Remembered(memoRefuted).From(fault).First(nil), a.Past.Remembered(memoRelayed).From(fault)
	switch {
	case refuted.Happened() && slices.ContainsFunc(deaths(a.Past), func(d death) bool { return d.refutation(a).Event == refuted.Event }):
		a.Conclude(engine.Good, "Rejoined", "% was declared dead, and is back in every member's list", refuted.Node)
		explainLastSuspicion(a, refuted.Node, a.Past.Remembered(memoSuspected).Before(refuted))
		a.Because(refuted, "", "% hears the news, and overrides it with incarnation %", refuted.Node, refuted.N)
	case refuted.Happened():
		a.Conclude(engine.Good, "Refuted", "% was suspected, and refuted it before it was declared dead", refuted.Node)
		explainLastSuspicion(a, refuted.Node, a.Past.Remembered(memoSuspected).Before(refuted))
		a.Because(refuted, "", "% hears the suspicion, and overrides it with incarnation %", refuted.Node, refuted.N)
	case len(relayed) > 0:
		m := relayed[0]
		a.Conclude(engine.Good, "Routed around", "% stays alive, because % can probe it through others", m.Text, m.Node)
		a.Explain("% succeeded after a direct ping had failed.", say.Count(len(relayed), "indirect probe", "indirect probes"))
		a.BecauseOf(behind(a.Past, m))
		a.Because(m, "", "%'s ping to % times out, but another member relays an ack", m.Node, m.Text)
	default:
		a.Conclude(engine.Good, "Converged", "Every member lists exactly the running members")
		a.BecauseOf(fault)
		a.BecauseOf(cause.Repair(a.Past.Actions(), fault))
	}
	if fault.Happened() {
		a.Because(a.Past.Present(), engine.AtName("opinions"), "Every running member is alive in every list")
	}
}
