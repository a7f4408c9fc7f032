package saga

import "quorumlab/protocols/engine"

// ordersShown returns how many orders a service's card lists. A shop that is nearly sold out needs fewer, and an outbox takes a line.
func (v *overview) ordersShown() int {
	switch {
	case v.params.Chairs < 3:
		return min(2, max(1, len(v.OfRole("customer"))))
	case v.choreographed():
		return 2
	}
	return 3
}

// stage draws one order's steps and compensations, each service's records, and what the customers see. With an orchestrator, the steps
// are its saga log. Without one, they are pieced together from the services' records.
func stage(s *engine.Scene) {
	s.Rows = true
	v := overviewOf(&s.Snapshot)
	latest := v.latest(v.ordersShown())
	var focus *progress
	if open := v.unfinished(); len(open) > 0 {
		focus = open[0]
	} else if len(latest) > 0 {
		focus = latest[len(latest)-1]
	}

	v.drawCustomers(s)
	orders := v.drawOrderService(s, focus)
	s.Heading(1, "Services", "each commits on its own")
	for step := Paying; step <= Shipping; step++ {
		v.drawService(s, step, latest, focus)
	}
	flow := orders
	if v.choreographed() {
		flow = s.Inset("order", "No service sees the whole order", "", 2)
		flow.Style = engine.ShadedCard
	}
	v.drawFlow(flow, focus)
	v.drawLinks(s)

	s.Legend(engine.Sample(engine.Committed), "step committed")
	s.Legend(engine.Sample(engine.Outlined), "rejected")
	s.Legend(engine.Sample(engine.Caution), "compensation committed")
	s.Legend(engine.Sample(engine.Doubtful), "compensation running")
	s.Thumbnail = []engine.End{flow.End}
}

// eventStore names the place where a service keeps its unacknowledged events.
func (p *Params) eventStore() string {
	if p.NoOutbox {
		return "memory"
	}
	return "outbox"
}

func stepEnd(step Step) engine.End { return engine.At(step.at()) }

// drawLinks connects the orchestrator to each service, or, in a choreographed saga, each service to the next.
func (v *overview) drawLinks(s *engine.Scene) {
	for step := Paying; step <= Shipping; step++ {
		from := Ordering
		if v.choreographed() {
			from = step - 1
		}
		if l := s.Link(stepEnd(from), stepEnd(step), engine.DataLink, ""); v.failing(step) {
			l.State = engine.FailingLink
		}
	}
	if v.choreographed() {
		s.Link(stepEnd(Shipping), stepEnd(Ordering), engine.DataLink, "")
	}
}

// failing reports whether a service will respond to its next request with a transient error.
func (v *overview) failing(step Step) bool {
	s, up := engine.Find[*service](v.Running, step.at())
	return up && s.fails > 0
}

func (v *overview) drawOrderService(s *engine.Scene, focus *progress) *engine.Card {
	c := s.Card(Ordering.at(), Ordering.service(), engine.ControllerIcon, 0).Named().Status("", "")
	c.Span, c.Note = 1, "orchestrator"
	if v.choreographed() {
		c.Note = "no orchestrator"
		v.drawOutbox(c, v.desk.Outbox, 48)
	}
	if focus != nil && focus.job.Phase != 0 {
		shape := [...]engine.Shape{amending: engine.Diamond, cancelled: ""}[focus.job.Phase]
		c.Status(shape, "% %", focus.name(), focus.job.Phase.String())
		if !v.choreographed() {
			c.Note += " · saga log"
		}
	}
	return c
}

func (v *overview) drawService(s *engine.Scene, step Step, latest []*progress, focus *progress) {
	c, b := s.Card(step.at(), step.service(), engine.DatabaseIcon, 1).Named(), v.books[step]
	c.Span = 1
	chars := 23 // for a step and its compensation
	if v.choreographed() {
		chars = 21 // leaves room for the links between the services
	}
	rows := c.Rows(v.ordersShown(), 3, chars)
	rows.Text = "no orders yet"
	for _, p := range latest {
		line := rows.Line(p.name())
		line.Strong = p.N == focus.N
		v.drawRecords(line, step, &p.deeds[step])
	}
	if v.choreographed() {
		v.drawOutbox(c, b.Outbox, 17)
	}
	switch {
	case v.failing(step):
		c.Footer(engine.Caution, engine.CrossIcon, "returns errors", "")
	case step == Paying:
		c.Footer("", "", "collected", dollars(b.Till))
	case step == Reserving:
		c.Footer("", "", "chairs in stock", signed(b.Left))
	default:
		c.Footer("", "", "room on the truck", signed(b.Left))
	}
}

// drawRecords adds a service's records for one order. A compensation adds a record and erases none.
func (v *overview) drawRecords(line *engine.Line, step Step, d *deed) {
	add := func(mark engine.Mark, text string, times int) {
		if times > 1 {
			line.Chip(engine.Undone, "% ×%", text, times)
		} else if times == 1 {
			line.Chip(mark, "%", text)
		}
	}
	add(engine.Committed, step.pastTense(false), d.Done)
	add(engine.Caution, step.pastTense(true), d.Amended)
	switch {
	case d.Says == Refused:
		line.Chip(engine.Outlined, "rejected")
	case d.Closed && d.Done == 0:
		line.Chip(engine.Caution, "nothing to undo")
	case d.Sold && d.held() > 0:
		line.Chip(engine.Committed, "sold")
	case step == Reserving && v.params.Pending && d.held() > 0:
		line.Value(engine.PlainChip, "pending").Icon = engine.LockIcon
	}
}

func (v *overview) drawOutbox(c *engine.Card, events outbox, chars int) {
	line := c.Rows(1, 6, chars).Line(v.params.eventStore())
	for _, e := range events {
		line.Chip(engine.Unmarked, "%", e.What.String())
	}
	if len(events) == 0 {
		line.Chip(engine.Missing, "no events")
	}
}
