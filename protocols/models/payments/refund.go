package payments

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// Refund is the command that refunds an order's charges in full.
type Refund struct {
	Order          string `required:"true" min:"1" max:"40" help:"the order"`
	IdempotencyKey string `max:"255" help:"requests with the same key get the first one's result, even an error"`
}

// The results of a Refund, besides Rejected and Unknown.
type (
	// Refunded is the number of charges that were refunded. Replayed means that it is the saved result of an earlier request.
	Refunded struct {
		Count    int
		Replayed bool
	}
	// NothingToRefund means that the order's charges were refunded already (400), or that it has none (404). The client treats neither as a
	// failure, because the customer is owed nothing.
	NothingToRefund struct{ Status int }
	// ChargePending means that nothing was refunded, because one of the order's charges is still at the card network.
	ChargePending struct{}
)

// Text is how the result is displayed.
func (r Refunded) Text() string {
	text := say.Count(r.Count, "charge", "charges") + " refunded"
	if r.Replayed {
		return text + " (replayed)"
	}
	return text
}

// Text is how the result is displayed.
func (r NothingToRefund) Text() string {
	if r.Status == statusNotFound {
		return "404 no such charge"
	}
	return "400 charge_already_refunded"
}

// Text is how the result is displayed.
func (ChargePending) Text() string { return "400 charge still pending" }

// Refuses marks the result as a failure.
func (ChargePending) Refuses() {}

// The API's request for a refund, and its response.
type (
	CreateRefund struct {
		Call   int `id:"true"`
		Refund Refund
	}
	RefundResponse struct {
		Call     int `id:"true"`
		Order    string
		Error    string // a code such as charge_already_refunded; "" for success
		Count    int
		Replayed bool
	}
)

// The values of RefundResponse.Error.
const (
	alreadyRefunded = "charge_already_refunded"
	noSuchCharge    = "resource_missing"
	stillPending    = "charge_pending"
	keyMismatch     = "idempotency_error"
)

// Label returns the order.
func (m CreateRefund) Label() string { return engine.Plain(m.Refund.Order) }

// Label returns the order.
func (m RefundResponse) Label() string { return engine.Plain(m.Order) }

// Subject returns the order.
func (m CreateRefund) Subject() string { return m.Refund.Order }

// Subject returns the order.
func (m RefundResponse) Subject() string { return m.Order }

// Intent reports success or failure.
func (m RefundResponse) Intent() engine.Intent {
	if m.Error == "" {
		return engine.Yes
	}
	return engine.No
}

func (m RefundResponse) result() any {
	switch m.Error {
	case alreadyRefunded:
		return NothingToRefund{statusMismatch}
	case noSuchCharge:
		return NothingToRefund{statusNotFound}
	case stillPending:
		return ChargePending{}
	case keyMismatch:
		return Rejected{statusMismatch}
	}
	return Refunded{m.Count, m.Replayed}
}

func (p *provider) refund(m CreateRefund, now engine.Time, out *engine.Out) RefundResponse {
	order, key := m.Refund.Order, m.Refund.IdempotencyKey
	first, number := p.refundKeys[key], p.keys[key]
	switch saved := now < first.Expires; {
	case saved && first.Refund == m.Refund:
		out.Note("% has seen the key %, so it replays the result of that refund request.", p.ID, key)
		p.replays++
		return RefundResponse{m.Call, order, first.Error, len(first.Payments), true}
	case saved, number != 0 && now < p.payments[number-1].Expires:
		out.Note("% returns 400: the key % was first used with other parameters.", p.ID, key)
		return RefundResponse{Call: m.Call, Order: order, Error: keyMismatch}
	}
	r := refundRecord{Refund: m.Refund, Expires: now + engine.Time(p.Params.KeyTTL)}
	switch r.Payments, r.Error = p.refundable(order); r.Error {
	case stillPending:
		out.Aside("% can't refund order % yet: its charge is still at the card network.", p.ID, order)
	case alreadyRefunded:
		out.Aside("% has already refunded order %.", p.ID, order)
	case noSuchCharge:
		out.Aside("% has no charge to refund for order %.", p.ID, order)
	default:
		out.Note("% refunds % for order %.", p.ID, say.Count(len(r.Payments), "charge", "charges"), order)
	}
	if r.Error == "" || key != "" {
		out.Append(diskRefunds, &r)
		p.applyRefund(&r)
	}
	return RefundResponse{m.Call, order, r.Error, len(r.Payments), false}
}

// refundable returns an order's charges that have not been refunded, or else an error code.
func (l *ledger) refundable(order string) (numbers []int, code string) {
	code = noSuchCharge
	for i := range l.payments {
		switch p := &l.payments[i]; {
		case p.Charge.Order != order || p.Status == statusDeclined:
		case p.Status == 0:
			return nil, stillPending
		case l.refunded[i+1]:
			code = alreadyRefunded
		default:
			numbers = append(numbers, i+1)
		}
	}
	if numbers != nil {
		return numbers, ""
	}
	return nil, code
}
