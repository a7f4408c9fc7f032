package saga

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/prose"
)

// explainHarm tells how a step came to be repeated, or a record or an event to be lost. Other harm is left to the general words.
func (r *report) explainHarm() {
	a := r.a
	for _, p := range r.latest(judgedMax) {
		for step := Paying; step <= Shipping; step++ {
			if d := &p.deeds[step]; d.repeated() {
				r.explainRepeat(p, step, d.Amended > 1)
				return
			}
		}
	}
	if len(a.Lost) > 0 && r.explainLostDisk() {
		return
	}
	if !a.Violations.First(engine.Is("carried")).Happened() || !r.params.NoOutbox {
		return
	}
	for _, p := range r.open {
		last := r.memo(p, "", 0)
		crash := r.Past.Actions().From(last).First(func(m engine.Moment) bool { return m.Name == "crash" && m.Node == last.Node })
		if who := stepOf(last.Node); crash.Happened() {
			a.Conclude(engine.Broken, "Stuck", "% is stuck forever, because its next event was lost", p.name())
			a.Explain("The update and its event were two separate writes, and only the update survived the crash.")
			a.Because(last, r.pin(p, who), "% commits its part of %, and keeps the event in memory", who.subject(), p.name())
			a.Because(crash, "", "% crashes before the event is delivered", who.subject())
			a.Because(a.Onset(), stepEnd(r.awaited(p)), "% waits for an event that no service has", r.awaited(p).subject())
			return
		}
	}
}

func (r *report) explainRepeat(p *progress, step Step, compensation bool) {
	a, text, request := r.a, memoCommitted, step.request(compensation)
	if compensation {
		text = memoCompensated
	}
	second := r.memo(p, text, step)
	first := r.memos.First(func(m engine.Moment) bool { return m.N == second.N && m.Node == second.Node && m.Text == text })
	a.Conclude(engine.Broken, "Executed twice", "% executed % twice for %", step.service(), request, p.name())
	a.Explain("Any request may arrive again, so steps and compensations must be idempotent.")
	a.Because(first, r.pin(p, step), "% executes % and commits", step.service(), request)
	a.Because(second, r.pin(p, step), "The same request arrives again, and % repeats it", step.service())
}

// diskLoss returns the action in which the service for a step first lost its disk.
func (r *report) diskLoss(step Step) engine.Moment {
	return r.Past.Actions().First(func(m engine.Moment) bool { return m.Name == "lose" && m.Node == step.at() })
}

// explainLostDisk reports whether a service has lost its disk, and if so tells what went with it.
func (r *report) explainLostDisk() bool {
	a := r.a
	var wiped []string
	for step := Ordering; step <= Shipping; step++ {
		loss := r.diskLoss(step)
		if !loss.Happened() {
			continue
		}
		wiped = append(wiped, step.subject())
		if len(wiped) > 2 {
			continue
		}
		last := r.memos.Before(loss).Last(func(m engine.Moment) bool { return m.Node == step.at() && (m.Text == memoCommitted || isEnd(m)) })
		a.Because(last, "", "% records its part of %, on its own disk only", step.title(), nameOf(uint32(last.N)))
		a.Because(a.Past.Present(), stepEnd(step), "% has no record of the orders from before it lost its disk", step.title())
	}
	if len(wiped) == 0 {
		return false
	}
	a.Conclude(engine.Broken, "Orders lost", "% missing from a service's records", say.Count(len(a.Lost), "confirmed order is", "confirmed orders are"))
	a.Explain("A saga coordinates the services, but does not replicate their data, so nothing can restore what % lost.", prose.List(wiped))
	return true
}
