package roleplay

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// A Node is what a seat's node knows.
type Node struct {
	Seat     int
	Down     bool
	Sheet    engine.Sheet
	Messages []Message // oldest first
}

// A Message is something that a node has seen or done.
type Message struct {
	Kind       MessageKind
	Peers      string // the sender, or the receivers
	Head, Text string // of a choice, Head is the option's label
	Times      int    // how often it happened in a row
	Current    bool   // the open question is about it
}

// A MessageKind says what a Message is.
type MessageKind string

// The kinds of Message.
const (
	Received  MessageKind = "from"
	Sent      MessageKind = "to"
	Timeout   MessageKind = "timeout"
	Requested MessageKind = "client"
	Crashed   MessageKind = "crash"
	Restarted MessageKind = "restart"
	Chosen    MessageKind = "choice"   // by the player
	Defaulted MessageKind = "protocol" // chosen by the protocol in place of the player; Text says why, unless an answer left it to the protocol
)

// Node returns what a seat's node knows at the open question, or at the end of the round.
func (g *Game) Node(seat int) Node {
	r := g.run
	if r.nodes == nil {
		r.nodes = r.sheets()
	}
	n, self := r.nodes[seat], g.seats()[seat].Node
	played := slices.ContainsFunc(g.deal.Players, func(p Player) bool { return p.Seat == seat })
	r.events(func(id sim.EventID, e *sim.Event, line string) {
		if r.idOf(e) != self {
			return
		}
		asked := r.open != nil && id == r.open.event
		input := g.input(e, line)
		if input.Current = asked; input.Kind != "" {
			n.add(input)
		}
		shown := func(f *sim.Effect) bool { return input.Kind != "" || f.To != e.From } // the reply to a routine message is routine too
		for _, m := range g.decisions(id, line) {
			if played || m.Text == "" { // an empty seat has no player to tell
				n.add(m)
			}
		}
		if !asked { // what that step sends depends on the answer
			for _, s := range g.sends(e, shown) {
				for i, name := range s.to {
					s.to[i] = Title(name)
				}
				n.add(Message{Kind: Sent, Peers: strings.Join(s.to, ", "), Head: s.Head, Text: s.Text})
			}
		}
	})
	return n
}

// decisions lists what was chosen in an event, by the player or in their place.
func (g *Game) decisions(id sim.EventID, line string) (all []Message) {
	if strings.HasPrefix(line, "decide ") {
		return []Message{{Kind: Defaulted, Text: "The round's setup makes this node's next choice"}}
	}
	for _, c := range g.run.choices {
		switch {
		case c.event != id || c == g.run.open:
		case c.picked != nil:
			all = append(all, Message{Kind: Chosen, Head: c.picked.Label})
		case c.answer >= 0:
			all = append(all, Message{Kind: Defaulted, Head: c.Offered(c.Own).Label})
		default:
			all = append(all, Message{Kind: Defaulted, Head: c.Offered(c.Own).Label, Text: "the seat had no player yet"})
		}
	}
	for _, u := range g.run.unasked {
		if u.event == id {
			all = append(all, Message{Kind: Defaulted, Head: u.label, Text: u.why})
		}
	}
	return all
}

// add appends a message, or counts it if it repeats the last one.
func (n *Node) add(m Message) {
	if i := len(n.Messages) - 1; i >= 0 {
		if m.Times = n.Messages[i].Times; m == n.Messages[i] {
			n.Messages[i].Times++
			return
		}
	}
	m.Times = 1
	n.Messages = append(n.Messages, m)
}

// input describes what happened to the node of an event. Its Kind is empty if the node did not notice, or if it is routine.
func (g *Game) input(e *sim.Event, line string) (m Message) {
	switch {
	case strings.HasPrefix(line, "crash "):
		return Message{Kind: Crashed}
	case strings.HasPrefix(line, "restart "):
		return Message{Kind: Restarted}
	case e.Kind == sim.KindRecv:
		m = Message{Kind: Received, Peers: Title(g.name(e.From))}
	case e.Kind == sim.KindTimer:
		m.Kind = Timeout
	case e.Kind == sim.KindCommand:
		m.Kind = Requested
	default:
		return m
	}
	says := g.run.says(g.run.idOf(e), e.From, e.Off, e.Len)
	if notes, _ := g.notes(e); says.Head == "" && says.Text == "" || says.Routine && notes == "" {
		return Message{}
	}
	m.Head, m.Text = g.named(says.Head), g.named(says.Text)
	return m
}

// A sending is a message with the names of its receivers.
type sending struct {
	engine.Wording
	to []string
}

// sends returns the messages of a step that match and are not routine. Those that read alike count as one.
func (g *Game) sends(e *sim.Event, match func(*sim.Effect) bool) (all []sending) {
	for f := range g.run.rec.Trace().EffectsOf(e) {
		if f.Kind != engine.Send && f.Kind != engine.SendUnsynced || !match(f) {
			continue
		}
		says := g.run.says(g.run.idOf(e), f.To, f.Off, f.Len)
		says.Head, says.Text = g.named(says.Head), g.named(says.Text)
		switch last := len(all) - 1; {
		case says.Head == "" && says.Text == "", says.Routine:
		case last >= 0 && all[last].Wording == says:
			all[last].to = append(all[last].to, g.name(f.To))
		default:
			all = append(all, sending{says, []string{g.name(f.To)}})
		}
	}
	return all
}
