package saga

import (
	"slices"

	"quorumlab/protocols/engine"
)

// The forms of goals. A field that is left out means any.
type (
	orderForm struct {
		Order string `help:"order name, such as o1 (default: any)"`
	}
	customerForm struct {
		Customer engine.NodeID `arg:"true" help:"customer, such as c1"`
	}
	noForm struct{}
)

func goals() []engine.Goal {
	inPhase := func(name, help string, in func(*job) bool) engine.Goal {
		return engine.When(name, help, func(g *engine.Global, f orderForm) bool {
			for _, s := range engine.Each[*orders](g) {
				for i := range s.Jobs {
					if j := &s.Jobs[i]; in(j) && (f.Order == "" || f.Order == j.Order.name()) {
						return true
					}
				}
			}
			return false
		})
	}
	of := func(step Step, value func(*books) int64) func(*engine.Global, noForm) int64 {
		return func(g *engine.Global, _ noForm) int64 { return value(booksOf(g, step)) }
	}
	return []engine.Goal{
		inPhase("done", "whether an order has completed", func(j *job) bool { return j.Phase == done }).
			Said("{order|an order} has completed / no order[ named {order}] has completed").
			Labeled("an order completes").Aliased("completed"),
		inPhase("cancelled", "whether an order has been canceled", func(j *job) bool { return j.Phase == cancelled }).
			Said("{order|an order} is canceled / no order[ named {order}] is canceled").
			Labeled("an order is canceled").Aliased("canceled"),
		inPhase("amending", "whether an order is being compensated", func(j *job) bool { return j.Phase == amending }).
			Said("{order|an order} is being compensated / no order[ named {order}] is being compensated").
			Labeled("compensation starts").Aliased("compensating"),
		engine.When("settled", "whether the order service is running and has no order in progress", func(g *engine.Global, _ noForm) bool {
			s, ok := engine.Find[*orders](g, Ordering.at())
			return ok && !slices.ContainsFunc(s.Jobs, func(j job) bool { return !j.Phase.over() })
		}).Said("no order is in progress / an order is in progress").Labeled("all orders finish"),
		engine.Measure("card", "balance of a customer's card; negative if the customer has been charged", func(g *engine.Global, f customerForm) int64 {
			return -booksOf(g, Paying).owes(f.Customer)
		}).Said("balance of {customer}’s card").Labeled("card balance"),
		engine.Measure("chairs", "number of chairs in stock at Inventory", of(Reserving, func(b *books) int64 { return b.Left })).
			Said("chairs in stock").Labeled("chairs in stock"),
		engine.Measure("parcels", "number of parcels shipped", of(Shipping, func(b *books) int64 { return b.First - b.Left })).
			Said("parcels shipped").Labeled("parcels shipped"),
		engine.Measure("misled", "number of dirty reads: stock checks that saw no chairs because of a reservation that was later released", of(Reserving, func(b *books) int64 { return int64(b.Misled) })).
			Said("dirty reads of the stock level").Labeled("dirty reads").Aliased("dirty-reads"),
	}
}

// booksOf are the books of the service that does a step: while it is down, those on its disk.
func booksOf(g *engine.Global, step Step) *books {
	if s, ok := engine.Find[*service](g, step.at()); ok {
		return &s.books
	}
	b := &books{}
	if i := slices.Index(g.IDs, step.at()); i >= 0 && g.Disk(i) != nil {
		b.open(g.Disk(i))
	}
	return b
}
