package paxosspec

import (
	"slices"

	"quorumlab/protocols/engine"
)

// nodeOf returns the specification's only node, or nil if it has not started.
func nodeOf(s *engine.Snapshot) *node {
	for _, n := range engine.Each[*node](&s.Global) {
		return n
	}
	return nil
}

// nodeOrInitial is like nodeOf, but returns the initial state instead of nil.
func nodeOrInitial(s *engine.Snapshot) *node {
	if n := nodeOf(s); n != nil {
		return n
	}
	return newNode(engine.Config[Params]{Params: s.Params.(Params)}).(*node)
}

func acceptorName(acc int8) string { return engine.Sprint("Acceptor %", acc) }

// stage draws each acceptor's variables, and beneath them the set msgs, with a row for each ballot.
func stage(s *engine.Scene) {
	if s.Rows = true; len(s.Members) == 0 {
		return
	}
	n := nodeOrInitial(&s.Snapshot)
	msgs := s.Card(s.Members[0].ID, "Messages", engine.QueueIcon, 1)
	msgs.Note = "msgs: every message ever sent"
	msgs.Text(100, "A value is chosen", engine.Sprint("when % of % vote for it in one ballot. A promise (1b) reports the acceptor's last vote.",
		n.quorum(), len(n.acceptors)))
	grid := msgs.Grid(n.start.Ballots)
	grid.Tall, grid.Chars = true, 14

	s.Heading(0, "Acceptors", "")
	for i, a := range n.acceptors {
		name := acceptorName(int8(i + 1))
		c := s.Inset(name, name, engine.DatabaseIcon, 0)
		c.Span = 4
		a.draw(c)
		grid.Columns, grid.Over = append(grid.Columns, engine.Column{Name: engine.Sprint("acceptor %", i+1), Chars: 12}), append(grid.Over, c.End)
	}
	caption := s.Inset("caption", "", "", 0)
	caption.Style, caption.Span = engine.BareCard, 3
	caption.Text(56, "A promise", "rules out votes in lower ballots.")
	for b := range int8(n.start.Ballots) {
		n.drawBallot(grid.Line(ballotText("ballot", b)), b)
	}
	s.Legend(engine.Sample(engine.Outlined), "promise (1b)")
	s.Legend(engine.Sample(engine.Committed), "vote (2b)")
	s.Thumbnail = []engine.End{msgs.End}
}

// ink returns a ballot's color.
func ink(b int8) int64 { return int64(b) + 1 }

func (a acceptor) draw(c *engine.Card) {
	promise := c.Grid(1, engine.Column{Chars: 11}).Line("").Chip(engine.Missing, "no promise")
	if a.maxBal != none {
		promise.Mark, promise.Text, promise.Epoch = engine.Outlined, ballotText("promised", a.maxBal), ink(a.maxBal)
	}
	w := c.Grid(1, engine.Column{Chars: 11})
	w.Tall = true
	vote := w.Line("").Chip(engine.Missing, "no vote")
	if a.maxVBal != none {
		*vote = engine.Chip{Text: valueText(a.maxVal), Note: ballotText("in ballot", a.maxVBal), Style: engine.LargeChip, Mark: engine.Committed,
			Epoch: ink(a.maxVBal)}
	}
}

// promiseOf returns an acceptor's 1b message for a ballot.
func (n *node) promiseOf(acc, b int8) (message, bool) {
	i := slices.IndexFunc(n.msgs, func(m message) bool { return m.Type == "1b" && m.Acc == acc && m.Bal == b })
	if i < 0 {
		return message{}, false
	}
	return n.msgs[i], true
}

func (n *node) drawBallot(line *engine.Line, b int8) {
	val, chosen := n.proposed(b), n.chosen()
	switch {
	case val != none:
		line.Epoch, line.Role = ink(b), "proposes "+valueText(val)
		if line.Note = engine.Sprint("% of % votes", n.votes(b, val), len(n.acceptors)); n.votes(b, val) >= n.quorum() {
			line.Tag = valueText(val) + " is chosen"
		}
	case n.began(b):
		line.Epoch, line.Role = ink(b), "started"
		line.Note = engine.Sprint("% of % promises", len(n.senders("1b", b)), len(n.acceptors))
	default:
		line.Role = "not started"
	}
	for i := range n.acceptors {
		acc := int8(i + 1)
		chip := line.Chip(engine.Missing, "")
		if m, ok := n.promiseOf(acc, b); ok {
			chip.Mark, chip.Text, chip.Note, chip.Epoch = engine.Outlined, "promised", "had no vote", ink(b)
			if m.MBal != none {
				chip.Note = engine.Sprint("had % (ballot %)", valueText(m.Val), m.MBal)
			}
		}
		if val != none && n.voted(acc, b, val) {
			chip.Mark, chip.Text, chip.Epoch = engine.Committed, "voted "+valueText(val), ink(b)
			if line.Tag != "" && val != chosen[0].Val {
				chip.Mark = engine.Lost
			}
		}
	}
}
