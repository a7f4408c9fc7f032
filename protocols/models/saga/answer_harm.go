package saga

import (
	"slices"
	"strings"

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
	stuck := a.Violations.First(engine.Is("carried"))
	i := slices.IndexFunc(r.open, func(p *progress) bool { return strings.HasPrefix(stuck.Text, p.name()+" ") })
	if i >= 0 && r.params.NoOutbox {
		r.explainLostEvent(r.open[i])
	}
}

func (r *report) explainLostEvent(p *progress) {
	a, last := r.a, r.milestones(p).Last(nil)
	who := stepOf(last.Node)
	a.Conclude(engine.Broken, "Stuck", "% is stuck forever, because its next event was lost", p.name())
	a.Explain("The update and its event were two separate writes, and only the update survived the crash.")
	a.Because(last, r.pin(p, who), "% commits its part of %, and keeps the event in memory", who.subject(), p.name()).Citing(recorded(last))
	crash := r.Past.Actions().From(last).First(func(m engine.Moment) bool { return m.Name == "crash" && m.Node == last.Node })
	a.Because(crash, "", "% crashes before the event is delivered", who.subject())
	a.Because(a.Onset(), stepEnd(r.awaited(p)), "% waits for an event that no service has", r.awaited(p).subject())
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
	a.Because(first, r.pin(p, step), "% executes % and commits", step.service(), request).Citing(recorded(first))
	a.Because(second, r.pin(p, step), "The same request arrives again, and % repeats it", step.service()).Citing(recorded(second))
}

// lostRecord returns the memo in which a service recorded its part of the newest confirmed order that it no longer knows.
func (r *report) lostRecord(step Step) engine.Moment {
	return r.memos.Last(func(m engine.Moment) bool {
		if m.Node != step.at() || m.Text != memoCommitted && m.Text != memoPlaced {
			return false
		}
		p := r.orderOf(m)
		if step == Ordering && p.job.Phase != 0 || p.deeds[step].Done > 0 {
			return false
		}
		request := r.requestOf(p)
		return slices.ContainsFunc(r.Lost, func(h engine.Harm) bool { return h.Op == request })
	})
}

// explainLostDisk reports whether a service has lost its records, and if so tells what went with them.
func (r *report) explainLostDisk() bool {
	a := r.a
	var wiped []string
	for step := Ordering; step <= Shipping; step++ {
		if !r.lostRecords(step) {
			continue
		}
		last := r.lostRecord(step)
		if !last.Happened() {
			continue
		}
		if wiped = append(wiped, step.subject()); len(wiped) <= 2 {
			gone := recorded(last).Not()
			gone.At = a.Past.Present()
			a.Because(last, stepEnd(step), "% records %, on its own disk only", step.title(), nameOf(uint32(last.N))).Citing(recorded(last), gone)
			a.BecauseOf(r.Past.Actions().From(last).First(func(m engine.Moment) bool { return m.Node == last.Node && engine.Is("lose", "remove")(m) }))
		}
	}
	if len(wiped) == 0 {
		return false
	}
	var confirmed []engine.Claim
	for _, h := range a.Lost {
		confirmed = append(confirmed, r.unacknowledged(h.Op).Not())
	}
	a.Conclude(engine.Broken, "Orders lost", "% missing from a service's records", say.Count(len(a.Lost), "confirmed order is", "confirmed orders are")).
		Citing(confirmed...)
	a.Explain("A saga coordinates the services, but does not replicate their data, so nothing can restore what % lost.", prose.List(wiped))
	if len(a.Duplicated) > 0 && r.lostRecords(Ordering) {
		a.Explain("Without its records, the Order service also took a repeated request for a new order, so a step was executed twice.")
	}
	if i := slices.IndexFunc(r.open, r.stalled); i >= 0 { // the counters include it
		a.Explain("% is still open, and waits for %.", r.open[i].name(), r.awaited(r.open[i]).subject())
	}
	return true
}
