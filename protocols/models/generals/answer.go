package generals

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/prose"
)

// The topics that a general remembers at dawn. The number is the time of that dawn.
const (
	attackTopic  = "attack"
	retreatTopic = "retreat"
)

// calledOffOf returns the first retreat at each dawn without an attack.
func calledOffOf(a *engine.Answer) (calledOff engine.Moments) {
	settled := map[int64]bool{}
	for _, m := range a.Past.Remembered(attackTopic) {
		settled[m.N] = true
	}
	for _, m := range a.Past.Remembered(retreatTopic) {
		if !settled[m.N] {
			settled[m.N] = true
			calledOff = append(calledOff, m)
		}
	}
	return calledOff
}

// attacksOf counts the joint attacks, and returns the attacks that the other general neither joined nor is about to join. An attack
// is neither while the other has committed to it, but is paused or driven by hand. That general is late.
func attacksOf(a *engine.Answer) (joint int, alone engine.Moments, late engine.NodeID) {
	attacks, attackers := a.Past.Remembered(attackTopic), map[int64]int{}
	for _, m := range attacks {
		attackers[m.N]++
	}
	dawns := len(attackers)
	for id, g := range engine.Each[*general](a.Running) {
		if !g.waiting || g.committed != g.plan || attackers[int64(g.dawn)] == 0 {
			continue
		}
		attackers[int64(g.dawn)]++
		if !a.Links.Passes(id, id) {
			late = id
			dawns--
		}
	}
	for _, m := range attacks {
		if attackers[m.N] == 1 {
			alone = append(alone, m)
		}
	}
	return dawns - len(alone), alone, late
}

// answer says whether the generals have attacked together, alone or not at all.
func answer(a *engine.Answer) {
	joint, alone, late := attacksOf(a)
	calledOff := calledOffOf(a)
	lone, attack, retreat := len(alone), a.Past.Remembered(attackTopic).Last(nil), calledOff.Last(nil)
	recent := retreat.Happened() && a.Since(retreat) < 4*a.Params.(Params).Dawn
	failing := retreat.Event > attack.Event || recent && (a.Impaired || !a.Connected(engine.ID('n', 1), engine.ID('n', 2)))
	a.Count("Joint attacks", "%", joint)
	a.Count("Lone attacks", "%", lone).When(lone > 0, engine.Broken)
	a.Count("Attacks called off", "%", len(calledOff)).When(failing, engine.Degraded)
	a.Count("Messengers sent", "%", len(a.Past.Sent(Messenger{}))+len(a.Past.Sent(LastMessenger{})))

	now, field := a.Past.Present(), engine.AtName("battlefield")
	howMany := say.Count(len(calledOff), "attack was", "attacks were") + " called off, because the handshake was incomplete at dawn."
	switch stopped := a.Select(func(m engine.Member) bool { return !a.Links.Passes(m.ID, m.ID) }); {
	case lone > 0:
		explainLoneAttack(a, alone[0])
		explainRepair(a, alone)
	case len(stopped) > 0:
		a.Conclude(engine.Degraded, "No attack", "No joint attack is possible while % not running", prose.NodesThat(stopped, "is", "are"))
		if late != 0 {
			a.Explain("% has committed to an attack that the other general has begun, and joins it only when it resumes.", late)
		}
		a.Because(now, field, "The handshake needs both generals")
	case failing:
		a.Conclude(engine.Degraded, "Called off", "The generals stay safe only by calling off attacks")
		a.Explain("%", howMany)
		explainRetreat(a, retreat)
	case retreat.Happened():
		a.Conclude(engine.Good, "Attacking again", "The generals attack together again, but neither can be sure")
		a.Explain("%", howMany)
		explainRetreat(a, retreat)
		a.Because(a.Past.Remembered(attackTopic).From(retreat).First(nil), field, "The next handshake is complete, and both attack at dawn")
	case joint > 0:
		a.Conclude(engine.Good, "Lucky so far", "Every attack was joint, but neither general could be sure")
		a.Explain("The sender of the last message never learns whether it arrived.")
		last := a.Past.Sent(LastMessenger{}).Last(nil)
		a.Because(last, "", "% sends the last message, and commits to the attack", last.Node)
		a.Because(now, field, "No general has attacked alone")
	default:
		a.Conclude(engine.Good, "Before dawn", "No general has attacked yet")
		a.Because(now, field, "No plan has reached its dawn")
	}
}

// explainRetreat adds the steps of a plan that was called off.
func explainRetreat(a *engine.Answer, retreat engine.Moment) {
	proposal := a.Past.Sent(Messenger{}).First(func(m engine.Moment) bool { return int64(m.Value.(Messenger).Dawn) == retreat.N })
	a.Because(proposal, "", "% proposes an attack", proposal.Node)
	a.Because(retreat, "", "% is still missing a message at dawn, so it stays in camp", retreat.Node)
}

func explainLoneAttack(a *engine.Answer, attack engine.Moment) {
	loner := attack.Node
	other, actions := engine.ID('n', 3-loner.Index()), a.Past.Actions().Before(attack)
	ofPlan := func(m engine.Moment) bool { return int64(m.Value.(LastMessenger).Dawn) == attack.N }
	sent, received := a.Past.Sent(LastMessenger{}).First(ofPlan), a.Past.Handled(LastMessenger{}).First(ofPlan)
	a.Because(sent, "", "% sends the last message. It expects no reply, so it commits to the attack", sent.Node)
	crashed := actions.From(sent).First(func(m engine.Moment) bool { return engine.Is("crash", "lose")(m) && m.Node == other }).Happened()
	outage, inTime := cause.Outage(actions, other), received.Happened() && int64(received.At) < attack.N
	switch {
	case crashed || engine.Is("crash", "lose")(outage):
		a.Conclude(engine.Broken, "Left alone", "% attacked alone, because % crashed before dawn", loner, other)
		a.Explain("A general who has committed can't tell whether the other is still there.")
		a.Because(attack, engine.At(other), "% knows of no plan at dawn", other)
	case outage.Happened():
		a.Conclude(engine.Broken, "Missed the dawn", "% attacked alone, because % was paused until after dawn", loner, other)
		a.Explain("Some message is always the last, and its sender can't know whether it was read.")
		a.Because(attack, engine.At(other), "% is paused, and has not read the message by dawn", other)
	case inTime && !actions.First(engine.Is("restart")).Happened():
		a.Conclude(engine.Broken, "Missed the dawn", "% attacked alone, because % did not act at dawn", loner, other)
		a.Because(received, "", "% receives the message in time", other)
	case inTime:
		a.Conclude(engine.Broken, "Plan ignored", "% attacked alone, because % ignored its last message", loner, other)
		a.Explain("A general who restarts numbers its plans from 1 again, so the other takes them for old ones.")
		a.Because(received, "", "% receives the message, but doesn't commit", other)
	default:
		a.Conclude(engine.Broken, "Attacked alone", "% attacked alone, because its last message never arrived in time", loner)
		a.Explain("Some message is always the last, and its sender can't know whether it arrived.")
		a.Because(attack, engine.At(other), "% has not received the message by dawn, so it stays in camp", other)
	}
	a.Because(attack, engine.At(loner), "% attacks alone", loner)
}

// explainRepair says that the generals attack together again, if they do after a repair.
func explainRepair(a *engine.Answer, alone engine.Moments) {
	repair := a.Past.Actions().From(alone[0]).First(cause.IsRepair)
	joint := a.Past.Remembered(attackTopic).From(repair).From(engine.Moment{Event: alone.Last(nil).Event + 1}).First(nil)
	if repair.Happened() && joint.Happened() {
		a.Explain("They have attacked together since, but that can't undo a lone attack.")
	}
}
