package saga

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/kit/wal"
)

// A service does one step of every order, and makes amends for it: Payment, Inventory or Shipping.
type service struct {
	engine.Config[Params]
	books
	sums  totals
	log   wal.Log[entry]
	fails int // how many requests more it can't carry out
}

// Step is one input.
func (s *service) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		s.start(e, out)
	case Request:
		s.serve(in.From, e, out)
	case Event:
		s.react(in.From, e, out)
	case Ack:
		s.acked(e, out)
	case relay:
		s.Outbox.publish(s.ID, s.Params.Again, out)
	case StockRequest:
		s.show(in.From, e, out)
	case Fail:
		s.fails = e.Times
		if e.Times == 1 {
			out.Note("% starts failing: its next request will return an error.", s.ID)
		} else {
			out.Note("% starts failing: its next % requests will return an error.", s.ID, e.Times)
		}
		out.Return(in.Op, Failing{})
	case Truck:
		s.setRoom(e.Room, out)
		out.Return(in.Op, truckChanged{})
	}
}

// setRoom changes the truck's capacity. Log records don't hold that, so it takes a checkpoint.
func (s *service) setRoom(room int64, out *engine.Out) {
	saved := s.books
	if s.Params.NoOutbox {
		saved.Outbox = nil
	}
	s.log.Checkpoint(&saved, out) // first, because after a torn write, recovery would apply the old records to the new capacity
	s.First, s.Left = s.First+room-s.Left, room
	changed := saved
	changed.First, changed.Left = s.First, s.Left
	out.Persist(wal.Checkpoint, &changed)
	if room == 0 {
		out.Note("%'s truck is full. No other service knows that yet.", s.ID)
	} else {
		out.Note("%'s truck now has room for %.", s.ID, say.Count(room, "parcel", "parcels"))
	}
}

func (s *service) start(e engine.Start, out *engine.Out) {
	had := false
	if s.log, had = s.open(e.Disk); !had {
		switch stepOf(s.ID) {
		case Reserving:
			s.First = s.Params.Chairs
		case Shipping:
			s.First = s.Params.Places
		}
		s.Left = s.First
		out.Persist(wal.Checkpoint, &s.books)
	}
	for i := range s.Deeds {
		s.sums.add(&s.Deeds[i], 1)
	}
	if e.Restart {
		s.back(had, out)
	}
}

// back says what a service finds when it starts again.
func (s *service) back(had bool, out *engine.Out) {
	switch {
	case !had:
		out.Remember(wipedTopic, "", 0)
		out.Note("% restarts with an empty disk and has no record of any order.", s.ID)
	case len(s.Outbox) > 0:
		s.Outbox.waits(s.ID, out)
		out.SetTimer(relay{}, s.Params.Relay)
	default:
		out.Note("% restarts and recovers its state from disk. It has no events to publish.", s.ID)
	}
}

// serve carries out a request of the order service.
func (s *service) serve(from engine.NodeID, e Request, out *engine.Out) {
	says := Failed
	if s.fails > 0 {
		s.fail(e.Order, out)
	} else {
		var d deed
		if d, says = s.do(e.Order, e.Step, e.Amends, out); d.Order.N != 0 {
			s.write(d, e.Order, out)
		}
	}
	out.Send(from, Reply{e.Order.N, e.Step, e.Amends, says})
}

func (s *service) fail(o Order, out *engine.Out) {
	s.fails--
	out.Note("% fails to process % because of a transient error. Nothing changes.", s.ID, o.name())
	remember(out, memoFailed, o)
}

// do does the step for an order, or makes amends for it, and gives what is to be written of that: nothing where it was done
// before.
func (s *service) do(o Order, step Step, amends bool, out *engine.Out) (deed, Answer) {
	i, known := s.find(o.N)
	d := deed{Order: o}
	if known {
		d = s.Deeds[i]
	}
	switch {
	case step == Confirming:
		if d.Sold {
			out.Aside("% has already marked the chair for % as sold.", s.ID, o.name())
			return deed{}, Done
		}
		d.Sold = true
		out.Note("% marks the chair for % as sold, which releases the semantic lock.", s.ID, o.name())
		return d, Done
	case amends:
		return s.amend(d, out)
	}
	return s.perform(d, out)
}

// perform does the step, once: an order that comes again is known by its number.
func (s *service) perform(d deed, out *engine.Out) (deed, Answer) {
	o, name, why := d.Order, d.Order.name(), s.refusal(d.Order)
	switch {
	case d.Closed:
		if why != "" || decide(out, lateDecision, o, optDecline, func(q *engine.Question) { s.wordLate(q, o) }) == optDecline {
			out.Note("% rejects a late % request for %, which it has already compensated.", s.ID, stepOf(s.ID).String(), name)
			return deed{}, Refused
		}
		out.Note("% accepts a late request for %, which it has already compensated.", s.ID, name)
		d.Closed = d.Amended > 0 // if the compensation comes again, it now has something to undo
	case d.Says != 0:
		switch s.onDuplicate(d, out) {
		case optRepeat:
			out.Note("% recognizes the idempotency key for % and does not repeat the step.", s.ID, name)
			remember(out, memoRepeated, o)
			return deed{}, d.Says
		case optDecline:
			out.Note("% declines % although it has already done the step, which stays in effect.", s.ID, name)
			remember(out, memoDeclined, o)
			return d, Refused
		}
		if why == "" && s.Params.NoKeys {
			out.Note("% cannot tell that the request for % is a duplicate, so it executes it again.", s.ID, name)
		} else if !s.Params.NoKeys {
			out.Note("% treats the repeated request for % as a new one.", s.ID, name)
		}
	case why == "" && decide(out, stepDecision, o, optDo, func(q *engine.Question) { s.wordStep(q, o) }) == optDecline:
		why = "it chooses to decline"
		remember(out, memoDeclined, o)
	}
	if why != "" {
		out.Note("% rejects %: %.", s.ID, name, why)
		out.Chapter("% rejects %", s.ID, name)
		remember(out, memoRejected, o)
		d.Says = Refused
		return d, Refused
	}
	d.Says = Done
	d.Done++
	s.change(&d, 1)
	s.tell(&d, out)
	remember(out, memoCommitted, o)
	return d, Done
}

// onDuplicate decides what to do with a request that the service has already responded to. A rejection is always repeated.
func (s *service) onDuplicate(d deed, out *engine.Out) string {
	if d.Says != Done {
		return optRepeat
	}
	own := optRepeat
	if s.Params.NoKeys {
		own = optDo
	}
	return decide(out, duplicateDecision, d.Order, own, func(q *engine.Question) { s.wordDuplicate(q, d.Order) })
}

// refusal says why the service can't do its step for an order; "" when it can.
func (s *service) refusal(o Order) string {
	switch stepOf(s.ID) {
	case Paying:
		if s.owes(o.Customer)+o.Price > s.Params.Credit {
			return "the charge exceeds the card's credit limit"
		}
	case Reserving:
		if s.Left == 0 {
			return "chairs are out of stock"
		}
	case Shipping:
		if s.Left == 0 {
			return "the truck is full"
		}
	}
	return ""
}

// change is what the step does to the books, or, with −1, the amends.
func (s *service) change(d *deed, by int64) {
	switch stepOf(s.ID) {
	case Paying:
		s.setOwes(card{d.Order.Customer, s.owes(d.Order.Customer) + by*d.Order.Price})
		s.Till += by * d.Order.Price
	default:
		s.Left -= by
	}
}

func (s *service) tell(d *deed, out *engine.Out) {
	switch name := d.Order.name(); stepOf(s.ID) {
	case Paying:
		out.Note("% charges $% to %'s card for %.", s.ID, d.Order.Price, d.Order.Customer, name)
	case Reserving:
		out.Note("% reserves a chair for %, leaving % in stock.", s.ID, name, s.Left)
	case Shipping:
		out.Note("% ships the parcel for %. This step cannot be undone.", s.ID, name)
	}
}

// onCompensation decides what to do with a request for the compensation: optUndo, optRecord or optSkip.
func (s *service) onCompensation(d deed, out *engine.Out) string {
	switch {
	case d.Done > 0:
		own := optUndo
		if d.Closed && !s.Params.RefundsMore {
			own = optSkip
		}
		return decide(out, compensationDecision, d.Order, own, func(q *engine.Question) { s.wordCompensation(q, d) })
	case d.Closed:
		return optSkip
	case d.Says == Refused:
		return optRecord
	}
	chosen := decide(out, earlyDecision, d.Order, optRecord, func(q *engine.Question) { s.wordEarly(q, d.Order) })
	if chosen == optUndo && stepOf(s.ID) == Shipping {
		return optRecord // Shipping has no compensating transaction to run
	}
	return chosen
}

// amend makes amends for the step, once. Where it was never done nothing is to be undone, and it never will be done.
func (s *service) amend(d deed, out *engine.Out) (deed, Answer) {
	name := d.Order.name()
	if stepOf(s.ID) == Shipping && d.Done > 0 {
		out.Note("% cannot recall the parcel for %: it has already shipped.", s.ID, name)
		remember(out, memoTooLate, d.Order)
		return deed{}, Refused
	}
	switch chosen := s.onCompensation(d, out); {
	case chosen == optRecord:
		out.Note("% has nothing to undo for %. It records the compensation so that it can reject a late request.", s.ID, name)
		d.Closed = true
		return d, Done
	case chosen == optUndo:
	case d.Closed:
		out.Note("% has already compensated % and does not repeat it.", s.ID, name)
		return deed{}, Done
	case d.Done == 0:
		out.Note("% has nothing to undo for %, and keeps no record of the compensation.", s.ID, name)
		return deed{}, Done
	default:
		out.Note("% reports % as compensated, but leaves its % in effect.", s.ID, name, stepOf(s.ID).String())
		remember(out, memoSkipped, d.Order)
		return d, claimed
	}
	d.Closed = true
	d.Amended++
	s.change(&d, -1)
	remember(out, memoCompensated, d.Order)
	if stepOf(s.ID) == Paying {
		out.Note("% refunds $% to % to compensate %.", s.ID, d.Order.Price, d.Order.Customer, name)
		out.Chapter("The card is refunded")
	} else {
		out.Note("% compensates % by releasing its chair, leaving % in stock.", s.ID, name, s.Left)
		out.Chapter("The chair is released")
		s.Misled, d.Seen = s.Misled+d.Seen, 0
	}
	if out.Observes() {
		out.Observe(Amended{d.Order.N, stepOf(s.ID)})
	}
	return d, Done
}

// write puts what has changed into the log: a deed, where there is one, the books, and what is to be published.
func (s *service) write(d deed, o Order, out *engine.Out) {
	e := entry{Deed: d, Owes: s.owes(o.Customer), Till: s.Till, Left: s.Left, Misled: s.Misled, Outbox: s.Outbox}
	if s.Params.NoOutbox {
		e.Outbox = nil
	}
	unwritten := s.Outbox
	e.Outbox = append([]Event(nil), e.Outbox...)
	s.log.Append(e, out)
	if i, had := s.find(d.Order.N); had {
		s.sums.add(&s.Deeds[i], -1)
	}
	s.sums.add(&d, 1)
	s.redo(e)
	if s.log.Full(len(s.Deeds)) {
		s.log.Checkpoint(&s.books, out)
	}
	s.Outbox = unwritten
}

// show tells a customer how many chairs there are. What is held for an order under way may come back.
func (s *service) show(from engine.NodeID, e StockRequest, out *engine.Out) {
	pending := int64(0)
	for i := range s.Deeds {
		d := &s.Deeds[i]
		if d.held() <= 0 || d.Sold {
			continue
		}
		if s.Params.Pending {
			pending++
		} else if s.Left == 0 {
			d.Seen++
		}
	}
	out.Note("% reports the stock level to %: %.", s.ID, from, chairs(s.Left, pending))
	out.Send(from, StockReply{e.Op, s.Left, pending})
}
