package saga

import "quorumlab/protocols/engine"

// This file words a service's decisions for its player. An option reads the same whether or not it is safe, so players have to check
// their own records.

// A vocabulary has one service's words for its step and its compensation.
type vocabulary struct {
	task, undoTask     string // what is requested: "charge $40"
	label, undoLabel   string
	effect, undoEffect string // "Take $40"
	idle, undoIdle     string // "Take nothing"
	did, undid         string // "charged the card"
	leftover           string // the harm if the step stands in a canceled order
	excess             string // the harm of a compensation that has no step to undo
}

func vocabularyOf(step Step, o Order) vocabulary {
	switch price := dollars(o.Price); step {
	case Paying:
		return vocabulary{
			task: "charge " + price, label: "Charge the card", effect: "Take " + price, idle: "Take nothing", did: "charged the card",
			undoTask: "refund " + price, undoLabel: "Refund the card", undoEffect: "Pay back " + price, undoIdle: "Pay nothing", undid: "refunded the card",
			leftover: "the customer pays for nothing", excess: "gives away the shop's money",
		}
	case Reserving:
		return vocabulary{
			task: "reserve a chair", label: "Reserve a chair", effect: "Take a chair from stock", idle: "Take nothing", did: "reserved a chair",
			undoTask: "release the chair", undoLabel: "Release the chair", undoEffect: "Add a chair to the stock", undoIdle: "Add nothing", undid: "released a chair",
			leftover: "a chair stays reserved forever", excess: "puts a chair on sale that doesn't exist",
		}
	}
	return vocabulary{
		task: "ship a chair", label: "Ship the chair", effect: "Send a parcel", idle: "Send nothing", did: "shipped a chair",
		undoTask: "stop the parcel", undoIdle: "Stop nothing",
		leftover: "the customer gets a chair for free",
	}
}

// askStep asks about a request for the step, and returns the words and the offer to do it.
func (s *service) askStep(q *engine.Question, o Order, verb string) (vocabulary, *engine.Offer) {
	w := vocabularyOf(stepOf(s.ID), o)
	q.Ask("The Order service %: % for %. What do you do?", verb, w.task, o.name())
	return w, q.Offer(optDo, w.label, "% and reply Done", w.effect)
}

func (w *vocabulary) offerDecline(q *engine.Question) *engine.Offer {
	return q.Offer(optDecline, "Decline", "% and reply Refused", w.idle)
}

func (s *service) wordStep(q *engine.Question, o Order) {
	w, _ := s.askStep(q, o, "asks")
	w.offerDecline(q).Costs("A service may decline a step that it has not done. But then the order can't complete, and any earlier steps have to be undone.")
}

func (s *service) wordDuplicate(q *engine.Question, o Order) {
	if s.refusal(o) != "" {
		return // the step can't be done again, so little is left to choose
	}
	w, again := s.askStep(q, o, "asks again")
	again.Unsafe(w.did+" twice for "+o.name(), "A request can arrive twice, because the Order service can't tell a lost reply from a lost request. "+
		"So a step must be idempotent: if you have already done it for that order, only repeat your reply.")
	q.Offer(optRepeat, "Repeat your reply", "% and reply Done", w.idle)
	w.offerDecline(q).Unsafe(w.did+" for "+o.name()+" but replied Refused", "Refused means that the step never happened, so the Order service won't undo it. "+
		"If it cancels the order on your word, "+w.leftover+". If the step is done, say so again.")
}

func (s *service) wordLate(q *engine.Question, o Order) {
	w, late := s.askStep(q, o, "asks")
	late.Unsafe(w.did+" for "+o.name()+" after it was called off", "A delayed request can arrive after the compensation that undoes it. "+
		"If you carry it out, you can't count on another compensation, and without one "+w.leftover+". Decline an order that was called off.")
	w.offerDecline(q)
}

// askCompensation asks about a request for the compensation, and returns the words.
func (s *service) askCompensation(q *engine.Question, o Order) vocabulary {
	w := vocabularyOf(stepOf(s.ID), o)
	q.Ask("The Order service asks: % for %. What do you do?", w.undoTask, o.name())
	return w
}

func (w *vocabulary) offerUndo(q *engine.Question) *engine.Offer {
	return q.Offer(optUndo, w.undoLabel, "% and reply Done", w.undoEffect)
}

func (s *service) wordCompensation(q *engine.Question, d deed) {
	w, name := s.askCompensation(q, d.Order), d.Order.name()
	undo, skip := w.offerUndo(q), q.Offer(optSkip, "Only reply", "% and reply Done", w.undoIdle)
	if !d.Closed {
		skip.Unsafe("replied Done without undoing "+name, "Each step of a saga commits at once, so nothing rolls it back. Only your compensation can undo it. "+
			"Once the Order service hears Done, it stops asking and "+w.leftover+".")
	} else {
		undo.Unsafe(w.undid+" twice for "+name, "A compensation is resent until its reply gets through, so it must be idempotent: "+
			"if you have already done it for that order, only repeat your reply. Doing it again "+w.excess+".")
	}
}

func (s *service) wordEarly(q *engine.Question, o Order) {
	w, name := s.askCompensation(q, o), o.name()
	if stepOf(s.ID) != Shipping {
		w.offerUndo(q).Unsafe(w.undid+" for "+name+" with nothing to undo", "After a timeout, the Order service can't know whether your step happened, "+
			"so it asks you to undo it just in case. Only your records can tell. Undoing a step that never happened "+w.excess+".")
	}
	q.Offer(optRecord, "Record it and reply", "%, mark % as called off and reply Done", w.undoIdle, name)
	q.Offer(optSkip, "Only reply", "% and reply Done", w.undoIdle).Unsafe("kept no record that "+name+" was called off",
		"A compensation can overtake the request that it undoes. Without a record, that request looks new when it arrives, and "+w.leftover+".")
}
