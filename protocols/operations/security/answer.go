package security

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/serving"
)

// The topics that nodes remember.
const (
	tokenCaptured   = "captured"    // the text is its user
	attacked        = "attacked"    // the text is "replayed", with the packet's number, or "forged"
	stopped         = "stopped"     // a request has no effect; the text says why
	paymentMade     = "paid"        // the text is its transferName, and N its index
	fileOverwritten = "overwritten" // for a user who may not write it
)

// answer says whether an attack got a payment made or a file written, or what stopped it.
func answer(a *engine.Answer) {
	transfers, payments := cause.Service(&a.Snapshot, 2*a.Params.(Params).Retry, serving.Of[Transfer]), a.Past.Remembered(paymentMade)
	requested := map[string]bool{}
	for op := range a.Recent(a.History.Count()) {
		if name, is := transferOf(&op); is {
			requested[name] = true
		}
	}
	var forged engine.Moments
	for _, m := range payments {
		if !requested[m.Text] {
			forged = append(forged, m)
		}
	}
	tokens, overwrites := a.Past.Remembered(tokenCaptured), a.Past.Remembered(fileOverwritten)
	a.Count("Payments made", "%", len(payments)).Noting("for %", say.Count(transfers.Sent, "request", "requests"))
	a.CountDuplicated("Paid twice")
	a.Count("Forged payments", "%", len(forged)).When(len(forged) > 0, engine.Broken)
	a.Count("Requests stopped", "%", len(a.Past.Remembered(stopped)))
	a.Count("Stolen tokens", "%", len(tokens))
	if len(overwrites) > 0 {
		a.Count("Files overwritten", "%", len(overwrites)).Noting("%", overwrites[0].Text).When(true, engine.Broken)
	}

	attack, compile := a.Past.Remembered(attacked).Last(nil), a.Past.Handled(Compile{}).Last(nil)
	stop, leak := a.Past.Remembered(stopped).From(attack).First(nil), a.Past.Handled(Leak{}).Last(nil)
	obstacle := cause.Standing(a.Past.Actions()).Last(func(m engine.Moment) bool {
		role := a.Member(m.Node).Role
		// A user's requests run in order, so one that waits for the issuer or the file service holds up the transfers behind it.
		holdsUp := (role == "issuer" || role == "files") && a.History.Totals(0).Open > 0
		onPath := role == "network" || role == "payments" || role == "gateway" && len(a.OfRole(role)) == 1
		return (onPath || holdsUp) && engine.Is("crash", "lose", "pause", "isolate")(m)
	})
	switch {
	case len(forged) > 0:
		explainForgery(a, forged)
	case len(a.Duplicated) > 0:
		explainRepeat(a, payments)
	case len(overwrites) > 0:
		a.Conclude(engine.Broken, "Confused deputy", "A user makes the gateway overwrite %", overwrites[0].Text)
		a.Explain("The user has no permission to write it, but the gateway has.")
		becauseCompiled(a, overwrites[0])
		a.Because(overwrites[0], "", "% checks the gateway's permissions, and overwrites %", overwrites[0].Node, overwrites[0].Text)
	case len(a.Lost) > 0 || transfers.Failing && transfers.Stuck.Failed():
	case transfers.Failing:
		a.Conclude(engine.Degraded, "Waiting", "No attack has succeeded, but a transfer gets no response")
		transfers.ExplainWait(a)
	case obstacle.Happened():
		a.Conclude(engine.Degraded, "Unavailable", "No attack has succeeded, but transfers can't get through")
		a.BecauseOf(obstacle)
		a.Because(payments.Last(nil), "", "% makes the last payment so far", payments.Last(nil).Node)
		a.Because(a.Past.Present(), engine.At(obstacle.Node), "A request needs %, and the user's later transfers wait behind it", obstacle.Node)
	case attack.Event > max(leak.Event, compile.Event) && stop.Happened():
		a.Conclude(engine.Good, "Attack stopped", "The % request moves no money", attack.Text)
		a.Explain("% stops it: %.", stop.Node, stop.Text)
		becauseAttacked(a, attack)
		a.Because(stop, "", "% stops it: %", stop.Node, stop.Text)
		a.Because(a.Past.Present(), engine.At(engine.ID('p', 1)), "Every payment so far was requested by its user")
	case leak.Event > max(attack.Event, compile.Event) && len(tokens) > 0:
		last := tokens.Last(nil)
		a.Conclude(engine.Good, "Token exposed", "The attacker holds %'s token, but has forged no payment yet", last.Text)
		a.BecauseOf(leak)
		a.Because(last, "", "% gets %'s access token", last.Node, last.Text)
		a.Because(a.Past.Present(), engine.At(last.Node), "% can try the token in a forged request", last.Node)
	case compile.Event > attack.Event && a.Past.Remembered(stopped).From(compile).First(nil).Happened():
		stop = a.Past.Remembered(stopped).From(compile).First(nil)
		a.Conclude(engine.Good, "Denied", "The request is denied, and no protected file is written")
		a.Explain("% stops it: %.", stop.Node, stop.Text)
		becauseCompiled(a, stop)
		a.Because(stop, "", "% stops it: %", stop.Node, stop.Text)
	case len(payments) > 0:
		a.Conclude(engine.Good, "Safe so far", "Every payment was requested by its user, and made once")
		a.BecauseOf(leak)
		becauseAttacked(a, attack)
		a.Because(payments.Last(nil), "", "% makes a requested payment", payments.Last(nil).Node)
		a.Because(transfers.LastSuccess, "", "% gets its confirmation", transfers.LastSuccess.Node)
	}
	if a.Detail == "" {
		a.Explain("Users have requested %, and % been made.", say.Count(transfers.Sent, "payment", "payments"), say.Count(len(payments), "has", "have"))
	}
}

// becauseCompiled adds the request that led to a write or its denial.
func becauseCompiled(a *engine.Answer, result engine.Moment) {
	asked := a.Past.Handled(Compile{}).Before(result).Last(nil)
	if c, is := asked.Value.(Compile); is {
		a.Because(asked, "", "% asks the gateway to compile %, and to write the output to %", asked.Node, c.Source, c.Output)
	}
	passed := a.Past.Sent(Packet{}).Before(result).From(asked).Last(func(m engine.Moment) bool { return m.Node.Letter() == 'g' })
	a.Because(passed, "", "% calls the next service on the user's behalf", passed.Node)
}

func becauseAttacked(a *engine.Answer, attack engine.Moment) {
	if attack.N > 0 {
		a.Because(attack, "", "% sends a copy of a packet that it captured, without changing it", attack.Node)
	} else {
		a.Because(attack, "", "% sends a transfer to Mallory in a user's name", attack.Node)
	}
}

// paymentAt describes a payment: "$10 to shop1".
func paymentAt(a *engine.Answer, m engine.Moment) string {
	if all := paidOf(a.Running); int(m.N) < len(all) {
		return Transfer{all[m.N].To, all[m.N].Amount}.summary()
	}
	return "the transfer"
}

func explainForgery(a *engine.Answer, forged engine.Moments) {
	paid := forged[0]
	attack := a.Past.Remembered(attacked).Before(paid).Last(func(m engine.Moment) bool { return m.N == 0 })
	token := a.Past.Remembered(tokenCaptured).Before(attack).Last(nil)
	a.Conclude(engine.Broken, "Forged", "A forged request pays %", paymentAt(a, paid))
	if token.Happened() {
		a.Explain("The attacker had %'s token, and the services accepted it as proof of who was asking.", token.Text)
		a.Because(token, "", "% gets %'s access token", token.Node, token.Text)
	} else {
		a.Explain("Nothing proved who had sent the request.")
	}
	becauseAttacked(a, attack)
	if !token.Happened() {
		a.Because(paid, "", "The request reaches %, and no check has asked who sent it", paid.Node)
	}
	a.Because(paid, "", "% pays %, which no user requested", paid.Node, paymentAt(a, paid))
}

func explainRepeat(a *engine.Answer, payments engine.Moments) {
	op := a.History.Op(a.Duplicated[0].Op)
	name, _ := transferOf(&op)
	same := func(m engine.Moment) bool { return m.Text == name }
	first, again := payments.First(same), payments.Last(same)
	if first.Event == again.Event {
		return
	}
	replay := a.Past.Remembered(attacked).Before(again).Last(func(m engine.Moment) bool { return m.N > 0 })
	timeout := a.Past.Handled(retry{}).Before(again).From(a.Past.Called(op.ID)).Last(nil)
	a.Because(first, "", "% pays %, as % asked", first.Node, paymentAt(a, first), op.Client)
	if replay.Event > timeout.Event {
		a.Conclude(engine.Broken, "Replayed", "A replayed request pays % again", paymentAt(a, first))
		a.Explain("The copy carries the user's real credentials, so authentication can't stop it.")
		becauseAttacked(a, replay)
	} else {
		a.Conclude(engine.Broken, "Paid twice", "% paid twice", say.Count(len(a.Duplicated), "transfer was", "transfers were"))
		a.Because(timeout, "", "% gets no response, and sends the request again", timeout.Node)
	}
	a.Because(again, "", "% takes the copy for a new transfer, and pays again", again.Node)
}
