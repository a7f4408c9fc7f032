package payments

import "quorumlab/protocols/engine"

// A provider serves the API.
type provider struct {
	engine.Config[Params]
	ledger
	waiting map[int]caller // for the card network, by payment

	replays, conflicts int // since it started
}

type caller struct {
	From engine.NodeID
	Call int
}

func (p *provider) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		p.start(e, out)
	case CreateCharge:
		p.create(caller{in.From, e.Call}, e.Charge, in.Now, out)
	case CreateRefund:
		out.Send(in.From, p.refund(e, in.Now, out))
	case cardNetwork:
		p.decide(e.Charge, out)
	case ListCharges:
		out.Send(in.From, Response{Call: e.Call, Order: e.Order, Status: statusOK, Count: p.orders[e.Order]})
		out.Stays()
	case engine.Closed: // a charge goes on without its client
		out.Stays()
	}
}

func (p *provider) start(e engine.Start, out *engine.Out) {
	p.ledger, p.waiting = readLedger(e.Disk), map[int]caller{}
	if p.Params.KeysInMemory {
		clear(p.keys)
		clear(p.refundKeys)
	}
	for i := range p.payments {
		if p.payments[i].Status == 0 {
			out.Note("% resumes %, which was at the card network when it crashed.", p.ID, chargeID(i+1))
			out.Work(cardNetwork{i + 1}, p.Params.NetworkTime)
		}
	}
}

func (p *provider) write(r record, out *engine.Out) {
	out.Append(diskJournal, &r)
	p.apply(&r)
}

func (p *provider) create(from caller, c Charge, now engine.Time, out *engine.Out) {
	if now < p.refundKeys[c.IdempotencyKey].Expires {
		out.Note("% returns 400: the key % was first used for a refund.", p.ID, c.IdempotencyKey)
		out.Send(from.From, Response{Call: from.Call, Order: c.Order, Status: statusMismatch})
		return
	}
	if number := p.keys[c.IdempotencyKey]; number != 0 {
		switch first := &p.payments[number-1]; {
		case first.Status != 0 && now >= first.Expires:
			out.Note("The key % has expired, so % treats the request as new.", c.IdempotencyKey, p.ID)
		case first.Status != 0 || !p.Params.NoKeyLock:
			out.Send(from.From, p.repeat(from.Call, c, number, out))
			return
		}
	}
	p.write(record{Payment: payment{Charge: c, Accepted: now, Expires: now + engine.Time(p.Params.KeyTTL)}}, out)
	number := len(p.payments)
	p.waiting[number] = from
	out.Aside("% sends % for order % to the card network.", p.ID, chargeID(number), c.Order)
	out.Work(cardNetwork{number}, p.Params.NetworkTime)
}

// repeat returns the response to a request whose key belongs to an earlier payment.
func (p *provider) repeat(call int, c Charge, number int, out *engine.Out) Response {
	r := Response{Call: call, Order: c.Order}
	switch first := &p.payments[number-1]; {
	case first.Charge != c:
		out.Note("% returns 400: the key % was first used with other parameters.", p.ID, c.IdempotencyKey)
		r.Status = statusMismatch
	case first.Status == 0:
		out.Note("% returns 409: the first request with the key % is still in progress.", p.ID, c.IdempotencyKey)
		r.Status = statusConflict
		p.conflicts++
	default:
		out.Note("% has seen the key %, so it replays the result of % and charges nothing.", p.ID, c.IdempotencyKey, chargeID(number))
		r.Status, r.Charge, r.Replayed = first.Status, number, true
		p.replays++
		out.Remember(replayed, c.Order, int64(number))
	}
	return r
}

func (p *provider) decide(number int, out *engine.Out) {
	p.write(record{Decided: number}, out)
	paid := &p.payments[number-1]
	if paid.Status == statusOK {
		out.Remember(charged, paid.Charge.Order, int64(number))
	}
	switch c := &paid.Charge; {
	case paid.Status == statusDeclined:
		out.Note("The card network declines % for order %.", chargeID(number), c.Order)
	case p.orders[c.Order] > 1:
		out.Note("% charges order % again, as %. The order now has % charges.", p.ID, c.Order, chargeID(number), p.orders[c.Order])
	default:
		out.Aside("% charges order %, as %.", p.ID, c.Order, chargeID(number))
	}
	if key := paid.Charge.IdempotencyKey; key != "" && paid.Status == statusOK {
		out.Observe(keyCharged{key, number, paid.Accepted, paid.Expires})
	}
	if to, waits := p.waiting[number]; waits {
		delete(p.waiting, number)
		out.Send(to.From, Response{Call: to.Call, Order: paid.Charge.Order, Status: paid.Status, Charge: number})
	}
}

// View shows the provider's totals.
func (p *provider) View(v *engine.View) {
	v.Tier(1)
	if v.Status("idle"); p.pending > 0 {
		v.Status("charging")
	}
	v.Tally("% charged", p.charged)
	if v.Brief() {
		return
	}
	v.Field("at the card network", p.pending)
	v.Field("orders charged more than once", p.doubled)
	if p.refunds > 0 {
		v.Field("refunds", p.refunds)
	}
	v.Field("replayed results", p.replays)
	v.Field("conflicts", p.conflicts)
}
