package saga

import "strings"

// outOfAttempts follows a node's ID in the stored reason for a step that got only errors or no response. It is part of a run's hash.
const outOfAttempts = " did not respond"

// reason words a stored reason for a cancellation.
func reason(stored string) string {
	if node, ok := strings.CutSuffix(stored, outOfAttempts); ok {
		return "every request to " + node + " failed or timed out"
	}
	return stored
}

// Text describes the result for display.
func (c Cancelled) Text() string  { return "canceled: " + reason(c.Why) }
func (TakenBack) Text() string    { return "canceled on request" }
func (d Denied) Text() string     { return d.Why }
func (truckChanged) Text() string { return "done" }

// Text describes the message for display.
func (m OrderOver) Text() string {
	if m.Cancelled {
		return "OrderOver canceled: " + reason(m.Why)
	}
	return "OrderOver " + m.Label()
}
