package saga

import "quorumlab/protocols/engine"

// The options of decisions.
const (
	optDo         = "do"
	optDecline    = "decline"
	optRepeat     = "repeat"
	optUndo       = "undo"
	optSkip       = "skip"
	optRecord     = "record"
	optRetry      = "retry"
	optCompensate = "compensate"
	optAbandon    = "abandon"
	optCancel     = "cancel"
	optContinue   = "continue"
)

// The subject of every decision is the order.
var (
	stepDecision = decision("step", "a service gets the first request for an order, such as o1, and is able to do its step",
		optDo, optDecline)
	duplicateDecision = decision("duplicate", "a service gets another request for an order whose step it has done",
		optDo, optRepeat, optDecline)
	lateDecision = decision("late", "a service gets a request for an order that it has compensated, and is able to do its step",
		optDo, optDecline)
	compensationDecision = decision("compensation", "Payment or Inventory is asked to compensate an order whose step it has done",
		optUndo, optSkip)
	earlyDecision = decision("early", "a service is asked to compensate an order that it has never seen",
		optUndo, optRecord, optSkip)
	timeoutDecision = decision("timeout", "the orchestrator times out while it waits for a step of an order",
		optRetry, optCompensate, optAbandon, optContinue)
	rejectionDecision = decision("rejection", "the orchestrator learns that a service has rejected an order",
		optCompensate, optCancel, optContinue)
)

func decisions() []engine.Decision {
	return []engine.Decision{stepDecision, duplicateDecision, lateDecision, compensationDecision, earlyDecision, timeoutDecision, rejectionDecision}
}

func decision(name, help string, options ...string) engine.Decision {
	d := engine.Decision{Name: name, Help: help}
	for _, o := range options {
		d.Options = append(d.Options, engine.Option{Name: o})
	}
	return d
}

// decide is Out.Decide for an order. It remembers an override, so that the answer does not credit the protocol with it.
func decide(out *engine.Out, d engine.Decision, o Order, own string, word func(*engine.Question)) string {
	if !out.Decides() {
		return own
	}
	chosen := out.Decide(d, o.name(), own, word)
	if chosen != own {
		remember(out, memoOverridden, o)
	}
	return chosen
}
