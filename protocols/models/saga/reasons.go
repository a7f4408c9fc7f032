package saga

import "strings"

// Text describes the result for display.
func (c Cancelled) Text() string  { return "canceled: " + reason(c.Why) }
func (TakenBack) Text() string    { return "canceled on request" }
func (d Denied) Text() string     { return reason(d.Why) }
func (truckChanged) Text() string { return "done" }

// Text describes the message for display.
func (m OrderOver) Text() string {
	if m.Cancelled {
		return "OrderOver canceled: " + reason(m.Why)
	}
	return "OrderOver " + m.Label()
}

// reason rewords the Why of a result, a message or an order for display. The stored strings are part of run hashes and cannot change.
func reason(why string) string {
	if service, ok := strings.CutSuffix(why, " refused it"); ok {
		return service + " rejected it"
	}
	if service, ok := strings.CutPrefix(why, "no word came from "); ok {
		return service + " did not respond"
	}
	if customer, ok := strings.CutSuffix(why, " took it back"); ok {
		return customer + " asked to cancel it"
	}
	switch why {
	case "the money was refunded":
		return "a later step was rejected and the payment was refunded"
	case "the card does not take that much":
		return "the card was declined"
	case "there was none":
		return "there is no order to cancel"
	case "the order stands":
		return "the order cannot be canceled"
	}
	return why
}
