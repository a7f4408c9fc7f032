package saga

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

func roleplay() *engine.Roleplay {
	seat := func(step Step, role, job string) engine.Seat {
		return engine.Seat{Node: step.at(), Name: step.subject(), Role: role, Job: job}
	}
	return &engine.Roleplay{
		Guarantee: "Every order is either paid, reserved and shipped exactly once, or fully undone.",
		Seats: []engine.Seat{
			seat(Paying, "Payment", "You charge the customer's card for an order, and refund it if the order is called off."),
			seat(Ordering, "the Order service", "You take each order through Payment, Inventory and Shipping, in that order."),
			seat(Reserving, "Inventory", "You reserve a chair for an order, and release it if the order is called off."),
			seat(Shipping, "Shipping", "You ship the chair for an order, and can't get it back afterward."),
		},
		Labels:  []engine.ViolationLabel{{Invariant: "once", Text: "Executed twice"}, {Invariant: "ends", Text: "Inconsistent order"}},
		Rounds:  rounds(),
		Knows:   knows,
		Says:    wording,
		Outcome: outcome,
	}
}

func knows(n engine.Node, sheet *engine.Sheet) {
	switch n := n.(type) {
	case *service:
		n.describe(sheet)
	case *orders:
		n.describe(sheet)
	}
}

// pastTense names a step that has taken effect, or its compensation.
func (s Step) pastTense(compensation bool) string {
	if compensation {
		return [...]string{Paying: "refunded", Reserving: "released", Shipping: "stopped"}[s]
	}
	return [...]string{Paying: "charged", Reserving: "reserved", Shipping: "shipped"}[s]
}

// describe lists a service's records of its latest orders.
func (s *service) describe(sheet *engine.Sheet) {
	step := stepOf(s.ID)
	sheet.Status = "no orders"
	if len(s.Deeds) == 0 {
		sheet.Line("orders").Chip(engine.Missing, "none yet")
	}
	for _, d := range tail(s.Deeds, 3) {
		name, amount := d.Order.name(), ""
		if step == Paying {
			amount = " " + dollars(d.Order.Price)
		}
		line := sheet.Line("order " + name)
		add := func(times int, mark engine.Mark, text, amount string) {
			for range times {
				line.Chip(mark, "%", text+amount)
			}
			if times > 1 {
				sheet.Status = engine.Sprint("% % ×%", name, text, times)
			} else if times == 1 {
				sheet.Status = name + " " + text
			}
		}
		add(d.Done, engine.Committed, step.pastTense(false), amount)
		add(d.Amended, engine.Caution, step.pastTense(true), amount)
		if d.Says == Refused {
			add(1, engine.Outlined, "refused", "")
		} else if d.Closed && d.Amended == 0 {
			add(1, engine.Caution, "called off", "")
		}
	}
	switch step {
	case Paying: // a round has one customer, so the till holds what that card owes
		sheet.Footer, sheet.FooterNote, sheet.Brief = "Left on the customer's card", dollars(s.Params.Credit-s.Till), "took "+dollars(s.Till)
	case Reserving:
		sheet.Footer, sheet.FooterNote, sheet.Brief = "Chairs in stock", signed(s.Left), signed(s.Left)+" in stock"
	default:
		sheet.Footer, sheet.FooterNote, sheet.Brief = "Room on the truck", say.Count(s.Left, "parcel", "parcels"), signed(s.First-s.Left)+" shipped"
	}
}

// describe shows what the saga log says about the latest order.
func (s *orders) describe(sheet *engine.Sheet) {
	if len(s.Jobs) == 0 {
		sheet.Line("orders").Chip(engine.Missing, "none yet")
		sheet.Status = "no orders"
		return
	}
	j := &s.Jobs[len(s.Jobs)-1]
	for step := Paying; step <= Shipping; step++ {
		line := sheet.Line(step.service())
		for _, t := range j.Times {
			switch {
			case t.Step != step:
			case t.Says == Done && t.Amends:
				line.Chip(engine.Caution, "% done", step.request(true))
			case t.Says == Done:
				line.Chip(engine.Committed, "% done", step.request(false))
			case t.Says == Refused:
				line.Chip(engine.Outlined, "% refused", step.request(t.Amends))
			default:
				line.Chip(engine.Doubtful, "%: no reply", step.request(t.Amends))
			}
		}
		if len(line.Chips) == 0 {
			line.Chip(engine.Missing, "not asked")
		}
	}
	sheet.Footer, sheet.FooterNote = "Order "+j.Order.name(), j.Phase.String()
	sheet.Status, sheet.Brief = j.Order.name()+" "+[...]string{doing: "open", amending: "open", done: "completed", cancelled: "canceled"}[j.Phase],
		say.Count(len(s.Jobs), "order", "orders")
}

// wording is Roleplay.Says.
func wording(self, _ engine.NodeID, event any) engine.Wording {
	switch e := event.(type) {
	case Request:
		w := vocabularyOf(e.Step, e.Order)
		text := w.task
		if e.Step == Paying {
			text = dollars(e.Order.Price)
		} else if e.Amends {
			text = w.undoTask
		}
		return engine.Wording{Head: e.Kind() + " " + e.Label(), Text: text, Key: self != Ordering.at()}
	case Reply:
		return engine.Wording{Head: e.Kind() + " " + e.Label()}
	case PlaceOrder:
		return engine.Wording{Head: "New order", Text: "one chair"}
	case OrderOver:
		return engine.Wording{Head: "Order " + e.Label()}
	case again:
		return engine.Wording{Text: "No reply has arrived for " + nameOf(e.Order)}
	}
	return engine.Wording{}
}

// outcome is Roleplay.Outcome.
func outcome(s *engine.Snapshot) string {
	v := overviewOf(s)
	var orders []string
	for _, j := range v.desk.Jobs {
		orders = append(orders, j.Order.name()+" is "+[...]string{doing: "still open", amending: "being undone", done: "completed", cancelled: "canceled"}[j.Phase])
	}
	if len(orders) == 0 {
		return "No order was placed."
	}
	till, stock, truck := v.books[Paying].Till, v.books[Reserving], v.books[Shipping]
	money, parcels, chairs := "has paid "+dollars(till), say.Count(truck.First-truck.Left, "chair", "chairs"), "is still "+signed(stock.Left)
	if till < 0 {
		money = "has gained " + dollars(-till)
	}
	if stock.Left != stock.First {
		chairs = engine.Sprint("went from % to %", stock.First, stock.Left)
	}
	return engine.Sprint("Order %. The customer % and received %, and the stock %.", strings.Join(orders, " and "), money, parcels, chairs)
}
