package saga

import (
	"slices"

	"quorumlab/protocols/engine"
)

// chartedChanges is how many changes of a card's balance its chart shows.
const chartedChanges = 4

// A change is a line of a card's statement.
type change struct {
	order  *progress
	amount int64 // negative for a charge
}

// drawCustomers gives each customer a card at the side. Of up to two, the first also has a chart and a statement.
func (v *overview) drawCustomers(s *engine.Scene) {
	ids := s.OfRole("customer")
	for i, id := range ids {
		c := s.Card(id, "Customer", engine.ClientIcon, 0)
		c.Side = true
		s.Link(engine.At(id), stepEnd(Ordering), engine.DataLink, "")
		s.Link(engine.At(id), stepEnd(Reserving), engine.ControlLink, "").State = engine.QuietLink

		balance, changes := -v.books[Paying].owes(id), v.statement(id)
		var due *progress
		if k := slices.IndexFunc(changes, func(c change) bool { return c.order.refundDue() }); k >= 0 {
			due = changes[k].order
		}
		c.Rows(1, 12, 8).Line("card balance").Value(engine.LargeChip, "%", dollars(balance))
		if i == 0 && len(ids) <= 2 {
			drawChart(c, balance, v.params.Price, changes, due)
			height := 2
			if len(ids) == 1 && v.params.Chairs >= 3 {
				height = chartedChanges
			}
			drawStatement(c, height, changes, due)
		}
		switch {
		case due != nil:
			c.Footer(engine.Caution, engine.ClockIcon, "Owed "+dollars(due.Price), "")
		case len(changes) > 0 && changes[len(changes)-1].order.undecided():
			c.Footer("", engine.ClockIcon, "Charged, no chair yet", "")
		default:
			c.Footer("", "", v.lastHeard(id), "")
		}
	}
}

// statement returns the latest changes of a customer's card, oldest first.
func (v *overview) statement(id engine.NodeID) (changes []change) {
	deeds := v.books[Paying].Deeds
	for i := len(deeds) - 1; i >= 0 && len(changes) < chartedChanges; i-- {
		if d := &deeds[i]; d.Order.Customer == id {
			p := v.progressOf(d.Order)
			changes = slices.Concat(slices.Repeat([]change{{p, -p.Price}}, d.Done), slices.Repeat([]change{{p, p.Price}}, d.Amended), changes)
		}
	}
	return tail(changes, chartedChanges)
}

// drawChart plots the balance after each change, and after a refund that is due.
func drawChart(c *engine.Card, balance, price int64, changes []change, due *progress) {
	level := balance
	for _, change := range changes {
		level -= change.amount
	}
	steps := []engine.Step{{Value: int(level), Text: dollars(level)}}
	for _, change := range changes {
		level += change.amount
		steps = append(steps, engine.Step{Value: int(level), Label: change.order.name()})
	}
	if due != nil {
		steps = append(steps, engine.Step{Value: int(level + due.Price), Text: dollars(level + due.Price), Label: "due", Expected: true})
	}
	high, low := steps[0].Value, steps[0].Value-2*int(price)
	for _, s := range steps {
		high, low = max(high, s.Value), min(low, s.Value)
	}
	low -= int(price) / 2
	for i := range steps {
		steps[i].Value -= low
	}
	c.Steps("", high-low, steps)
}

func drawStatement(c *engine.Card, height int, changes []change, due *progress) {
	w := c.Rows(height, 3, 20)
	w.Text = "no charges yet"
	if due != nil {
		height--
	}
	for _, change := range tail(changes, height) {
		text, amount := "charged", dollars(change.amount)
		switch p := change.order; {
		case change.amount > 0:
			text, amount = "refunded", "+"+amount
		case p.holds(Shipping):
			text = "shipped"
		case p.doomed():
			text = "not shipped"
		}
		line := w.Line(change.order.name())
		line.Value(engine.PlainChip, "%", text)
		line.Note = amount
	}
	if due != nil {
		line := w.Line(due.name())
		line.Value(engine.PlainChip, "refund due").Mark = engine.Doubtful
		line.Note, line.Mark = "+"+dollars(due.Price), engine.Doubtful
	}
}

// lastHeard says what a customer is waiting for, or else the result of its last request.
func (v *overview) lastHeard(id engine.NodeID) string {
	if c, ok := engine.Find[*customer](v.Running, id); ok && c.wish != nothing {
		return [...]string{
			buying: "Waiting for its order", cancelling: "Asks to cancel", looking: "Checking the stock", doubting: "Will check again",
		}[c.wish]
	}
	for op := range v.Recent(64) {
		if op.Client != id {
			continue
		}
		switch result := op.Out.(type) {
		case Bought:
			return "Order completed"
		case Cancelled, TakenBack:
			return "Order canceled"
		case Denied:
			return "Could not cancel"
		case Stock:
			return "Saw in stock: " + result.Chairs
		}
	}
	return "Idle"
}
