package roles

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/roleplay"
	"quorumlab/wasm/internal/schema"
)

func declare(p *engine.Protocol) *schema.Roleplay {
	return &schema.Roleplay{Protocol: p.Name, Title: p.Title, Guarantee: p.Roleplay.Guarantee,
		Seats: schema.Map(p.Roleplay.Seats, func(s engine.Seat) schema.Seat {
			return schema.Seat{Node: s.Node.String(), Name: roleplay.Title(s.Name), Role: s.Role, Job: s.Job}
		}),
		Rounds: schema.Map(p.Roleplay.Rounds, func(r engine.Round) schema.RoundDecl {
			return schema.RoundDecl{Title: r.Title, Intro: r.Intro}
		}),
	}
}

// view has only the seat's own node and question until the round is over.
func view(game *roleplay.Game, seat int) *schema.RoundView {
	v := &schema.RoundView{}
	if seat >= 0 {
		v.Node = new(node(game.Node(seat)))
	}
	t := game.Turn()
	if t == nil {
		v.Debrief = debrief(game.Debrief(seat))
		return v
	}
	v.Turn = &schema.RoundTurn{Q: t.Q, Seat: t.Seat}
	if t.Seat == seat {
		v.Turn.SeatQuestion = &schema.SeatQuestion{Text: t.Text, Offers: schema.Map(t.Offers, offer)}
	}
	return v
}

func offer(o *engine.Offer) schema.SeatOffer {
	return schema.SeatOffer{Option: o.Option, Label: o.Label, Detail: o.Detail}
}

func node(n roleplay.Node) schema.SeatNode {
	s := &n.Sheet
	sheet := schema.Sheet{Lines: schema.Map(s.Lines, line), Footer: s.Footer, FooterNote: s.FooterNote, FooterMark: s.FooterMark,
		FooterIcon: string(s.FooterIcon), Status: s.Status, Brief: s.Brief}
	return schema.SeatNode{Seat: n.Seat, Down: n.Down, Sheet: sheet, Messages: schema.Map(n.Messages, message)}
}

func message(m roleplay.Message) schema.SeatMessage {
	return schema.SeatMessage{Kind: string(m.Kind), Peers: m.Peers, Head: m.Head, Text: m.Text, Times: m.Times, Current: m.Current}
}

func line(l *engine.Line) schema.SheetLine {
	return schema.SheetLine{Name: l.Name, Note: l.Note, Mark: l.Mark, Chips: schema.Map(l.Chips, chip)}
}

func chip(c *engine.Chip) schema.SheetChip {
	return schema.SheetChip{Text: c.Text, Note: c.Note, Style: string(c.Style), Mark: c.Mark, Epoch: c.Epoch}
}

func debrief(d *roleplay.Debrief) *schema.Debrief {
	return &schema.Debrief{Verdict: string(d.Verdict), Label: d.Label, Title: d.Title, Text: d.Text,
		Violations: schema.Map(d.Violations, func(v roleplay.Violation) schema.DebriefViolation {
			return schema.DebriefViolation{Name: v.Name, Text: v.Title}
		}),
		Nodes: schema.Map(d.Nodes, node),
		Steps: schema.Map(d.Steps, func(s roleplay.Step) schema.DebriefStep {
			return schema.DebriefStep{At: s.At, Lead: s.Lead, Text: s.Text, Kind: string(s.Kind), Seat: s.Seat, Responds: s.Responds}
		}),
		Lessons: schema.Map(d.Lessons, func(l roleplay.Lesson) schema.DebriefLesson {
			return schema.DebriefLesson{Kind: string(l.Kind), Seat: l.Seat, Lead: l.Lead, Text: l.Text}
		}),
		Rewind: d.Rewind, Scenario: d.Scenario}
}
