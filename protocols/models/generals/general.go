package generals

import (
	"quorumlab/protocols/engine"
)

// A general is either end of the handshake. Plans are numbered from 1.
type general struct {
	engine.Config[Params]

	plan           int           // the latest plan that it knows of
	dawn           engine.Time   // of that plan
	waiting        bool          // that dawn has not come yet
	sent, received int           // its last messages in that plan's handshake; 0 for none
	ops            []engine.OpID // the initiator's pending Attack commands

	committed, commitments int // the last plan that it resolved to attack for, and how many there were
	attacked, attacks      int // the last plan that it attacked for, and how many there were

	restarted bool // so it has forgotten those counts
}

func (g *general) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		g.restarted = e.Restart
	case Attack:
		if g.ops = append(g.ops, in.Op); g.waiting {
			out.Note("% has already proposed an attack for the coming dawn.", g.ID)
			return
		}
		g.adopt(g.plan+1, in.Now+engine.Time(g.Params.Dawn), in.Now, out)
		out.Note("% proposes an attack at dawn, in %, and sends message 1 of %.", g.ID, g.Params.Dawn, g.Params.Messages)
		g.send(1, out)
	case Messenger:
		g.receive(e, in.Now, out)
	case LastMessenger:
		g.receive(Messenger(e), in.Now, out)
	case dawn:
		g.decide(out)
	}
}

func (g *general) other() engine.NodeID { return engine.ID('n', 3-g.ID.Index()) }

func (g *general) adopt(plan int, at, now engine.Time, out *engine.Out) {
	g.plan, g.dawn, g.waiting, g.sent, g.received = plan, at, true, 0, 0
	out.SetTimer(dawn{}, engine.Duration(at-now))
}

func (g *general) receive(m Messenger, now engine.Time, out *engine.Out) {
	switch {
	case m.Plan == g.plan && m.Number <= g.received:
		out.Aside("% has already received message %.", g.ID, m.Number)
		return
	case now >= m.Dawn:
		out.Note("% ignores message %: it arrives after dawn.", g.ID, m.Number)
		return
	case m.Plan < g.plan || m.Plan == g.plan && !g.waiting: // the sender has restarted, and counts its plans from 1 again
		out.Note("% ignores message %: it belongs to plan %, which % considers over.", g.ID, m.Number, m.Plan, g.ID)
		return
	case m.Plan > g.plan:
		if g.waiting { // its own timer is late
			g.decide(out)
		}
		g.adopt(m.Plan, m.Dawn, now, out)
	}
	if g.received = m.Number; m.Number == g.Params.Messages {
		out.Note("% receives the last message. It will attack at dawn.", g.ID)
		g.commit()
		return
	}
	out.Note("% receives message % and acknowledges it with message %.", g.ID, m.Number, m.Number+1)
	g.send(m.Number+1, out)
}

func (g *general) send(number int, out *engine.Out) {
	g.sent = number
	m := Messenger{Plan: g.plan, Number: number, Dawn: g.dawn}
	var body any = m
	if number == g.Params.Messages {
		body = LastMessenger(m)
		out.Note("% expects no reply to the last message, so it will attack at dawn.", g.ID)
		g.commit()
	}
	for range g.Params.Messengers {
		out.Send(g.other(), body)
	}
}

func (g *general) commit() { g.committed, g.commitments = g.plan, g.commitments+1 }

// decide attacks at dawn if the general's side of the handshake is complete.
func (g *general) decide(out *engine.Out) {
	g.waiting = false
	var result any = Retreated{}
	if g.committed == g.plan {
		g.attacked, g.attacks, result = g.plan, g.attacks+1, Attacked{}
		out.Remember(attackTopic, "", int64(g.dawn))
		out.Note("At dawn, % attacks.", g.ID)
		out.Chapter("Dawn %: % attacks", g.plan, g.ID)
	} else {
		out.Remember(retreatTopic, "", int64(g.dawn))
		out.Note("At dawn, % does not attack: message % has not arrived.", g.ID, g.sent+1)
		out.Chapter("Dawn %: % stays in camp", g.plan, g.ID)
	}
	for _, op := range g.ops {
		out.Return(op, result)
	}
	g.ops = nil
}

// loneAttacks counts the attacks that g made without the other general. Dawn is the same moment for both, so the other one counts as
// attacking if it had resolved to by then, whichever timer fires first. After a restart, the counts can't be compared.
func (g *general) loneAttacks(other *general) int {
	if g.restarted || other.restarted {
		return 0
	}
	joined := other.commitments
	if other.committed > g.attacked {
		joined-- // for a dawn that is still to come
	}
	return max(0, g.attacks-joined)
}

// View draws the general.
func (g *general) View(v *engine.View) {
	switch {
	case g.plan == 0:
		v.Status("idle")
	case g.waiting && g.committed == g.plan:
		v.Status("committed")
	case g.waiting:
		v.Status("waiting")
		v.Tally("needs message %", g.sent+1)
	case g.attacked == g.plan:
		v.Status("attacked")
	default:
		v.Status("retreated")
	}
	v.Epoch(int64(g.plan))
	v.Field("last message sent", g.sent)
	v.Field("last message received", g.received)
	v.Field("attacks", g.attacks)
}
