package broadcast

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/prose"
)

// A gap is a message, and the correct processes that have delivered it and that have not.
type gap struct {
	sending    engine.Moment
	have, lack []engine.NodeID
}

func (g *gap) name() string { return engine.Sprint("%'s message %", g.sending.Node, g.sending.Text) }

func gapOf(group []*process, sending engine.Moment) gap {
	g := gap{sending: sending}
	for _, p := range group {
		if p.delivered.has(messageOf(sending)) {
			g.have = append(g.have, p.ID)
		} else {
			g.lack = append(g.lack, p.ID)
		}
	}
	return g
}

// firstGap returns the first of some broadcasts that a correct process lacks, although its sender is correct or a process has delivered it.
func firstGap(a *engine.Answer, group []*process, sendings engine.Moments) gap {
	for _, sending := range sendings {
		g := gapOf(group, sending)
		correct := slices.Contains(g.have, sending.Node) || slices.Contains(g.lack, sending.Node)
		if len(g.lack) > 0 && (correct || a.Past.Remembered(deliveries).Last(sameMessage(sending)).Happened()) {
			return g
		}
	}
	return gap{}
}

// explain adds the steps of a message's broadcast, and of its last delivery.
func (g *gap) explain(a *engine.Answer) {
	sender, last := g.sending.Node, a.Past.Remembered(deliveries).Last(sameMessage(g.sending))
	if last.Event == g.sending.Event {
		a.Because(g.sending, "", "% broadcasts %, and delivers it itself", sender, g.sending.Text)
		return
	}
	a.Because(g.sending, "", "% broadcasts %", sender, g.sending.Text)
	a.Because(last, "", "% delivers %", last.Node, last.Text)
}

// explainLoss describes a message that a correct process never delivers, which is certain from a moment on.
func explainLoss(a *engine.Answer, g gap, certain engine.Moment) {
	if !g.sending.Happened() { // the processes that lacked it have crashed since
		a.Conclude(engine.Broken, "Disagreement", "A process that was correct at the time missed a message for good")
		a.Because(certain, "", "%", certain.Text)
		return
	}
	if len(g.have) == 0 {
		a.Conclude(engine.Broken, "Never delivered", "No correct process ever delivers %", g.name())
	} else {
		a.Conclude(engine.Broken, "Disagreement", "% %, but %", prose.NodesThat(g.have, "delivers", "deliver"), g.name(),
			prose.NodesThat(g.lack, "never does", "never do"))
	}
	g.explain(a)
	crash := a.Past.Actions().From(g.sending).First(func(m engine.Moment) bool { return m.Name == "crash" && m.Node == g.sending.Node })
	if crash.Event <= certain.Event {
		a.Because(crash, "", "% crashes before the message has reached every process", crash.Node)
	}
	if len(g.lack) > 0 {
		a.Because(certain, engine.At(g.lack[0]), "No more copies of % are coming, so % it", g.sending.Text,
			prose.NodesThat(g.lack, "never delivers", "never deliver"))
	} else {
		a.Because(certain, "", "No correct process is left")
	}
}

// explainDelay describes a message that is overdue at a correct process.
func explainDelay(a *engine.Answer, g gap) {
	a.Conclude(engine.Degraded, "Falling behind", "% not delivered %", prose.NodesThat(g.lack, "has", "have"), g.name())
	id := g.lack[0]
	p, _ := engine.Find[*process](a.Running, id)
	why := "has not received it"
	if i := slices.IndexFunc(p.holdBack, func(h held) bool { return h.id() == messageOf(g.sending) }); i >= 0 {
		why = "holds it back, waiting for " + p.awaited(&p.holdBack[i])
	} else if a.Member(id).Paused {
		why = "is paused"
	} else if id == g.sending.Node {
		why = "has not got it back from the sequencer"
	}
	a.Explain("A process that has not crashed is correct, so it should deliver every message.")
	g.explain(a)
	a.Because(a.Past.Present(), engine.At(id), "After %, % still %", a.Since(g.sending), id, why)
}
