package saga

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
)

// The names of panels.
const (
	panelSteps  = "steps"
	panelLog    = "saga log"
	panelLedger = "ledger"
	panelOutbox = "outbox"
)

func statuses() []engine.Status {
	return []engine.Status{
		{Name: "conducting", Shape: engine.Hexagon, Means: "accepts orders and calls each service in turn", Label: "orchestrator"},
		{Name: "taking orders", Shape: engine.Circle, Means: "accepts orders and waits for the events that end them", Label: "order service"},
		{Name: "ready", Shape: engine.Circle, Means: "has not processed an order yet"},
		{Name: "did its part", Shape: engine.Square, Means: "completed its step of the latest order", Label: "completed"},
		{Name: "compensated", Shape: engine.Octagon, Means: "compensated its step of the latest order"},
		{Name: "refused", Shape: engine.Octagon, Means: "rejected the latest order", Label: "rejected"},
		{Name: "out of order", Shape: engine.Dashed, Means: "is failing requests with a transient error", Label: "failing"},
		{Name: "idle", Shape: engine.Pill, Means: "a customer with no pending request"},
		{Name: "waiting", Shape: engine.Pill, Means: "a customer waiting for a response"},
	}
}

func kinds() []engine.Kind {
	ks := []engine.Kind{
		{Name: "Charge", Intent: engine.Order, Means: "charge the customer's card"},
		{Name: "Reserve", Intent: engine.Order, Means: "reserve a chair"},
		{Name: "Ship", Intent: engine.Order, Means: "ship the parcel"},
		{Name: "Confirm", Intent: engine.Tell, Means: "mark the reserved chair as sold"},
		{Name: "Refund", Intent: engine.Order, Means: "compensation: refund the payment"},
		{Name: "Release", Intent: engine.Order, Means: "compensation: return the chair to stock"},
		{Name: "Recall", Intent: engine.Order, Means: "compensation: stop the parcel if it has not shipped"},
		{Name: "Done", Intent: engine.Yes, Means: "the request succeeded, now or on an earlier attempt"},
		{Name: "Refused", Intent: engine.No, Means: "the request was rejected, and a retry will not help"},
		{Name: "Failed", Intent: engine.No, Means: "the request failed with a transient error and can be retried"},
		{Name: "Ack", Intent: engine.Ack, Means: "the event was processed and need not be resent"},
		{Name: "PlaceOrder", Intent: engine.Ask, Means: "a customer orders a chair"},
		{Name: "CancelOrder", Intent: engine.Ask, Means: "a customer cancels an order"},
		{Name: "OrderOver", Intent: engine.Yes, Means: "the outcome of an order"},
		{Name: "StockRequest", Intent: engine.Ask, Means: "a customer checks the stock level"},
		{Name: "StockReply", Intent: engine.Ack, Means: "the stock level"},
	}
	means := [...]string{"", "an order was created", "the card was charged", "a chair was reserved", "the parcel was shipped", "the card was declined", "chairs are out of stock",
		"the truck is full", "the chair was returned to stock", "the payment was refunded"}
	for w := OrderPlaced; w <= PaymentRefunded; w++ {
		ks = append(ks, engine.Kind{Name: w.String(), Intent: engine.Tell, Means: means[w]})
	}
	return ks
}

func panels() []engine.Panel {
	return []engine.Panel{
		{Name: panelSteps, Kind: engine.WaterfallPanel, Legend: "duration of each step and compensation of recent orders, in ms"},
		{Name: panelLedger, Kind: engine.LedgerPanel, MixedUnits: true, OnStage: true, Legend: "balances, stock and truck capacity, with each order's reservation"},
		{Name: panelLog, Kind: engine.LogPanel, Legend: "log records since each service's last checkpoint; completed ones are filled"},
		{Name: panelOutbox, Kind: engine.QueuePanel, OnStage: true, Legend: "events that are stored but not yet acknowledged"},
	}
}

func spans() []engine.Span {
	return []engine.Span{{Name: "open", Means: "has an order in progress, whose steps are visible to others but may still be compensated", Label: "order in progress", Costs: engine.Exposes,
		Holds: engine.SpanOf(func(s *orders) (bool, engine.Time) {
			return slices.ContainsFunc(s.Jobs[max(0, len(s.Jobs)-judgedMax):], func(j job) bool { return !j.Phase.over() }), 0
		})}}
}

// How many orders, records and deeds a picture has at most.
const (
	jobsShown    = 4
	recordsShown = 48
	deedsShown   = 8
)

// View draws the order service.
func (s *orders) View(v *engine.View) {
	if s.Params.Style == choreographed {
		v.Status("taking orders")
	} else {
		v.Status("conducting")
	}
	for i := len(s.Jobs) - 1; i >= 0; i-- {
		if j := &s.Jobs[i]; j.At != 0 {
			v.Tally("% for %", j.At.request(j.Phase == amending), j.Order.name())
			break
		}
	}
	if v.Brief() {
		return
	}
	for i := len(s.Jobs) - 1; i >= max(0, len(s.Jobs)-deedsShown); i-- {
		j := &s.Jobs[i]
		v.Fieldf(j.Order.name(), "a chair for %, %", j.Order.Customer, j.Phase.String())
	}
	for i := max(0, len(s.Jobs)-jobsShown); i < len(s.Jobs); i++ {
		s.Jobs[i].view(v)
	}
	row := v.Row(panelLog)
	for i := max(0, len(s.log)-recordsShown); i < len(s.log); i++ {
		j := &s.log[i].Job
		if j.Order.N == 0 {
			continue
		}
		text, mark := j.Order.name()+" "+j.Phase.String(), engine.Doubtful
		switch {
		case j.Phase == done:
			mark = engine.Committed
		case j.Phase == cancelled:
			mark = engine.Undone
		case j.At != 0:
			text = j.Order.name() + " " + j.At.request(j.Phase == amending)
		}
		row.Cells = append(row.Cells, engine.Cell{Text: text, Mark: mark, At: i + 1})
	}
	viewOutbox(v, s.Outbox)
}

// view draws what an order has taken so far: itself, and a step lower each of its steps.
func (j *job) view(v *engine.View) {
	last := 0
	for _, t := range j.Times {
		last = max(last, t.From, t.To)
	}
	whole := v.Row(panelSteps)
	whole.Name, whole.Bar = j.Order.name(), last+1
	whole.Cells = []engine.Cell{{Text: j.Phase.String(), At: j.Times[0].From + 1, Mark: [...]engine.Mark{"", engine.Doubtful, engine.Doubtful, engine.Committed, engine.Undone}[j.Phase]}}
	for _, t := range j.Times {
		if t.Step == Ordering {
			continue
		}
		row := v.Row(panelSteps)
		row.Name = " " + t.Step.request(t.Amends)
		text, mark, to := "no response yet", engine.Doubtful, last
		if t.Says != 0 {
			text, to = strconv.Itoa(t.To-t.From)+" ms", t.To
			mark = engine.Committed
			if t.Says == Refused || t.Amends {
				mark = engine.Undone
			}
		}
		row.Cells, row.Bar = []engine.Cell{{Text: text, At: t.From + 1, Mark: mark}}, max(to, t.From+1)+1
	}
}

func viewOutbox(v *engine.View, outbox []Event) {
	if len(outbox) == 0 {
		return
	}
	row := v.Row(panelOutbox)
	for _, e := range outbox {
		row.Cell(e.What.String()+" "+e.Order.name(), 0, engine.Unmarked)
	}
}

// View draws a service.
func (s *service) View(v *engine.View) {
	v.Status(s.status())
	v.Tier(1)
	if v.Brief() {
		return
	}
	if s.fails > 0 {
		v.Field("requests left to fail", s.fails)
	}
	for i := len(s.Deeds) - 1; i >= max(0, len(s.Deeds)-deedsShown); i-- {
		d := &s.Deeds[i]
		v.Field(d.Order.name(), s.says(d))
	}
	s.viewLedger(v.Row(panelLedger))
	row := v.Row(panelLog)
	for i := max(0, len(s.log)-recordsShown); i < len(s.log); i++ {
		d := &s.log[i].Deed
		if d.Order.N == 0 {
			continue
		}
		mark := engine.Committed
		if d.Closed || d.Says == Refused {
			mark = engine.Undone
		}
		row.Cells = append(row.Cells, engine.Cell{Text: d.Order.name() + " " + s.says(d), Mark: mark, At: i + 1})
	}
	viewOutbox(v, s.Outbox)
}

func (s *service) status() string {
	if s.fails > 0 {
		return "out of order"
	}
	if len(s.Deeds) == 0 {
		return "ready"
	}
	switch d := &s.Deeds[len(s.Deeds)-1]; {
	case d.held() > 0:
		return "did its part"
	case d.Says == Refused:
		return "refused"
	}
	return "compensated"
}

// says is a deed in a word or two.
func (s *service) says(d *deed) string {
	step := stepOf(s.ID)
	words := [...][2]string{Paying: {"charged", "refunded"}, Reserving: {"reserved", "released"}, Shipping: {"shipped", "recalled"}}[step]
	switch {
	case d.held() > 1:
		return words[0] + " " + strconv.Itoa(d.held()) + " times"
	case d.held() > 0:
		return words[0]
	case d.Amended > 0:
		return words[1]
	case d.Says == Refused:
		return "rejected"
	}
	return "nothing to undo"
}

func (s *service) viewLedger(row *engine.Row) {
	n := func(name string, x int64) { row.Cell(name+" "+signed(x), 0, engine.Unmarked) }
	switch stepOf(s.ID) {
	case Paying:
		n("shop", s.Till)
		for _, c := range s.Cards {
			n(c.Customer.String()+"'s card", -c.Owes)
		}
	case Reserving:
		n("chairs", s.Left)
		var earlier int64
		for i := range s.Deeds {
			switch d := &s.Deeds[i]; {
			case d.held() == 0:
			case i < len(s.Deeds)-deedsShown:
				earlier++
			default:
				row.Cell("reserved for "+d.Order.name()+" 1", 0, engine.LockedBy)
			}
		}
		if earlier > 0 {
			n("reserved for earlier orders", earlier)
		}
	default:
		n("truck capacity left", s.Left)
		n("parcels", s.First-s.Left)
	}
}

func signed(n int64) string {
	if n < 0 {
		return "−" + strconv.FormatInt(-n, 10)
	}
	return strconv.FormatInt(n, 10)
}

// View draws a customer.
func (c *customer) View(v *engine.View) {
	if c.wish == nothing {
		v.Status("idle")
		return
	}
	v.Status("waiting")
	v.Field("waiting for", [...]string{"", "a chair", "a cancellation", "the stock level", "a reread of the stock level"}[c.wish])
}
