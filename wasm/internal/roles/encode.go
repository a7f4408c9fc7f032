package roles

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/roleplay"
	"quorumlab/wasm/bridge"
)

// object pairs up names and values.
func object(pairs ...any) (o bridge.Object) {
	for i := 0; i < len(pairs); i += 2 {
		value := pairs[i+1]
		if n, ok := value.(int); ok {
			value = int64(n)
		}
		o = append(o, bridge.Member{Name: pairs[i].(string), Value: value})
	}
	return o
}

func list[T any](items []T, encode func(T) bridge.Object) (l bridge.List) {
	for _, item := range items {
		l = append(l, encode(item))
	}
	return l
}

func declare(p *engine.Protocol, _ []string, _ string) (bridge.Object, error) {
	return object("protocol", p.Name, "title", p.Title, "guarantee", p.Roleplay.Guarantee,
		"seats", list(p.Roleplay.Seats, func(s engine.Seat) bridge.Object {
			return object("node", s.Node.String(), "name", roleplay.Title(s.Name), "role", s.Role, "job", s.Job)
		}),
		"rounds", list(p.Roleplay.Rounds, func(r engine.Round) bridge.Object { return object("title", r.Title, "intro", r.Intro) })), nil
}

// view has only the seat's own node and question until the round is over.
func view(game *roleplay.Game, seat int) (o bridge.Object) {
	if seat >= 0 {
		o = object("node", node(game.Node(seat)))
	}
	t := game.Turn()
	if t == nil {
		return append(o, object("debrief", debrief(game.Debrief(seat)))...)
	}
	turn := object("q", t.Q, "seat", t.Seat)
	if t.Seat == seat {
		turn = append(turn, object("text", t.Text, "offers", list(t.Offers, func(o *engine.Offer) bridge.Object {
			return object("option", o.Option, "label", o.Label, "detail", o.Detail)
		}))...)
	}
	return append(o, object("turn", turn)...)
}

func node(n roleplay.Node) bridge.Object {
	s := &n.Sheet
	sheet := object("lines", list(s.Lines, line), "footer", s.Footer, "footerNote", s.FooterNote, "footerMark", string(s.FooterMark),
		"footerIcon", string(s.FooterIcon), "status", s.Status, "brief", s.Brief)
	return object("seat", n.Seat, "down", n.Down, "sheet", sheet, "messages", list(n.Messages, func(m roleplay.Message) bridge.Object {
		return object("kind", string(m.Kind), "peers", m.Peers, "head", m.Head, "text", m.Text, "times", m.Times, "current", m.Current)
	}))
}

func line(l *engine.Line) bridge.Object {
	return object("name", l.Name, "note", l.Note, "mark", string(l.Mark), "chips", list(l.Chips, func(c *engine.Chip) bridge.Object {
		return object("text", c.Text, "note", c.Note, "style", string(c.Style), "mark", string(c.Mark), "epoch", c.Epoch)
	}))
}

func debrief(d *roleplay.Debrief) bridge.Object {
	return object("verdict", string(d.Verdict), "label", d.Label, "title", d.Title, "text", d.Text,
		"violations", list(d.Violations, func(v roleplay.Violation) bridge.Object { return object("name", v.Name, "text", v.Title) }),
		"nodes", list(d.Nodes, node),
		"steps", list(d.Steps, func(s roleplay.Step) bridge.Object {
			return object("at", int64(s.At), "lead", s.Lead, "text", s.Text, "kind", string(s.Kind), "seat", s.Seat)
		}),
		"lessons", list(d.Lessons, func(l roleplay.Lesson) bridge.Object {
			return object("kind", string(l.Kind), "seat", l.Seat, "lead", l.Lead, "text", l.Text)
		}),
		"rewind", d.Rewind, "scenario", d.Scenario)
}
