package saga

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
	"quorumlab/protocols/kit/wal"
)

// A phase is how far an order is.
type phase uint8

const (
	doing phase = iota + 1
	amending
	done
	cancelled
)

func (p phase) String() string {
	return [...]string{"none", "in progress", "compensating", "completed", "canceled"}[p]
}

func (p phase) over() bool { return p >= done }

// A job is an order as the order service has it.
type job struct {
	Order Order
	Op    engine.OpID // the customer's wish to buy
	Phase phase
	At    Step   // orchestrated: whose answer it waits for
	Top   Step   // the last step that amends are made for
	Why   string // it was cancelled
	Back  bool   // the customer took it back, and gets the money even where the parcel is gone
	Kept  bool   // the parcel is gone, and the chair with it
	Tries int    // how often the step was asked for, in this life of the order service
	Times []stretch
}

// A stretch is what one step, or its amends, took: in milliseconds of the order service's clock. Says is 0 while it waits.
type stretch struct {
	Step     Step
	Amends   bool
	Says     Answer
	From, To int
}

// confirmed reports whether the saga log shows that every step took effect. A parcel that can't be recalled has shipped.
func (j *job) confirmed() bool {
	for step := Paying; step <= Shipping; step++ {
		if !slices.ContainsFunc(j.Times, func(t stretch) bool {
			return t.Step == step && (t.Says == Done && !t.Amends || t.Says == Refused && t.Amends)
		}) {
			return false
		}
	}
	return true
}

// passed reports whether the orchestrator has gone on to a later step, or has completed the order.
func (j *job) passed(step Step) bool {
	return j.Phase == done || slices.ContainsFunc(j.Times, func(t stretch) bool { return t.Step > step && !t.Amends })
}

// desk is what the order service must not forget.
type desk struct {
	Jobs   []job // by number, from o1 on
	Outbox outbox
}

// A page is a record of the saga log: a job as it then is, and what is to be published.
type page struct {
	Job    job
	Outbox outbox
}

// orders is the order service: it takes orders, and, in an orchestrated saga, sees each of them through.
type orders struct {
	engine.Config[Params]
	desk
	log  wal.Log[page]
	base int // order numbers count from here: 0 unless a disk was lost
}

// Step is one input.
func (s *orders) Step(in engine.Input, out *engine.Out) {
	now := int(in.Now / engine.Time(engine.Millisecond))
	switch e := in.Event.(type) {
	case engine.Start:
		s.start(e, now, out)
	case PlaceOrder:
		s.place(in.From, e.Op, now, out)
	case CancelOrder:
		s.cancel(in.From, e.Op, now, out)
	case Reply:
		s.hear(in.From, e, now, out)
	case again:
		s.insist(e.Order, now, out)
	case Event:
		s.learn(in.From, e, out)
	case Ack:
		if _, ok := s.Outbox.take(s.ID, e, out); ok {
			s.write(nil, out)
		}
	case relay:
		s.Outbox.publish(s.ID, s.Params.Again, out)
	}
}

// start takes up what a crash interrupted: each order whose end is not in the log.
func (s *orders) start(e engine.Start, now int, out *engine.Out) {
	s.load(e.Disk)
	if e.LostDisk {
		out.Remember(wipedTopic, "", 0)
	}
	if len(s.Jobs) > 0 {
		s.base = lives.Began(int(s.Jobs[0].Order.N))
	} else if e.LostDisk {
		s.base = lives.Begin(e, out) // the other services keep the lost orders' numbers as idempotency keys
	}
	open := 0
	for i := range s.Jobs {
		j := &s.Jobs[i]
		if j.Tries = 0; j.Phase.over() || j.At == 0 {
			continue
		}
		open++
		key := " with the same idempotency key"
		if s.Params.NoKeys {
			key = ""
		}
		out.Note("% restarts. Its saga log ends at % for %, so it resends that request%.", s.ID, j.At.request(j.Phase == amending), j.Order.name(), key)
		out.Chapter("The saga resumes")
		remember(out, memoResumed, j.Order)
		s.ask(j, now, out)
	}
	if len(s.Outbox) > 0 {
		out.SetTimer(relay{}, s.Params.Relay)
	}
	if e.Restart && open == 0 {
		s.back(e.Disk, out)
	}
}

// load reads the last checkpoint and replays the log.
func (s *orders) load(disk *engine.Disk) {
	s.log, _ = wal.Open[page](disk, &s.desk)
	for _, p := range s.log {
		s.redo(p)
	}
}

// back says what the order service finds when it starts again and conducts nothing.
func (s *orders) back(disk *engine.Disk, out *engine.Out) {
	i := slices.IndexFunc(s.Jobs, func(j job) bool { return !j.Phase.over() })
	switch {
	case disk.Empty():
		out.Note("% restarts with an empty disk and has no record of any order.", s.ID)
	case len(s.Outbox) > 0:
		s.Outbox.waits(s.ID, out)
	case i >= 0:
		out.Note("% restarts and is still waiting for the outcome of %.", s.ID, s.Jobs[i].Order.name())
	default:
		out.Note("% restarts with no order in progress.", s.ID)
	}
}

func (s *orders) redo(p page) {
	s.Outbox = slices.Clone(p.Outbox)
	p.Job.Times = slices.Clone(p.Job.Times)
	if n := lives.Count(int(p.Job.Order.N)); n > len(s.Jobs) {
		s.Jobs = append(s.Jobs, p.Job)
	} else if n > 0 {
		s.Jobs[n-1] = p.Job
	}
}

// write puts a job as it is now into the saga log. nil: only the outbox has changed.
func (s *orders) write(j *job, out *engine.Out) {
	p := page{Outbox: slices.Clone(s.Outbox)}
	if s.Params.NoOutbox {
		p.Outbox = nil
	}
	if j != nil {
		p.Job = *j
		p.Job.Times = slices.Clone(j.Times)
	}
	s.log.Append(p, out)
	if s.log.Full(len(s.Jobs)) {
		saved := desk{s.Jobs, p.Outbox}
		s.log.Checkpoint(&saved, out)
	}
}

// place takes an order. One that comes again is answered as it was, once it is over.
func (s *orders) place(from engine.NodeID, op engine.OpID, now int, out *engine.Out) {
	if j := s.jobOf(from, op); j != nil {
		if j.Phase.over() {
			out.Note("% resends the outcome of % to %.", s.ID, j.Order.name(), from)
			s.answer(j, out)
		} else {
			out.Aside("% is still in progress.", j.Order.name())
		}
		return
	}
	o := Order{uint32(s.base + len(s.Jobs) + 1), from, s.Params.Price}
	s.Jobs = append(s.Jobs, job{Order: o, Op: op, Phase: doing, Times: []stretch{{Step: Ordering, Says: Done, From: now, To: now}}})
	j := &s.Jobs[len(s.Jobs)-1]
	remember(out, memoPlaced, o)
	if s.Params.Style == choreographed {
		out.Note("% creates pending order % for % and adds OrderPlaced to its %.", s.ID, o.name(), from, s.Params.eventStore())
		s.Outbox = append(s.Outbox, Event{o, OrderPlaced})
		out.SetTimer(relay{}, s.Params.Relay)
		s.write(j, out)
		return
	}
	out.Note("% creates pending order % for % and starts the saga by sending Charge to Payment.", s.ID, o.name(), from)
	s.next(j, now, out)
}

func (s *orders) jobOf(c engine.NodeID, op engine.OpID) *job {
	for i := len(s.Jobs) - 1; i >= 0; i-- {
		if s.Jobs[i].Order.Customer == c && s.Jobs[i].Op == op {
			return &s.Jobs[i]
		}
	}
	return nil
}

// find returns the order with a number. If that was lost with the disk, it says so and returns nil.
func (s *orders) find(n uint32, out *engine.Out) *job {
	if i := int(n) - s.base - 1; i >= 0 && i < len(s.Jobs) {
		return &s.Jobs[i]
	}
	out.Note("% has no record of % and ignores the message.", s.ID, nameOf(n))
	return nil
}

// answer tells the customer how the order has ended.
func (s *orders) answer(j *job, out *engine.Out) {
	out.Send(j.Order.Customer, OrderOver{j.Op, j.Phase == cancelled, j.Why})
}

// end is the last entry of an order.
func (s *orders) end(j *job, p phase, out *engine.Out) {
	j.Phase, j.At = p, 0
	remember(out, memoEnded, j.Order)
	if p == done {
		if s.Params.Style == choreographed || j.confirmed() {
			out.Note("% marks % as completed: it is paid for and shipped.", s.ID, j.Order.name())
		} else {
			out.Note("% marks % as completed, although not every service has replied Done.", s.ID, j.Order.name())
		}
		if len(s.Jobs) == 1 { // later orders are routine
			out.Chapter("Order % completes", j.Order.name())
		}
	} else {
		out.Note("% marks % as canceled: %.", s.ID, j.Order.name(), reason(j.Why))
		out.Chapter("Order % is canceled", j.Order.name())
	}
	out.CancelTimer(again{j.Order.N})
	s.write(j, out)
	s.answer(j, out)
}

// learn takes the event that ends a choreographed saga.
func (s *orders) learn(from engine.NodeID, e Event, out *engine.Out) {
	j := s.find(e.Order.N, out)
	if j == nil {
		out.Send(from, Ack{e.Order.N, e.What})
		return
	}
	switch {
	case j.Phase.over():
		out.Aside("% already knows the outcome of %.", s.ID, j.Order.name())
	case e.What == OrderShipped:
		s.end(j, done, out)
	default:
		if j.Why = "a later step was rejected and the payment was refunded"; e.What == PaymentRefused {
			j.Why = "the card was declined"
		}
		s.end(j, cancelled, out)
	}
	out.Send(from, Ack{e.Order.N, e.What})
}
