package payments

import (
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// The commands of a client.
type (
	// Charge charges a card for an order.
	Charge struct {
		Order          string `max:"40" help:"the order that is paid for; default: a new one"`
		Amount         int    `min:"1" max:"99999999" help:"in cents"`
		IdempotencyKey string `max:"255" help:"requests with the same key create at most one charge"`
		Card           string `oneof:"valid declined" help:"whether the card network approves the card"`
	}
	// List counts an order's successful charges that have not been refunded.
	List struct {
		Order string `required:"true" min:"1" max:"40" help:"the order"`
	}
)

// The values of Charge.Card.
const (
	validCard    = "valid"
	declinedCard = "declined"
)

// HTTP status codes.
const (
	statusOK       = 200
	statusMismatch = 400
	statusDeclined = 402
	statusNotFound = 404
	statusConflict = 409
)

// The results of commands.
type (
	// Charged has the charge's ID, such as ch_1. Replayed means that it is the saved result of an earlier request.
	Charged struct {
		ID       string
		Replayed bool
	}
	// Listed is the number of an order's successful charges that have not been refunded.
	Listed struct{ Count int }
	// Rejected means that the card was declined (402), or that the key was first used with other parameters (400).
	Rejected struct{ Status int }
	// Unknown means that the card may have been charged. Status is 409, or 0 if there was no response.
	Unknown struct{ Status int }
)

// Text is how the result is displayed.
func (r Charged) Text() string {
	if r.Replayed {
		return r.ID + " (replayed)"
	}
	return r.ID
}

// Text is how the result is displayed.
func (r Listed) Text() string { return say.Count(r.Count, "charge", "charges") }

// Text is how the result is displayed.
func (r Rejected) Text() string {
	if r.Status == statusDeclined {
		return "402 card declined"
	}
	return "400 idempotency_error"
}

// Text is how the result is displayed.
func (r Unknown) Text() string {
	if r.Status == statusConflict {
		return "409 key in use"
	}
	return "no response"
}

// Refuses marks the result as a failure.
func (Rejected) Refuses() {}

// Unsure says that the command may have taken effect.
func (Unknown) Unsure() {}

// The API's requests and their response. Call is the client's ID for one attempt.
type (
	CreateCharge struct {
		Call   int `id:"true"`
		Charge Charge
	}
	ListCharges struct {
		Call  int `id:"true"`
		Order string
	}
	Response struct {
		Call     int `id:"true"`
		Order    string
		Status   int
		Charge   int // the charge's number, for a CreateCharge
		Count    int // for a ListCharges
		Replayed bool
	}
)

// Label returns the order.
func (m CreateCharge) Label() string { return engine.Plain(m.Charge.Order) }

// Label returns the order.
func (m ListCharges) Label() string { return engine.Plain(m.Order) }

// Label returns the order and the status.
func (m Response) Label() string { return engine.Plain(m.Order) + " " + strconv.Itoa(m.Status) }

// Subject returns the order.
func (m CreateCharge) Subject() string { return m.Charge.Order }

// Subject returns the order.
func (m ListCharges) Subject() string { return m.Order }

// Subject returns the order.
func (m Response) Subject() string { return m.Order }

// Intent reports success or failure.
func (m Response) Intent() engine.Intent {
	if m.Status == statusOK {
		return engine.Yes
	}
	return engine.No
}

// Timers.
type (
	// cardNetwork delivers the card network's decision on a charge.
	cardNetwork struct {
		Charge int `arg:"true"`
	}
	// timeout ends a client's wait for a response, and backoff its wait before a retry.
	timeout struct {
		Call int `arg:"true" id:"true"`
	}
	backoff struct {
		Call int `arg:"true" id:"true"`
	}
)
