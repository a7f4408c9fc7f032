package payments

import "quorumlab/protocols/internal/backlog"

// Backlog lists the orders whose charges the card network has yet to decide. It makes the provider a [backlog.Holder].
func (p *provider) Backlog() []backlog.Share {
	s := backlog.Share{Name: "the pending charges", Serves: true}
	for i := range p.payments {
		if p.payments[i].Status == 0 {
			s.Jobs = append(s.Jobs, p.payments[i].Charge.Order)
		}
	}
	return []backlog.Share{s}
}
