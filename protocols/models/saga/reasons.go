package saga

// Text describes the result for display.
func (c Cancelled) Text() string  { return "canceled: " + c.Why }
func (TakenBack) Text() string    { return "canceled on request" }
func (d Denied) Text() string     { return d.Why }
func (truckChanged) Text() string { return "done" }

// Text describes the message for display.
func (m OrderOver) Text() string {
	if m.Cancelled {
		return "OrderOver canceled: " + m.Why
	}
	return "OrderOver " + m.Label()
}
