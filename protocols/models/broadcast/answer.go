package broadcast

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/prose"
)

// Topics of [engine.Out.Remember]. The number is the message's key, and the text its value unless stated.
const (
	deliveries = "delivery"
	broadcasts = "broadcast" // a process's own count does not survive its restart
	relays     = "relay"     // a process's first copy is not from the sender; the text is the process that relayed it
)

// overdue is how long after its broadcast a message should have been delivered everywhere.
const overdue = 2 * engine.Second

func (id messageID) key() int64 { return int64(id.Seq)*processesMax + int64(slot(id.Sender)) }

// messageOf returns the message that a remembered fact is about.
func messageOf(m engine.Moment) messageID {
	return messageID{engine.ID('n', int(m.N%processesMax)+1), int(m.N / processesMax)}
}

func sameMessage(m engine.Moment) func(engine.Moment) bool {
	return func(other engine.Moment) bool { return other.N == m.N }
}

// answer says who has delivered what, and which property that violates.
func answer(a *engine.Answer) {
	var group []*process // the correct processes
	sent, delivered, held := len(a.Past.Remembered(broadcasts)), 0, 0
	for id, p := range engine.Each[*process](&a.Global) {
		if !a.Member(id).Down && !p.stopped {
			group, delivered, held = append(group, p), delivered+p.count, held+len(p.holdBack)
		}
	}
	quiet := cause.Quiet(&a.Snapshot)
	a.Count("Broadcasts", "%", sent)
	a.Count("Deliveries", "%", delivered).Noting("by %", say.Count(len(group), "correct process", "correct processes"))
	a.Count("Held back", "%", held).When(held > 0 && quiet, engine.Degraded)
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
		explainLoss(a, firstGap(a, group, a.Past.Remembered(broadcasts).Before(v)), v)
		return
	}
	if v := first("FIFO order", "causal order", "total order"); v.Happened() {
		explainOrder(a, v)
		return
	}
	if len(a.Lost) > 0 {
		sending := a.Past.Remembered(broadcasts).From(a.Past.Called(a.Lost[0].Op)).First(nil)
		explainLoss(a, gapOf(group, sending), a.Past.Present())
		return
	}
	due := a.Past.Remembered(broadcasts)
	for !quiet && len(due) > 0 && a.Since(due.Last(nil)) < overdue {
		due = due[:len(due)-1]
	}
	running := slices.DeleteFunc(slices.Clone(group), func(p *process) bool { return a.Member(p.ID).Paused })
	g, obstacle, loner := firstGap(a, group, due), obstacleOf(running), cutOff(a, running)
	restarted := a.Select(func(m engine.Member) bool { return !m.Down && restartOf(a, m.ID).Happened() })
	switch {
	case len(a.Violations) > 0:
	case obstacle != "":
		a.Conclude(engine.Degraded, "Blocked", "No new message can be delivered, because %", obstacle)
		explainLastDelivery(a)
		a.Because(a.Past.Present(), "", "No delivery so far has violated a property")
	case len(g.lack) > 0:
		explainDelay(a, g)
	case loner != 0:
		a.Conclude(engine.Degraded, "Cut off", "% can reach no other running process", loner)
		explainLastDelivery(a)
		a.Because(a.Past.Present(), engine.At(loner), "% would miss the next message from any other process", loner)
	case len(restarted) > 0:
		explainRestart(a, restarted)
	default:
		explainAgreement(a, group)
	}
}

func restartOf(a *engine.Answer, id engine.NodeID) engine.Moment {
	return a.Past.Actions().Last(func(m engine.Moment) bool { return m.Name == "restart" && m.Node == id })
}

// explainRestart describes processes that can't rejoin, by one that has refused to broadcast if there is one.
func explainRestart(a *engine.Answer, restarted []engine.NodeID) {
	refusal := a.Service(overdue, func(op engine.Op) bool { return op.Out == any(Stopped{}) && slices.Contains(restarted, op.Client) }).FirstFailure
	id, label := restarted[0], "Left out"
	if refusal.Happened() {
		id, label = refusal.Node, "Can't rejoin"
	}
	a.Conclude(engine.Degraded, label, "% restarted, but can't rejoin the group", prose.NodesThat(restarted, "has", "have"))
	a.Explain("These algorithms assume that a crash is permanent.")
	explainStopped(a)
	a.Because(restartOf(a, id), "", "% restarts, but is no longer a correct process", id)
	ignored := a.Past.Handled(Data{}).From(restartOf(a, id)).First(func(m engine.Moment) bool { return m.Node == id })
	a.Because(ignored, "", "% ignores a message from %", id, ignored.Peer)
	a.Because(refusal, "", "% refuses to broadcast", id)
	a.Because(a.Past.Present(), engine.At(id), "% delivers nothing any more", id)
}

// obstacleOf says why the algorithm can deliver no new message, as a clause. It returns "" if it can.
func obstacleOf(running []*process) string {
	if len(running) == 0 {
		return "no correct process is running"
	}
	switch p := running[0]; {
	case p.Params.Algorithm == sequencer && p.ID != p.sequencer():
		return "the sequencer has stopped"
	case p.Params.Algorithm == uniform && len(running) < p.majority():
		return "no majority is running"
	}
	return ""
}

// cutOff returns one of several processes that reaches none of the others, or 0.
func cutOff(a *engine.Answer, running []*process) engine.NodeID {
	for _, p := range running {
		reaches := func(q *process) bool { return q != p && !cause.Severed(&a.Snapshot, p.ID, q.ID) }
		if len(running) > 1 && !slices.ContainsFunc(running, reaches) {
			return p.ID
		}
	}
	return 0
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
	a.Because(wrong, "", "% delivers %, because the algorithm has no rule for %", wrong.Node, wrong.Text, violation.Name)
	a.Because(a.Past.Present(), engine.At(wrong.Node), "A delivery can't be undone, so the order stays wrong")
}

func explainLastDelivery(a *engine.Answer) {
	last := a.Past.Remembered(deliveries).Last(nil)
	a.Because(last, "", "% delivers %, the last delivery so far", last.Node, last.Text)
}

// explainAgreement describes a run in which no message is overdue or out of order.
func explainAgreement(a *engine.Answer, group []*process) {
	relay := a.Past.Remembered(relays).First(nil)
	if g := gapOf(group, a.Past.Remembered(broadcasts).First(sameMessage(relay))); relay.Happened() {
		a.Conclude(engine.Good, "Relayed", "% reaches % through a relay", g.name(), relay.Node)
		a.Explain("Each process relays a new message, so it doesn't have to come from its sender.")
		a.Because(relay, "", "% has no copy of % from %, but gets one from %", relay.Node, g.sending.Text, g.sending.Node, relay.Text)
	} else {
		a.Conclude(engine.Good, "In agreement", "No delivery has violated any of the properties")
		explainLastDelivery(a)
	}
	a.Because(a.Past.Present(), "", "The processes' deliveries are in the same order")
	explainStopped(a)
}

func explainStopped(a *engine.Answer) {
	if stopped := a.Select(func(m engine.Member) bool { return m.Down || m.Paused }); len(stopped) > 0 {
		a.Explain("% nothing more.", prose.NodesThat(stopped, "has stopped, and broadcasts", "have stopped, and broadcast"))
	}
}
