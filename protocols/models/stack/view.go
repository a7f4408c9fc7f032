package stack

import (
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

const (
	panelBill = "bill"
	panelSold = "sold"
)

func statuses() []engine.Status {
	return []engine.Status{
		{Name: "serving", Shape: engine.Circle, Means: "is handling requests", AtOnce: true},
		{Name: "full", Label: "overloaded", Shape: engine.Diamond, Means: "has a full queue and rejects new requests", AtOnce: true},
		{Name: "leading", Label: "leader", Shape: engine.Double, Means: "the store that accepts writes", AtOnce: true},
		{Name: "copying", Label: "replica", Shape: engine.Square, Means: "a store that replicates the leader", AtOnce: true},
		{Name: "calling", Label: "clients", Shape: engine.Pill, Means: "clients that send requests", AtOnce: true},
	}
}

func kinds() []engine.Kind {
	return []engine.Kind{
		{Name: "OpenPage", Intent: engine.Ask, Means: "a request for a product page", Bulk: true},
		{Name: "PlaceOrder", Intent: engine.Ask, Means: "an order for one product", Bulk: true},
		{Name: "Response", Intent: engine.Yes, Means: "a page, an order confirmation or an error", Bulk: true},
		{Name: "Get", Intent: engine.Ask, Means: "reads how many of a product have been sold", Bulk: true},
		{Name: "Put", Intent: engine.Data, Means: "writes an order", Bulk: true},
		{Name: "Yes", Intent: engine.Yes, Means: "the result of a read, or the acknowledgment of a write", Bulk: true},
		{Name: "No", Intent: engine.No, Means: "a cache miss, or a rejection by a store", Bulk: true},
		{Name: "Remember", Intent: engine.Data, Means: "fills the cache after a miss", Bulk: true},
		{Name: "Copy", Intent: engine.Data, Means: "replicates the leader’s orders and serves as its heartbeat", Bulk: true},
		{Name: "Copied", Intent: engine.Ack, Means: "acknowledges replication, with the replica’s order count", Bulk: true},
		{Name: "Stand", Intent: engine.Ask, Means: "a replica’s request for votes to become leader"},
		{Name: "Follow", Intent: engine.Yes, Means: "a vote, with the voter’s orders"},
	}
}

func panels() []engine.Panel {
	return []engine.Panel{
		{Name: panelBill, Label: "cost", Kind: engine.LedgerPanel, Legend: "dollars per month"},
		{Name: panelSold, Label: "orders", Kind: engine.TablePanel, Legend: "the number of orders that each component has recorded"},
		{Name: "answered", Label: "availability", Kind: engine.ChartPanel, Legend: "the success rate and p99 latency that clients see", Every: engine.Second,
			Curves: &engine.Curves{{Name: "success rate", Of: "success"}, {Name: "p99 latency", Of: "p99"}}},
	}
}

func spans() []engine.Span {
	return []engine.Span{{Name: "leads", Label: "leader", Means: "believes that it is the leader", Costs: engine.Leads, Holds: engine.SpanOf(func(s *store) (bool, engine.Time) {
		return s.leading(), 0
	})}}
}

// View draws the clients and the shop's cost.
func (v *visitors) View(view *engine.View) {
	view.Tier(0)
	view.Status("calling")
	if v.failed > 0 {
		view.Tally("% failed", v.failed)
	}
	if view.Brief() {
		return
	}
	view.Field("requests in flight", len(v.calls))
	view.Field("failed requests", v.failed)
	view.Field("orders confirmed", v.confirmed.count())
	view.Field("stale pages", len(v.stale))
	for _, part := range []struct {
		letter byte
		name   string
	}{{balancers, "balancer"}, {apps, "app"}, {caches, "cache"}, {queues, "queue"}, {stores, "store"}} {
		if n := len(v.Of(part.letter)); n > 0 {
			row := view.Row(panelBill)
			row.Name = part.name
			row.Cell(strconv.Itoa(n)+" × "+strconv.Itoa(v.Params.price(part.letter))+" "+strconv.Itoa(n*v.Params.price(part.letter)), 0, engine.Unmarked)
		}
	}
	v.confirmed.view(view, "confirmed")
}

// view adds a row with the number of orders for each item.
func (b *books) view(v *engine.View, name string) {
	row := v.Row(panelSold)
	row.Name = name
	for _, item := range products() {
		row.Cell(item+" "+strconv.Itoa(b.sold(item)), 0, engine.Unmarked)
	}
}

// View draws a balancer.
func (b *balancer) View(v *engine.View) {
	v.Tier(1)
	v.Status("serving")
	b.caller.view(v)
}

// view shows which nodes the caller is skipping.
func (a *caller[J]) view(v *engine.View) {
	if len(a.unavailable) == 1 {
		v.Tally("skipping %", a.unavailable[0].Node)
	} else if len(a.unavailable) > 1 {
		v.Tally("skipping % nodes", len(a.unavailable))
	}
	v.Field("requests in flight", len(a.calls))
}

// View draws an app and its queue.
func (a *app) View(v *engine.View) {
	v.Tier(2)
	v.Status("serving")
	a.caller.view(v)
	if n := len(a.station.Queue()); n > 0 {
		v.Tally("% queued", n)
		if n >= a.Params.Backlog {
			v.Status("full")
		}
	}
	v.Field("busy workers", a.station.Busy())
	if len(a.Of(stores)) == 0 {
		a.own.view(v, a.ID.String())
	}
}

// View draws a cache with its pages.
func (c *cache) View(v *engine.View) {
	v.Tier(3)
	v.Status("serving")
	v.Tally("%", say.Count(len(c.pages), "page", "pages"))
	if v.Brief() {
		return
	}
	row := v.Row(panelSold)
	row.Name = c.ID.String()
	for _, item := range products() {
		if sold, has := c.pages[item]; has {
			row.Cell(item+" "+strconv.Itoa(sold), 0, engine.Doubtful)
		} else {
			row.Cell("", 0, engine.Unmarked)
		}
	}
}

// View draws a queue and its backlog.
func (q *queue) View(v *engine.View) {
	v.Tier(3)
	v.Status("serving")
	if n := len(q.orders); n > 0 {
		v.Tally("%", orderCount(n))
	}
}

// View draws a store with its orders.
func (s *store) View(v *engine.View) {
	v.Tier(4)
	switch {
	case len(s.station.Queue()) >= max(1, s.Params.Backlog):
		v.Status("full")
	case s.leading():
		v.Status("leading")
	default:
		v.Status("copying")
	}
	if len(s.Peers()) > 0 {
		v.Epoch(int64(s.Epoch))
	}
	v.Tally("%", orderCount(s.Books.count()))
	v.Field("busy workers", s.station.Busy())
	v.Field("queued requests", len(s.station.Queue()))
	v.Field("waiting for a replica", len(s.waiting))
	if !v.Brief() {
		s.Books.view(v, s.ID.String())
	}
}
