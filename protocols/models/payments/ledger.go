package payments

import (
	"strconv"

	"quorumlab/protocols/engine"
)

const (
	diskJournal = "journal"
	diskRefunds = "refunds"
)

// A payment is a charge that the provider has accepted.
type payment struct {
	Charge            Charge
	Accepted, Expires engine.Time // Expires is for its key
	Status            int         // 0 while it is at the card network
}

// A record is an entry in the provider's journal: a new payment, or the number of one that the card network has decided.
type record struct {
	Payment payment
	Decided int
}

// A refundRecord is the result of a request for a refund: the payments that it refunded, or an error to replay.
type refundRecord struct {
	Refund   Refund
	Expires  engine.Time // for its key
	Payments []int
	Error    string
}

// A ledger is the provider's durable state. Payments are numbered from 1.
type ledger struct {
	payments []payment
	keys     map[string]int // the last payment with each key
	orders   map[string]int // successful charges of each order, less its refunds

	refunded   map[int]bool // by payment
	refundKeys map[string]refundRecord
	refunds    int

	pending, charged, doubled int // doubled counts the orders with more than one charge
}

func chargeID(number int) string { return "ch_" + strconv.Itoa(number) }

func readLedger(disk *engine.Disk) ledger {
	l := ledger{keys: map[string]int{}, orders: map[string]int{}, refunded: map[int]bool{}, refundKeys: map[string]refundRecord{}}
	for _, r := range engine.Records[record](disk, diskJournal) {
		l.apply(&r)
	}
	for _, r := range engine.Records[refundRecord](disk, diskRefunds) {
		l.applyRefund(&r)
	}
	return l
}

func (l *ledger) applyRefund(r *refundRecord) {
	if key := r.Refund.IdempotencyKey; key != "" {
		l.refundKeys[key] = *r
	}
	for _, number := range r.Payments {
		l.refunded[number] = true
		l.refunds++
		if l.orders[r.Refund.Order]--; l.orders[r.Refund.Order] == 1 {
			l.doubled--
		}
	}
}

func (l *ledger) apply(r *record) {
	if r.Decided == 0 {
		l.payments = append(l.payments, r.Payment)
		l.pending++
		if key := r.Payment.Charge.IdempotencyKey; key != "" {
			l.keys[key] = len(l.payments)
		}
		return
	}
	p := &l.payments[r.Decided-1]
	l.pending--
	if p.Charge.Card == declinedCard {
		p.Status = statusDeclined
		return
	}
	p.Status = statusOK
	l.charged++
	if l.orders[p.Charge.Order]++; l.orders[p.Charge.Order] == 2 {
		l.doubled++
	}
}

// ledgerOf returns the provider's ledger, from its disk if it is down.
func ledgerOf(g *engine.Global) *ledger {
	for i, id := range g.IDs {
		if p, up := g.Nodes[i].(*provider); up {
			return &p.ledger
		}
		if disk := g.Disk(i); id.Letter() == 'n' && disk != nil {
			l := readLedger(disk)
			return &l
		}
	}
	return &ledger{}
}
