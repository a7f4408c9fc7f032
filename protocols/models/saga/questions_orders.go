package saga

import "quorumlab/protocols/engine"

// This file words the orchestrator's decisions for its player.

// undoing says what the orchestrator does to compensate the steps up to top.
func undoing(top Step) string {
	return [...]string{
		Ordering:  "Cancel the order and send no Refund",
		Paying:    "Send Refund, then cancel the order",
		Reserving: "Send Release and Refund, then cancel the order",
		Shipping:  "Send Recall, Release and Refund, then cancel",
	}[top]
}

// goingOn says what the orchestrator does if it treats the current step as done.
func (j *job) goingOn() string {
	if j.At >= Shipping {
		return "Tell the customer that the order is complete"
	}
	return "Go on to " + (j.At + 1).service()
}

func (j *job) wordTimeout(q *engine.Question) {
	who, request, name := j.At.service(), j.At.request(false), j.Order.name()
	w := vocabularyOf(j.At, j.Order)
	q.Ask("You asked % to % for %, and it is silent. What do you do?", who, w.task, name)
	q.Offer(optRetry, "Ask again", "Resend % and wait", request).Costs("A retry is safe as long as the service recognizes a request that it has seen. " +
		"But the customer keeps waiting, and others can see the half-finished order.")
	q.Offer(optCompensate, "Undo this step and cancel", "%", undoing(j.At)).Costs("The compensation works whether or not the silent step happened. " +
		"But a retry might have completed the order.")
	q.Offer(optAbandon, "Assume it failed", "%", undoing(j.At-1)).Unsafe("took "+who+"'s silence for a failure",
		"A timeout doesn't mean that the step failed. The reply may be lost, or the request may still arrive, and then "+w.leftover+
			". Ask again, or compensate the silent step too.")
	q.Offer(optContinue, "Assume it worked", "%", j.goingOn()).Unsafe("took "+who+"'s silence for a success",
		"A timeout doesn't mean that the step happened. The request may be lost, or the service may have refused it. "+
			"The order can then complete with a step missing, so go on only after Done.")
}

func (j *job) wordRejection(q *engine.Question) {
	who, name := j.At.service(), j.Order.name()
	q.Ask("% refuses to % for %. What do you do?", who, vocabularyOf(j.At, j.Order).task, name)
	if j.At == Paying {
		q.Offer(optCompensate, "Cancel the order", "Tell the customer that it is canceled")
	} else {
		q.Offer(optCancel, "Cancel right away", "Tell the customer that it is canceled").Unsafe("canceled "+name+" without undoing its earlier steps",
			"Each step of a saga commits at once, so canceling the order rolls nothing back. "+
				"The customer stays charged unless you ask each earlier service to compensate its step.")
		q.Offer(optCompensate, "Undo the earlier steps", "%", undoing(j.At-1))
	}
	q.Offer(optContinue, "Carry on", "%", j.goingOn()).Unsafe("carried on with "+name+" after "+who+" refused it",
		"An order needs all three steps: the payment, the reservation and the shipment. A refusal is final, "+
			"so the only consistent way to end the order is to undo what was done and cancel it.")
}
