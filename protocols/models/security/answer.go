package security

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/callers"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/serving"
)

// The topics that nodes remember.
const (
	tokenCaptured   = "captured"    // the text is its user
	attacked        = "attacked"    // the text is "replayed", with the packet's number, or "forged"
	stopped         = "stopped"     // a request has no effect; the text says why
	paymentMade     = "paid"        // the text is its transferName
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
	tokens, overwrites := 0, a.Past.Remembered(fileOverwritten)
	for _, attacker := range engine.Each[*network](&a.Global) {
		tokens += len(attacker.tokens)
	}
	// The history also has the transfers that wait for their turn, but only up to the last event, so it can't give a total.
	started := len(a.Past.Handled(Transfer{}))
	a.Count("Payments made", "%", len(payments)).Noting("for %", say.Count(started, "request", "requests"))
	a.CountDuplicated("Paid twice")
	a.Count("Forged payments", "%", len(forged)).When(len(forged) > 0, engine.Broken)
	a.Count("Requests stopped", "%", len(a.Past.Remembered(stopped)))
	a.Count("Stolen tokens", "%", tokens)
	if len(overwrites) > 0 {
		a.Count("Files overwritten", "%", len(overwrites)).Noting("%", overwrites[0].Text).When(true, engine.Broken)
	}

	obstacle := obstacleOf(a)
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
	case len(a.Lost) > 0:
		callers.ConcludeLostDisk(a, "payments", "transfer", "The payments service keeps the only record of its payments.")
	case obstacle != 0:
		a.Conclude(engine.Degraded, "Unavailable", "No attack has succeeded, but transfers can't get through")
		if callers.BecauseSent(a, transfers.Stuck); len(a.Why) == 0 {
			callers.BecauseLastSuccess(a, transfers.LastSuccess)
		}
		a.Because(a.Past.Present(), engine.At(obstacle), "The user's next transfer has to wait until packets get through to %", obstacle)
	case transfers.Failing && !transfers.Stuck.Failed():
		a.Conclude(engine.Degraded, "Waiting", "No attack has succeeded, but a transfer gets no response")
		transfers.ExplainWait(a)
	case transfers.Failing:
	case callers.AllStopped(a):
		callers.ConcludeIdle(a, transfers.LastSuccess)
	default:
		explainSafety(a, transfers.LastSuccess)
	}
	if a.Detail == "" {
		a.Explain("Users have started %, and % been made.", say.Count(started, "transfer", "transfers"),
			say.Count(len(payments), "payment has", "payments have"))
	}
	callers.ExplainStopped(a)
}

// obstacleOf returns a node that a user's next transfer needs, and that packets don't get through to. It returns 0 if there is none.
func obstacleOf(a *engine.Answer) engine.NodeID {
	network := engine.ID('x', 1) // it carries every packet
	needed := []engine.NodeID{network, engine.ID('p', 1)}
	unreachable := func(id engine.NodeID) bool { return callers.Apart(a, network, id) }
	if gateways := a.OfRole("gateway"); len(gateways) > 0 && unreachable(gateways[len(gateways)-1]) {
		needed = append(needed, gateways[0])
	}
	for id, u := range engine.Each[*user](a.Running) {
		if a.Member(id).Paused {
			continue
		}
		needed = append(needed, id)
		compiles := u.open != nil && audience(u.open.Terms.What) == forFiles // a user's requests run in order
		if compiles {
			needed = append(needed, engine.ID('f', 1))
		}
		if u.Params.Token != noToken && (compiles || u.token.Claims.Audience != forPayments) {
			needed = append(needed, engine.ID('i', 1))
		}
	}
	if i := slices.IndexFunc(needed, unreachable); i >= 0 {
		return needed[i]
	}
	return 0
}

// explainSafety covers a system that serves, and in which no attack has succeeded. It tells what became of the latest one.
func explainSafety(a *engine.Answer, lastSuccess engine.Moment) {
	attack, compile := a.Past.Remembered(attacked).Last(nil), a.Past.Handled(Compile{}).Last(nil)
	stops, leak := a.Past.Remembered(stopped), a.Past.Handled(Leak{}).Last(nil)
	stop, denial := stops.From(attack).First(nil), stops.From(compile).First(nil)
	token, payment := a.Past.Remembered(tokenCaptured).Last(nil), a.Past.Remembered(paymentMade).Last(nil)
	attacker, _ := engine.Find[*network](a.Running, engine.ID('x', 1))
	switch delay := callers.LastDelay(a, a.Params.(Params).Retry, nil); {
	case attack.Event > max(leak.Event, compile.Event) && stop.Happened():
		a.Conclude(engine.Good, "Attack stopped", "The % request moves no money", attack.Text)
		a.Explain("% stops it: %.", stop.Node, stop.Text)
		becauseAttacked(a, attack)
		a.Because(stop, "", "% stops it: %", stop.Node, stop.Text)
		a.Because(a.Past.Present(), engine.At(engine.ID('p', 1)), "Every payment so far was requested by its user")
	case leak.Event > max(attack.Event, compile.Event) && len(attacker.tokens) > 0:
		a.Conclude(engine.Good, "Token exposed", "The attacker holds %'s token, but has forged no payment yet", token.Text)
		a.Because(token, "", "% gets %'s access token", token.Node, token.Text)
		a.Because(a.Past.Present(), engine.At(token.Node), "% can try the token in a forged request", token.Node)
	case compile.Event > attack.Event && denial.Happened():
		a.Conclude(engine.Good, "Denied", "The request is denied, and no protected file is written")
		a.Explain("% stops it: %.", denial.Node, denial.Text)
		becauseCompiled(a, denial)
		a.Because(denial, "", "% stops it: %", denial.Node, denial.Text)
	case delay.Took > 0:
		delay.Conclude(a)
	case payment.Happened():
		a.Conclude(engine.Good, "Safe so far", "Every payment was requested by its user, and made once")
		a.Because(payment, "", "% makes a requested payment", payment.Node)
		a.Because(lastSuccess, "", "% gets a confirmation", lastSuccess.Node)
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
func paymentAt(m engine.Moment) string {
	_, transfer, _ := strings.Cut(m.Text, " ")
	amount, to, _ := strings.Cut(transfer, " ")
	return "$" + amount + " to " + to
}

func explainForgery(a *engine.Answer, forged engine.Moments) {
	paid := forged[0]
	attack := a.Past.Remembered(attacked).Before(paid).Last(func(m engine.Moment) bool { return m.N == 0 })
	token := a.Past.Remembered(tokenCaptured).Before(attack).Last(nil)
	a.Conclude(engine.Broken, "Forged", "A forged request pays %", paymentAt(paid))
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
	a.Because(paid, "", "% pays %, which no user requested", paid.Node, paymentAt(paid))
}

func explainRepeat(a *engine.Answer, payments engine.Moments) {
	op := a.History.Op(a.Duplicated[0].Op)
	name, _ := transferOf(&op)
	same := func(m engine.Moment) bool { return m.Text == name }
	first := payments.First(same)
	again := payments.First(func(m engine.Moment) bool { return same(m) && m.Event > first.Event })
	if !again.Happened() {
		return
	}
	replay := a.Past.Remembered(attacked).From(a.Past.Called(op.ID)).Before(again).First(func(m engine.Moment) bool { return m.N > 0 })
	timeout := a.Past.Handled(retry{}).Before(again).From(a.Past.Called(op.ID)).Last(func(m engine.Moment) bool {
		returned := a.Past.Returned(op.ID)
		return m.Node == op.Client && (!returned.Happened() || m.Event < returned.Event)
	})
	a.Because(first, "", "% pays %, as % asked", first.Node, paymentAt(first), op.Client)
	if replay.Event > timeout.Event {
		a.Conclude(engine.Broken, "Replayed", "A replayed request pays % again", paymentAt(first))
		a.Explain("The copy carries the user's real credentials, so authentication can't stop it.")
		becauseAttacked(a, replay)
	} else {
		a.Conclude(engine.Broken, "Paid twice", "% paid more than once", say.Count(len(a.Duplicated), "transfer was", "transfers were"))
		a.Because(timeout, "", "% gets no response, and sends the request again", timeout.Node)
	}
	a.Because(again, "", "% takes the copy for a new transfer, and pays again", again.Node)
}
