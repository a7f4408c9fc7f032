package saga

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/kit/wal"
)

// A deed is what a service has done for one order.
type deed struct {
	Order   Order
	Says    Answer // to the step; 0: it was never asked for
	Done    int    // how often the step has taken effect: once, unless a mistake is switched on
	Amended int    // how often the amends have
	Closed  bool   // amends were asked for: from now on the step is refused, however late its request comes
	Sold    bool   // of a chair: the order is over
	Seen    int    // of a chair: how many customers were told that it is gone while it was held
}

// held is whether the step has an effect that stands.
func (d *deed) held() int { return d.Done - d.Amended }

// repeated reports whether the step or its compensation has taken effect more than once.
func (d *deed) repeated() bool { return d.Done > 1 || d.Amended > 1 }

// totals are running sums over a service's deeds, so that invariants need not walk them after every step.
type totals struct {
	held, taken int64 // steps that stand, and their price
	repeats     int64 // deeds that are repeated
}

// add counts a deed in, or, with sign −1, out.
func (t *totals) add(d *deed, sign int64) {
	t.held += sign * int64(d.held())
	t.taken += sign * int64(d.held()) * d.Order.Price
	if d.repeated() {
		t.repeats += sign
	}
}

// A card is what a customer owes.
type card struct {
	Customer engine.NodeID
	Owes     int64
}

// books are what a service must not forget.
type books struct {
	Deeds  []deed // by order; they are the idempotency keys too, and never forgotten
	Cards  []card // of Payment: by customer
	Till   int64  // of Payment: what the shop has taken
	Left   int64  // of Inventory: chairs in stock; of Shipping: places on the lorry
	First  int64  // what that was at first
	Misled int    // customers who were told that a chair is gone that came back
	Outbox outbox // published, and not acknowledged, or about to be published; the first that happened first
}

func (b *books) find(n uint32) (int, bool) {
	if last := len(b.Deeds) - 1; last >= 0 { // recent orders usually have consecutive numbers
		if i := last - int(b.Deeds[last].Order.N) + int(n); i >= 0 && i <= last && b.Deeds[i].Order.N == n {
			return i, true
		}
	}
	return slices.BinarySearchFunc(b.Deeds, n, func(d deed, n uint32) int { return int(d.Order.N) - int(n) })
}

// owes is what a customer has to pay.
func (b *books) owes(c engine.NodeID) int64 {
	for _, x := range b.Cards {
		if x.Customer == c {
			return x.Owes
		}
	}
	return 0
}

func (b *books) setOwes(x card) {
	i, had := slices.BinarySearchFunc(b.Cards, x.Customer, func(c card, id engine.NodeID) int { return int(c.Customer) - int(id) })
	if !had {
		b.Cards = order.Insert(b.Cards, i, card{})
	}
	b.Cards[i] = x
}

// An entry is a record of a service's log: what a deed and the books come to by it, so that carrying it out twice changes
// nothing.
type entry struct {
	Deed       deed // none where its order has no number
	Owes, Till int64
	Left       int64
	Misled     int
	Outbox     outbox
}

// open reads the books: as they were at the last checkpoint, and what the log adds. It tells whether there were any.
func (b *books) open(disk *engine.Disk) (wal.Log[entry], bool) {
	log, had := wal.Open[entry](disk, b)
	for _, e := range log {
		b.redo(e)
	}
	return log, had
}

// redo carries out an entry: when it is written, and again after a crash.
func (b *books) redo(e entry) {
	b.Till, b.Left, b.Misled, b.Outbox = e.Till, e.Left, e.Misled, slices.Clone(e.Outbox)
	if e.Deed.Order.N == 0 {
		return
	}
	i, had := b.find(e.Deed.Order.N)
	if !had {
		b.Deeds = order.Insert(b.Deeds, i, deed{})
	}
	b.Deeds[i] = e.Deed
	if e.Owes != b.owes(e.Deed.Order.Customer) {
		b.setOwes(card{e.Deed.Order.Customer, e.Owes})
	}
}
