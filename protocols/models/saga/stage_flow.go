package saga

import "quorumlab/protocols/engine"

// This file draws an order's steps from left to right, and its compensations beneath them on the way back.

// A call is what is known about one step or compensation of an order. The zero value has not started.
type call struct {
	says    Answer // Done or Refused, once it has ended
	at      engine.Time
	waiting string // what it waits for, while it is running
	unknown bool   // the orchestrator moved on without a response
}

// callOf reads a call from the saga log, or in a choreographed saga from the service's records.
func (v *overview) callOf(p *progress, step Step, compensation bool) (c call) {
	if v.choreographed() {
		return v.reactionOf(p, step, compensation)
	}
	j := &p.job
	for _, t := range j.Times {
		if t.Step == step && t.Amends == compensation {
			c = call{says: t.Says, at: engine.Time(t.To) * engine.Time(engine.Millisecond), unknown: t.Says == 0}
		}
	}
	switch {
	case j.At != step || compensation != (j.Phase == amending):
		return c
	case v.Member(Ordering.at()).Down:
		return call{waiting: "no reply in the log"}
	case j.Tries > 1:
		return call{waiting: engine.Sprint("attempt %", j.Tries)}
	}
	return call{waiting: "sent, no reply yet"}
}

func (v *overview) reactionOf(p *progress, step Step, compensation bool) call {
	d := &p.deeds[step]
	switch {
	case compensation && d.Amended > 0:
		return call{says: Done, at: v.memo(p, memoCompensated, step).At}
	case !compensation && d.Says != 0:
		return call{says: d.Says, at: v.memo(p, memoCommitted, step).At}
	case !p.job.Phase.over() && v.awaited(p) == step && compensation == p.doomed():
		return call{waiting: "waits for an event"}
	}
	return call{}
}

// lastCompensated returns the last step that an order's compensation covers, or 0 if it needs none.
func (v *overview) lastCompensated(p *progress) Step {
	if v.choreographed() {
		return max(1, p.rejecter()) - 1
	}
	return p.job.Top
}

func (v *overview) drawFlow(c *engine.Card, p *progress) {
	column := engine.Column{Chars: 18}
	w := c.Grid(2, column, column, column)
	w.Tall, w.Over = true, []engine.End{stepEnd(Paying), stepEnd(Reserving), stepEnd(Shipping)}
	steps, compensations := w.Line("Steps"), w.Line("Compensations")
	steps.Role, compensations.Role = "run forward", "run in reverse"
	if v.params.Forwards && !v.choreographed() {
		compensations.Role = "run forward"
	}
	if p == nil {
		p = &progress{Order: Order{Price: v.params.Price}, job: job{Phase: done}}
	}
	top, price := v.lastCompensated(p), dollars(p.Price)
	if top >= Paying {
		compensations.Mark = engine.Caution
	}
	for step := Paying; step <= Shipping; step++ {
		forward, at := v.callOf(p, step, false), int(step-Paying)
		name := [...]string{Paying: "Charge " + price, Reserving: "Reserve a chair", Shipping: "Ship"}[step]
		forward.draw(steps.Chip(engine.Missing, "%", name), engine.Committed, engine.Unmarked, v.obstacleTo(p, step))
		if step < Shipping {
			arrow := engine.Arrow{FromColumn: at, ToColumn: at + 1, Mark: engine.Missing}
			if forward.says == Done {
				arrow.Mark = engine.Unmarked
			}
			w.Arrows = append(w.Arrows, arrow)
		}

		name = [...]string{Paying: "Refund " + price, Reserving: "Release the chair", Shipping: "Stop the parcel"}[step]
		switch {
		case forward.says == Refused && p.holds(step) && v.overridden(p):
			compensations.Value(engine.PlainChip, "not undone")
		case forward.says == Refused:
			compensations.Value(engine.PlainChip, "nothing to undo")
		case step == Reserving && p.job.Kept:
			compensations.Chip(engine.Missing, "%", name).Note = "skipped: it has shipped"
		case p.holds(step) && v.overridden(p) && v.callOf(p, step, true).says == Done:
			compensations.Chip(engine.Outlined, "%", name).Note = "step still in effect"
		case step < Shipping || top == Shipping:
			v.callOf(p, step, true).draw(compensations.Chip(engine.Missing, "%", name), engine.Caution, engine.Doubtful, "too late")
		}
	}
	if top >= Paying {
		w.Arrows = append(w.Arrows, v.wayBack(p, int(top-Paying))...)
	}
}

// wayBack returns the arrows from the step at which an order turned back through its compensations, the last of which is in a column.
func (v *overview) wayBack(p *progress, column int) []engine.Arrow {
	forwards := v.params.Forwards && !v.choreographed()
	var arrows []engine.Arrow
	if !forwards {
		arrows = append(arrows, engine.Arrow{FromColumn: column, ToLine: 1, ToColumn: column, Mark: engine.Caution})
		if next := Paying + Step(column) + 1; next <= Shipping && v.callOf(p, next, false).says == Refused {
			arrows[0].FromColumn++
		}
	}
	for ; column > 0 && p.job.Phase != done; column-- {
		a := engine.Arrow{FromLine: 1, FromColumn: column, ToLine: 1, ToColumn: column - 1, Mark: engine.Caution}
		if forwards {
			a.FromColumn, a.ToColumn = a.ToColumn, a.FromColumn
		}
		arrows = append(arrows, a)
	}
	return arrows
}

// draw styles a chip for the call's state. refusal says why it was rejected, if it was.
func (c call) draw(chip *engine.Chip, committed, running engine.Mark, refusal string) {
	switch {
	case c.says == Done:
		chip.Mark, chip.Icon, chip.Note = committed, engine.CheckIcon, engine.Sprint("done at %", engine.Duration(c.at))
	case c.says == Refused:
		chip.Mark, chip.Icon, chip.Note = engine.Outlined, engine.RefusedIcon, "rejected: "+refusal
	case c.waiting != "":
		chip.Mark, chip.Icon, chip.Note = running, engine.ClockIcon, c.waiting
	case c.unknown:
		chip.Mark, chip.Icon, chip.Note = engine.Outlined, engine.CrossIcon, "outcome unknown"
	}
}
