package payments

import "quorumlab/protocols/engine"

type orderForm struct {
	Order string `max:"40" help:"the order; default: all orders"`
}

func goals() []engine.Goal {
	counter := func(name, help, label string, of func(*provider) int) engine.Goal {
		return engine.Measure(name, help, func(g *engine.Global, _ struct{}) (n int64) {
			for _, p := range engine.Each[*provider](g) {
				n += int64(of(p))
			}
			return n
		}).Said(label).Labeled(label).Now()
	}
	return []engine.Goal{
		engine.Measure("charges", "the number of successful charges that have not been refunded", func(g *engine.Global, f orderForm) int64 {
			if f.Order != "" {
				return int64(ledgerOf(g).orders[f.Order])
			}
			l := ledgerOf(g)
			return int64(l.charged - l.refunds)
		}).Said("charges[ for order {order}]").Labeled("charges"),
		engine.Measure("refunds", "the number of charges that have been refunded", func(g *engine.Global, _ struct{}) int64 {
			return int64(ledgerOf(g).refunds)
		}).Said("refunds").Labeled("refunds"),
		counter("replays", "how many saved results the provider has replayed since it started", "replayed results", func(p *provider) int { return p.replays }),
		counter("conflicts", "how many requests have got a 409 since the provider started", "409 responses", func(p *provider) int { return p.conflicts }),
	}
}
