package swim

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/prose"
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
	if n.State != Dead {
		return
	}
	m.remember(memoLearned, n.About, n.Incarnation, out)
	if n.From == m.ID {
		m.remember(memoDeclared, n.About, n.Incarnation, out)
	}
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

// among words how many of the other running members hold the disputed opinion.
func (d *dispute) among(a *engine.Answer) string {
	others := a.Select(func(m engine.Member) bool { return !m.Down && m.ID != d.member })
	if len(others) == 1 {
		return others[0].String()
	}
	return engine.Sprint("% of % other members", d.wrong, len(others))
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
	all := deaths(a.Past)
	d := deathToExplain(a, all, cmp.Or(unlisted.member, undetected.member))
	count(a, all, d, undetected.member)

	now, actions := a.Past.Present(), a.Past.Actions()
	switch {
	case len(a.Violations) > 0:
	case !slices.ContainsFunc(a.Members, func(m engine.Member) bool { return !m.Down && !m.Paused }):
		a.Conclude(engine.Degraded, "All stopped", "No member is running, so no failure is detected")
		explainLastAck(a)
		a.Because(now, engine.AtName("opinions"), "No member is left to send a probe")
	case unlisted.wrong > 0 && d.alive && !d.restart(a).Happened():
		a.Conclude(engine.Degraded, "False positive", "% is alive, but dead to %", d.member, unlisted.among(a))
		a.Explain("A member that doesn't respond in time looks the same as one that has crashed.")
		if !a.Impaired && cause.Absence(&a.Snapshot, d.member) == "" {
			a.Explain("% can be reached now, but no member probes one that it considers dead.", d.member)
		}
		explainOthers(a, d.member, all)
		d.explain(a)
		a.Because(now, engine.At(d.member), "% stays dead to each member that has not received a refutation", d.member)
	case unlisted.wrong > 0:
		id := unlisted.member
		a.Conclude(engine.Degraded, "Joining", "% is alive, but is not listed by %", id, unlisted.among(a))
		a.Explain("A member that starts late knows only itself until it has synced with another.")
		start := cmp.Or(actions.Last(func(m engine.Moment) bool { return m.Name == "restart" && m.Node == id }), actions.Last(engine.Is("restart")))
		a.Because(start, "", "% restarts, and asks one member at random for its list", start.Node)
		a.Because(now, engine.At(id), "The member lists have not converged")
	case undetected.wrong > 0:
		id := undetected.member
		a.Conclude(engine.Degraded, "Undetected", "% has crashed, but is still listed by %", id, undetected.among(a))
		crash := crashOf(actions, id)
		explainSuspicion(a, a.Past.Remembered(memoSuspected).From(crash).First(cause.About(id)))
		a.Because(now, engine.At(id), "A member lists % until its suspicion times out, or until it hears of the death", id)
	case suspected.wrong > 0:
		id := suspected.member
		a.Conclude(engine.Degraded, "Suspected", "% is alive, but suspect to %", id, suspected.among(a))
		explainLastSuspicion(a, id, now)
		a.Because(now, engine.At(id), "% will be declared dead unless its refutation arrives in time", id)
	default:
		concludeInAgreement(a, all, d)
	}
}

// count adds the counters. The times are those of a death, or else of a crashed member that has not been declared dead.
func count(a *engine.Answer, all []death, d death, undetected engine.NodeID) {
	falsePositives := 0
	for _, x := range all {
		if x.alive {
			falsePositives++
		}
	}
	a.Count("False positives", "%", falsePositives).Noting("declared dead while alive").When(falsePositives > 0, engine.Degraded)
	a.Count("Suspicions", "%", len(a.Past.Remembered(memoSuspected))).Noting("from failed probes")
	if d.member == 0 && undetected != 0 {
		d.silent = crashOf(a.Past.Actions(), undetected)
	}
	cause.Count(a, "Time to declare dead", d.silent, d.declared)
	cause.Count(a, "Time to spread", d.declared, d.lastLearned(a))
}

// explainOthers adds the troubles that a title about one false positive leaves out.
func explainOthers(a *engine.Answer, told engine.NodeID, all []death) {
	others := a.Select(func(m engine.Member) bool {
		return m.ID != told && slices.ContainsFunc(all, func(d death) bool { return d.member == m.ID && d.alive })
	})
	if len(others) > 0 {
		a.Explain("Members have also wrongly declared % dead.", prose.Nodes(others))
	}
	if down := a.Select(func(m engine.Member) bool { return m.Down }); len(down) > 0 {
		a.Explain("% did crash.", prose.Nodes(down))
	}
}

func explainSuspicion(a *engine.Answer, m engine.Moment) {
	a.Because(m, "", "%'s probe of % gets no ack, so it marks % as suspect", m.Node, m.Text, m.Text)
}

// explainLastSuspicion adds the first suspicion of the last incarnation of a member that was suspected up to a moment.
func explainLastSuspicion(a *engine.Answer, id engine.NodeID, until engine.Moment) {
	until.Event++
	suspicions := a.Past.Remembered(memoSuspected).Before(until)
	explainSuspicion(a, suspicions.First(sameIncarnation(suspicions.Last(cause.About(id)))))
}

func explainLastAck(a *engine.Answer) {
	m := a.Past.Handled(ackResp{}).Last(nil)
	a.Because(m, "", "% gets an ack from %", m.Node, m.Peer)
}

// concludeInAgreement describes a run whose member lists are all right: by a death, unless the group has ridden out a later fault.
func concludeInAgreement(a *engine.Answer, all []death, d death) {
	var settled engine.Moment // the last event that belongs to a death
	for _, x := range all {
		if end := cmp.Or(x.refutation(a), x.declared); end.Event > settled.Event {
			settled = end
		}
	}
	since := a.Past.Actions().From(settled).First(cause.IsFault)
	refuted, relayed := a.Past.Remembered(memoRefuted).From(since).First(nil), a.Past.Remembered(memoRelayed).From(since)
	rodeOut := since.Happened() && (refuted.Happened() || len(relayed) > 0)
	switch {
	case d.member != 0 && (!rodeOut || d.mistaken(a)):
		d.conclude(a)
		return
	case refuted.Happened():
		a.Conclude(engine.Good, "Refuted", "% was suspected, and refuted it before it was declared dead", refuted.Node)
		explainLastSuspicion(a, refuted.Node, refuted)
		a.Because(refuted, "", "% hears the suspicion, and overrides it with incarnation %", refuted.Node, refuted.N)
	case len(relayed) > 0:
		m := relayed[0]
		a.Conclude(engine.Good, "Routed around", "% was not suspected, because % probed it through others", m.Text, m.Node)
		a.Explain("% succeeded after a direct ping had timed out.", say.Count(len(relayed), "indirect probe", "indirect probes"))
		a.Because(m, "", "%'s ping to % times out, but another member relays an ack", m.Node, m.Text)
	default:
		a.Conclude(engine.Good, "Converged", "Every member lists exactly the running members")
		explainLastAck(a)
	}
	a.Because(a.Past.Present(), engine.AtName("opinions"), "Every running member is alive in every list")
}
