package payments

import (
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/audit"
)

// keyCharged is the fact that a request with an idempotency key has led to a charge.
type keyCharged struct {
	Key               string
	Charge            int
	Accepted, Expires engine.Time
}

// keyMonitor remembers each key's last charge, whatever the provider does.
type keyMonitor struct{ Last map[string]keyCharged }

func (m *keyMonitor) Observe(_ engine.NodeID, fact any) error {
	f := fact.(keyCharged)
	if last, seen := m.Last[f.Key]; seen && f.Accepted < last.Expires {
		return engine.Violated("the key %s created both %s and %s", f.Key, chargeID(last.Charge), chargeID(f.Charge))
	}
	if m.Last == nil {
		m.Last = map[string]keyCharged{}
	}
	m.Last[f.Key] = f
	return nil
}

func monitors() []engine.Monitor {
	return []engine.Monitor{{Name: "idempotency", Title: "A key creates at most one charge until it expires",
		Counterpart: engine.Counterpart{Counter: "duplicate-writes",
			OnlyCounter: "This covers only requests with the same unexpired key. Without one, a retry charges the order again."},
		New: func() engine.Observer { return &keyMonitor{} }}}
}

func invariants() []engine.Invariant {
	return []engine.Invariant{{Name: "refund-once", Title: "A charge is refunded at most once", Check: func(g *engine.Global) error {
		for _, p := range engine.Each[*provider](g) {
			if p.refunds != len(p.refunded) {
				return engine.Violated("%d refunds were paid for %s", p.refunds, say.Count(len(p.refunded), "charge", "charges"))
			}
		}
		return nil
	}}}
}

// paymentFor returns the successful payment that an operation's result names, or nil if the ledger doesn't have it.
func (l *ledger) paymentFor(op *engine.Op, result Charged) *payment {
	number, _ := strconv.Atoi(strings.TrimPrefix(result.ID, "ch_"))
	if number < 1 || number > len(l.payments) {
		return nil
	}
	p, asked := &l.payments[number-1], op.In.(Charge)
	if p.Status != statusOK || asked.Order != "" && asked.Order != p.Charge.Order || asked.Amount != p.Charge.Amount {
		return nil
	}
	return p
}

func lostCharges(g *engine.Global, ops []engine.Op) (harm []engine.Harm) {
	l := ledgerOf(g)
	for i := range ops {
		if c, ok := ops[i].Out.(Charged); ok && l.paymentFor(&ops[i], c) == nil {
			harm = append(harm, engine.Harm{Op: ops[i].ID, Text: c.ID + " was acknowledged, but the provider does not have it"})
		}
	}
	return harm
}

// keepOrders is [engine.Audit.Keep]. It keeps the orders that a client has named itself and given up on.
func keepOrders(n engine.Node) any {
	if c, ok := n.(*client); ok && len(c.gaveUp) > 0 {
		return c.gaveUp
	}
	return nil
}

// orderOf returns the order of a charge that names one. If the client named it, that is known only once the client has given up.
func orderOf(g *engine.Global, o *engine.Op) (order string, known bool) {
	charge, charges := o.In.(Charge)
	if order = charge.Order; !charges || order != "" {
		return order, order != ""
	}
	if c, up := engine.Find[*client](g, o.Client); up {
		order = c.gaveUp[o.ID]
	}
	for i := 0; order == "" && i < len(g.Past); i++ {
		order = g.Past[i].Kept.(map[engine.OpID]string)[o.ID]
	}
	return order, order != ""
}

// failedCharges finds charges that went through although their clients gave up, unless a later request has learned of them.
func failedCharges(g *engine.Global, ops []engine.Op) []engine.Harm {
	l := ledgerOf(g)
	order := func(o *engine.Op) (string, bool) {
		if charge, _ := o.In.(Charge); o.Refused() || charge.Card == declinedCard {
			return "", false
		}
		return orderOf(g, o)
	}
	return audit.FailedEffects(ops, order, func(order string) int { return l.orders[order] })
}

// doubleCharges reports each order with several charges, at its first operation that is known.
func doubleCharges(g *engine.Global, ops []engine.Op) (harm []engine.Harm) {
	l := ledgerOf(g)
	if l.doubled == 0 {
		return nil
	}
	first := map[string]engine.OpID{}
	for i := len(ops) - 1; i >= 0; i-- {
		if order, ok := orderOf(g, &ops[i]); ok {
			first[order] = ops[i].ID
		} else if result, ok := ops[i].Out.(Charged); ok {
			if p := l.paymentFor(&ops[i], result); p != nil {
				first[p.Charge.Order] = ops[i].ID
			}
		}
	}
	reported := map[string]bool{}
	for i := range l.payments {
		if order := l.payments[i].Charge.Order; l.orders[order] > 1 && !reported[order] {
			reported[order] = true
			harm = append(harm, engine.Harm{Op: first[order], Text: say.Sprintf("order %s was charged %d times", engine.Plain(order), l.orders[order])})
		}
	}
	return harm
}
