package generals

import "quorumlab/protocols/engine"

// shownMessages is how many of a handshake's messages have a chip or a line of their own.
const shownMessages = 3

// stage draws what each general knows, with the valley between them, above a record of every dawn that neither of them can see.
func stage(s *engine.Scene) {
	s.Rows, s.Timers = true, []string{"dawn"}
	for i, id := range s.IDs {
		g, ok := s.Nodes[i].(*general)
		if !ok {
			g = &general{}
		}
		c := s.Card(id, "General", engine.UsersIcon, 0)
		drawRule(c, id, s.Params.(Params).Messages)
		if s.Member(id).Down {
			g = &general{} // a crash erases what it knew
		}
		g.drawHandshake(c)
		g.drawDecision(c)
		s.Thumbnail = append(s.Thumbnail, c.End)
	}
	s.Link(engine.At(s.IDs[0]), engine.At(s.IDs[1]), engine.PeerLink, "the valley")
	battlefield(s)
	s.Legend(engine.Sample(engine.Doubtful), "sent, and not known to have arrived")
	s.Legend(engine.Sample(engine.Undone), "not there by dawn")
	s.Legend(engine.TimerSample, "time until dawn")
}

// receiverOf returns the general to whom a message of the handshake is addressed.
func receiverOf(number int) engine.NodeID { return engine.ID('n', 1+number%2) }

// drawRule says which message a general needs in order to attack.
func drawRule(c *engine.Card, id engine.NodeID, messages int) {
	const chars = 84
	if receiverOf(messages) == id {
		c.Text(chars, engine.Sprint("Attacks if message % arrives.", messages), "That is the last one, so it sends no reply.")
		return
	}
	rule := engine.Sprint("Attacks if message % arrives.", messages-1)
	if messages == 1 {
		rule = "Always attacks."
	}
	c.Text(chars, rule, engine.Sprint("It never learns whether message % gets through.", messages))
}

// drawHandshake shows the latest messages that the general has sent and received.
func (g *general) drawHandshake(c *engine.Card) {
	rows := c.Rows(1, 6, 30)
	if g.plan == 0 {
		rows.Text = "no messages"
		return
	}
	line, latest := rows.Line(engine.Sprint("plan %", g.plan)), max(g.sent, g.received)
	for number := max(1, latest-shownMessages+1); number <= latest; number++ {
		switch {
		case receiverOf(number) == g.ID:
			line.Chip(engine.Committed, "got %", number)
		case number < latest:
			line.Chip(engine.Committed, "sent %", number)
		default:
			line.Chip(engine.Doubtful, "sent %", number)
		}
	}
}

func (g *general) drawDecision(c *engine.Card) {
	switch {
	case g.plan == 0:
		c.Footer(engine.Unmarked, "", "knows of no plan", "")
	case g.waiting && g.committed == g.plan:
		c.Footer(engine.Unmarked, engine.CheckIcon, "will attack at dawn", "")
	case g.waiting:
		c.Footer(engine.Doubtful, engine.ClockIcon, engine.Sprint("waits for message %", g.sent+1), "")
	case g.attacked == g.plan:
		c.Footer(engine.Unmarked, engine.CheckIcon, engine.Sprint("attacked at dawn %", g.plan), "")
	default:
		c.Footer(engine.Unmarked, engine.RefusedIcon, engine.Sprint("stayed in camp at dawn %", g.plan), "")
	}
}
