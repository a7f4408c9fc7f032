package generals

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/prose"
)

// attackTopic is remembered by a general who attacks. The number is the time of that dawn.
const attackTopic = "attack"

// attacksOf counts the dawns with an attack, and returns the attacks that the other general neither joined nor is about to join.
func attacksOf(a *engine.Answer) (dawns int, alone engine.Moments) {
	attacks, attackers := a.Past.Remembered(attackTopic), map[int64]int{}
	for _, m := range attacks {
		attackers[m.N]++
	}
	dawns = len(attackers)
	for _, g := range engine.Each[*general](a.Running) {
		if g.waiting && g.committed == g.plan {
			attackers[int64(g.dawn)]++
		}
	}
	for _, m := range attacks {
		if attackers[m.N] == 1 {
			alone = append(alone, m)
		}
	}
	return dawns, alone
}

// answer says whether the generals have attacked together, alone or not at all.
func answer(a *engine.Answer) {
	attacks, alone := attacksOf(a)
	lone := len(alone)
	plans := cause.Service(&a.Snapshot, 4*a.Params.(Params).Dawn, nil)
	calledOff := max(0, plans.Acknowledged+plans.Failed-attacks)
	a.Count("Joint attacks", "%", attacks-lone)
	a.Count("Lone attacks", "%", lone).When(lone > 0, engine.Broken)
	a.Count("Attacks called off", "%", calledOff).When(calledOff > 0 && plans.Failing, engine.Degraded)
	a.Count("Messengers sent", "%", len(a.Past.Sent(Messenger{}))+len(a.Past.Sent(LastMessenger{})))

	switch stopped := a.Select(func(m engine.Member) bool { return m.Down || m.Paused }); {
	case lone > 0:
		explainLoneAttack(a, alone[0])
	case len(stopped) > 0:
		a.Conclude(engine.Degraded, "No attack", "No joint attack is possible while % not running", prose.NodesThat(stopped, "is", "are"))
		a.BecauseOf(cause.Outage(a.Past.Actions(), stopped[0]))
		a.Because(a.Past.Sent(Messenger{}).Last(nil), "", "The last messenger so far sets out")
		a.Because(a.Past.Present(), engine.AtName("battlefield"), "No general has attacked alone")
	case plans.Failing && plans.Failed > 0:
		a.Conclude(engine.Degraded, "No attack", "The generals stay safe only by not attacking")
		a.Explain("% called off, because the handshake was incomplete at dawn.", say.Count(calledOff, "attack was", "attacks were"))
		a.BecauseOf(plans.Fault)
		a.Because(a.Past.Handled(Attack{}).Before(plans.LastFailure).Last(nil), "", "% proposes an attack", plans.LastFailure.Node)
		a.Because(plans.LastFailure, "", "At dawn, % is still missing a message, so it stays in camp", plans.LastFailure.Node)
	case attacks > 0 && !plans.Failing:
		a.Conclude(engine.Good, "Lucky so far", "Every attack was joint, but neither general could be sure")
		a.Explain("The sender of the last message never learns whether it arrived.")
		last := a.Past.Sent(LastMessenger{}).Last(nil)
		a.BecauseOf(a.Past.Actions().Before(last).Last(func(m engine.Moment) bool { return engine.IsFault(m) || engine.IsRepair(m) }))
		a.Because(last, "", "% sends the last message, and commits to the attack", last.Node)
		a.Because(a.Past.Present(), engine.AtName("battlefield"), "No general has attacked alone")
	}
}

func explainLoneAttack(a *engine.Answer, attack engine.Moment) {
	loner := attack.Node
	sent := a.Past.Sent(LastMessenger{}).Before(attack).Last(nil)
	other := engine.ID('n', 3-loner.Index())
	a.Conclude(engine.Broken, "Attacked alone", "% attacked alone, because its last message never arrived in time", loner)
	a.Explain("Some message is always the last, and its sender can't know whether it arrived.")
	a.BecauseOf(cause.OfEvent(a.Past, sent, attack, other, loner))
	a.Because(sent, "", "% sends the last message. It expects no reply, so it commits to the attack", sent.Node)
	crash := a.Past.Actions().From(sent).Before(attack).Last(func(m engine.Moment) bool { return engine.Is("crash", "lose")(m) && m.Node == other })
	if crash.Happened() {
		a.Conclude(engine.Broken, a.Label, "% attacked alone, because % crashed before dawn", loner, other)
		a.Detail = "A general who has committed can't tell whether the other is still there."
		a.Because(attack, engine.At(other), "% knows of no plan at dawn", other)
	} else {
		a.Because(attack, engine.At(other), "The message has not reached % by dawn, so % stays in camp", other, other)
	}
	a.Because(attack, engine.At(loner), "% attacks alone", loner)
}
