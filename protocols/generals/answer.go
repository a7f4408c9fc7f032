package generals

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// answer says whether the generals have attacked together, alone or not at all.
func answer(a *engine.Answer) {
	attacks := 0
	for _, g := range engine.Each[*general](&a.Global) {
		attacks = max(attacks, g.attacks)
	}
	loner, lone := loneAttacker(&a.Global)
	plans := a.Service(4*a.Params.(Params).Dawn, nil)
	calledOff := max(0, plans.Acknowledged+plans.Failed-attacks)
	a.Count("Joint attacks", "%", attacks-lone)
	a.Count("Lone attacks", "%", lone).When(lone > 0, engine.Broken)
	a.Count("Attacks called off", "%", calledOff).When(calledOff > 0 && plans.Failing, engine.Degraded)
	a.Count("Messengers sent", "%", len(a.Past.Sent(Messenger{}))+len(a.Past.Sent(LastMessenger{})))

	fault := a.Past.Actions().Last(engine.IsFault)
	switch {
	case lone > 0 && len(a.Violations) > 0:
		explainLoneAttack(a, loner)
	case plans.Failing && plans.Failed > 0:
		a.Conclude(engine.Degraded, "No attack", "The generals stay safe only by not attacking")
		a.Explain("% called off, because the handshake was incomplete at dawn.", say.Count(calledOff, "attack was", "attacks were"))
		a.BecauseOf(fault)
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

func explainLoneAttack(a *engine.Answer, loner engine.NodeID) {
	attack := a.Violations[0]
	sent := a.Past.Sent(LastMessenger{}).Before(attack).Last(func(m engine.Moment) bool { return m.Node == loner })
	other := engine.ID('n', 3-loner.Index())
	a.Conclude(engine.Broken, "Attacked alone", "% attacked alone, because its last message never arrived in time", loner)
	a.Explain("Some message is always the last, and its sender can't know whether it arrived.")
	a.BecauseOf(a.Past.Actions().Before(attack).Last(engine.IsFault))
	a.Because(sent, "", "% sends the last message. It expects no reply, so it commits to the attack", loner)
	a.Because(attack, engine.At(other), "The message has not reached % by dawn, so % stays in camp", other, other)
	a.Because(attack, engine.At(loner), "% attacks alone", loner)
}
