package payments

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/serving"
)

const shownPayments = 6

// stage draws the clients, the provider with its latest payments, and what the customers see on their statements.
func stage(s *engine.Scene) {
	var clients []*engine.Card
	for id, c := range engine.Each[*client](&s.Global) {
		card := s.Card(id, "Shop", engine.ClientIcon, 0)
		card.Fact("waiting", "%", len(c.calls))
		card.Fact("retries", "%", c.retries)
		clients = append(clients, card)
	}
	shops := serving.Pool(s, "Shops", clients)
	for id, p := range engine.Each[*provider](&s.Global) {
		card := s.Card(id, "Provider", engine.ServerIcon, 1).NodeStatus()
		p.drawPayments(card, s.Member(id).Clock)
		card.Fact("replayed", "%", p.replays)
		card.Fact("409 conflicts", "%", p.conflicts)
		s.Link(shops, card.End, engine.DataLink, "charges")

		network := s.Inset("network", "Card network", engine.DatabaseIcon, 2)
		network.Fact("in progress", "%", p.pending)
		network.Fact("charges", "%", p.charged)
		if p.refunds > 0 {
			network.Fact("refunds", "%", p.refunds)
		}
		serving.Failures(network, "double charges", p.doubled)
		s.Link(card.End, network.End, engine.DataLink, "")
		s.Thumbnail = []engine.End{card.End}
	}
}

// drawPayments lists the latest payments, newest first.
func (p *provider) drawPayments(card *engine.Card, now engine.Time) {
	table := card.Table(shownPayments, engine.Column{Name: "order", Chars: 7}, engine.Column{Name: "key", Chars: 12}, engine.Column{Name: "result", Chars: 9})
	for i := len(p.payments) - 1; i >= max(0, len(p.payments)-shownPayments); i-- {
		paid := &p.payments[i]
		key, result, mark := paid.Charge.IdempotencyKey, chargeID(i+1), engine.Committed
		if key == "" {
			key = "none"
		} else if paid.Status != 0 && now >= paid.Expires {
			key = "expired"
		}
		switch {
		case paid.Status == 0:
			result, mark = "pending", engine.Doubtful
		case paid.Status == statusDeclined:
			result, mark = "declined", engine.Unmarked
		case p.refunded[i+1]:
			result, mark = "refunded", engine.Unmarked
		case p.orders[paid.Charge.Order] > 1:
			mark = engine.Undone
		}
		table.Row(paid.Charge.Order, key, result).Cells[2].Mark = mark
	}
}
