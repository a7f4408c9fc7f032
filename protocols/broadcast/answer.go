package broadcast

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/prose"
)

// deliveries is the topic under which a process remembers each delivery. The text is the message's value, and the number is its key.
const deliveries = "delivery"

// broadcasts is the topic of each broadcast. A process's own count does not survive its restart.
const broadcasts = "broadcast"

func (id messageID) key() int64 { return int64(id.Seq)*processesMax + int64(slot(id.Sender)) }

// answer says who has delivered what, and which property that violates.
func answer(a *engine.Answer) {
	var group []*process // the correct processes
	sent, delivered, held := len(a.Past.Remembered(broadcasts)), 0, 0
	for id, p := range engine.Each[*process](&a.Global) {
		if !a.Member(id).Down && !p.stopped {
			group, delivered, held = append(group, p), delivered+p.count, held+len(p.holdBack)
		}
	}
	stuck := held > 0 && len(a.Running.InFlight()) == 0
	a.Count("Broadcasts", "%", sent)
	a.Count("Deliveries", "%", delivered).Noting("by %", say.Count(len(group), "correct process", "correct processes"))
	a.Count("Held back", "%", held).When(stuck, engine.Degraded)
	violated := a.Count("Properties violated", "%", len(a.Violations)).When(len(a.Violations) > 0, engine.Broken)

	first := func(names ...string) engine.Moment {
		for _, name := range names {
			if v := a.Violations.First(engine.Is(name)); v.Happened() {
				if violated.Noting("%", name); len(a.Violations) > 1 {
					violated.Noting("such as %", name)
				}
				return v
			}
		}
		return engine.Moment{}
	}
	if v := first("agreement", "uniform agreement", "validity"); v.Happened() {
		explainGap(a, group, v)
	} else if v := first("FIFO order", "causal order", "total order"); v.Happened() {
		explainOrder(a, v)
	} else if stuck {
		a.Conclude(engine.Degraded, "Blocked", "Messages are held back, and what they wait for is not in flight")
	} else if delivered > 0 {
		explainAgreement(a, group)
	}
}

// explainGap describes a message that a correct process never delivers.
func explainGap(a *engine.Answer, group []*process, violation engine.Moment) {
	var sent vector
	for _, sending := range a.Past.Handled(Broadcast{}).Before(violation) {
		sender := sending.Node
		sent[slot(sender)]++
		id := messageID{sender, sent[slot(sender)]}
		var have, lack []engine.NodeID
		for _, p := range group {
			if p.delivered.has(id) {
				have = append(have, p.ID)
			} else {
				lack = append(lack, p.ID)
			}
		}
		if len(lack) == 0 {
			continue
		}
		last := a.Past.Remembered(deliveries).Last(func(m engine.Moment) bool { return m.N == id.key() })
		if !last.Happened() && violation.Name != "validity" {
			continue
		}
		value := cmp.Or(sending.Value.(Broadcast).Value, id.defaultValue())
		name := engine.Sprint("%'s message %", sender, value)
		if len(have) == 0 {
			a.Conclude(engine.Broken, "Never delivered", "No correct process ever delivers %", name)
		} else {
			a.Conclude(engine.Broken, "Disagreement", "Only % %; %", prose.NodesThat(have, "delivers", "deliver"), name, prose.NodesThat(lack, "never does", "never do"))
		}
		a.Because(sending, "", "% broadcasts %", sender, value)
		crash := a.Past.Actions().From(sending).First(func(m engine.Moment) bool { return m.Name == "crash" && m.Node == sender })
		if crash.Happened() && crash.Event <= violation.Event {
			a.Because(crash, "", "% crashes before the message has reached every process", sender)
		} else {
			a.BecauseOf(cmp.Or(a.Past.Actions().From(sending).First(engine.Is("crash")), cause.OfEvent(a.Past, sending, violation, lack[0], sender)))
		}
		a.Because(last, "", "% delivers it", last.Node)
		a.Because(violation, engine.At(lack[0]), "No message is in flight any more, so % it", prose.NodesThat(lack, "never gets", "never get"))
		return
	}
}

// explainOrder describes a delivery that is out of order.
func explainOrder(a *engine.Answer, violation engine.Moment) {
	all := a.Past.Remembered(deliveries)
	wrong := all.From(violation).First(nil)
	if !wrong.Happened() || wrong.Event != violation.Event { // the delivery's record had to reach the disk first
		wrong = all.Before(violation).Last(nil)
	}
	a.Conclude(engine.Broken, "Out of order", "% delivers % out of %", wrong.Node, wrong.Text, violation.Name)
	a.Explain("%.", violation.Text)
	origin := all.First(func(m engine.Moment) bool { return m.N == wrong.N })
	a.BecauseOf(cause.OfEvent(a.Past, a.Past.Handled(Broadcast{}).Before(origin).Last(nil), wrong, wrong.Node))
	if origin.Event != wrong.Event {
		a.Because(origin, "", "% is the first to deliver %", origin.Node, origin.Text)
	}
	a.Because(wrong, "", "% delivers %, without holding it back", wrong.Node, wrong.Text)
	a.Because(a.Past.Present(), engine.At(wrong.Node), "A delivery can't be undone, so the order stays wrong")
}

// explainAgreement describes a run that has violated nothing.
func explainAgreement(a *engine.Answer, group []*process) {
	crash, all := a.Past.Actions().Last(engine.Is("crash")), a.Past.Remembered(deliveries)
	final := all.Last(func(m engine.Moment) bool { return crash.Happened() && int(m.N%processesMax) == slot(crash.Node) })
	if final.Event < crash.Event || !slices.ContainsFunc(group, func(p *process) bool { return p.ID == final.Node }) {
		a.Conclude(engine.Good, "In agreement", "No delivery has violated any of the properties")
		last := all.Last(nil)
		a.BecauseOf(cause.LastFault(a.Past))
		sending := a.Past.Handled(Broadcast{}).Last(nil)
		a.Because(sending, "", "% broadcasts another message", sending.Node)
		a.Because(last, "", "% delivers %", last.Node, last.Text)
		a.Because(a.Past.Present(), "", "The processes' deliveries are in the same order")
		return
	}
	relayed := all.From(crash).First(func(m engine.Moment) bool { return m.N == final.N })
	a.Conclude(engine.Good, "In agreement", "%'s last message is still delivered after its crash", crash.Node)
	a.BecauseOf(crash)
	a.Because(relayed, "", "% receives % and delivers it", relayed.Node, relayed.Text)
	if final.Node != relayed.Node {
		a.Because(final, "", "% delivers it too", final.Node)
	}
	a.Because(a.Past.Present(), "", "No property has been violated")
}
