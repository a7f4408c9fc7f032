package saga

import "quorumlab/protocols/engine"

// A Step is one service's part of an order, in the order in which they are done. The service is the node of that number.
type Step uint8

// The steps.
const (
	Ordering   Step = iota + 1 // the order service notes the order; its amends are to cancel it
	Paying                     // Payment charges the customer's card
	Reserving                  // Inventory sets a chair aside
	Shipping                   // Shipping sends the parcel, which nobody can call back
	Confirming                 // Inventory learns that the chair is sold, where it tells others apart from those held
)

// at is the node that does a step.
func (s Step) at() engine.NodeID {
	if s == Confirming {
		s = Reserving
	}
	return engine.ID('n', int(s))
}

// stepOf is the step that a service does.
func stepOf(id engine.NodeID) Step { return Step(id.Index()) }

func (s Step) String() string {
	return [...]string{"none", "order", "payment", "reservation", "shipment", "confirmation"}[s]
}

// request is what a step is asked for by, or the amends for it.
func (s Step) request(amends bool) string {
	if amends {
		return [...]string{"", "Cancel", "Refund", "Release", "Recall", ""}[s]
	}
	return [...]string{"", "Place", "Charge", "Reserve", "Ship", "Confirm"}[s]
}

// An Answer is how a service answers.
type Answer uint8

// The answers. A refusal is the last word; a failure is not: nothing has happened, and it may go well next time.
const (
	Done Answer = iota + 1
	Refused
	Failed

	// claimed is Done from a service that has skipped its compensation. It looks and acts like Done, but keeps the narration from
	// saying that the step was undone.
	claimed
)

func (a Answer) String() string { return [...]string{"none", "Done", "Refused", "Failed", "Done"}[a] }

// What is an event of a choreographed saga: something that a service has done, or won't do.
type What uint8

// The events.
const (
	OrderPlaced What = iota + 1
	PaymentTaken
	StockReserved
	OrderShipped
	PaymentRefused
	StockRefused
	ShippingRefused
	StockReleased
	PaymentRefunded
)

func (w What) String() string {
	return [...]string{"none", "OrderPlaced", "PaymentTaken", "StockReserved", "OrderShipped", "PaymentRefused", "StockRefused", "ShippingRefused",
		"StockReleased", "PaymentRefunded"}[w]
}

// reader is the service that acts on an event.
func (w What) reader() engine.NodeID {
	return [...]Step{0, Paying, Reserving, Shipping, Ordering, Ordering, Paying, Reserving, Paying, Ordering}[w].at()
}

// asksAmends tells whether the reader of an event has to make amends for its own step.
func (w What) asksAmends() bool {
	return w == StockRefused || w == ShippingRefused || w == StockReleased
}

// eventOf is what a service publishes after a step, or after amends for it.
func eventOf(s Step, amends bool, says Answer) What {
	switch {
	case amends:
		return [...]What{0, 0, PaymentRefunded, StockReleased, 0}[s]
	case says == Refused:
		return [...]What{0, 0, PaymentRefused, StockRefused, ShippingRefused}[s]
	}
	return [...]What{0, OrderPlaced, PaymentTaken, StockReserved, OrderShipped}[s]
}
