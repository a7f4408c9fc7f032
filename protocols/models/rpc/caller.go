package rpc

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/kit/backoff"
	crowds "quorumlab/protocols/kit/crowd"
	"quorumlab/protocols/kit/lives"
)

// A call is an RPC in flight, across all its attempts.
type call struct {
	No       int // the call ID
	To       engine.NodeID
	Ask      Ask
	Key      Key
	Until    engine.Time // the deadline for all attempts, on the caller's clock; 0 for none
	Attempts int         // sent so far
	Failures int         // attempts that failed with a retryable status
	Open     uint32      // a bit for each attempt in flight
	Paused   bool        // backing off
	Timed    bool        // it has its own deadline timer
	Pauses   backoff.Pauses
	Works    int // how many services have reported processing it

	WriteSent bool // an attempt of a charge or a put has left the caller
	InDoubt   bool // and one has failed since in a way that leaves its outcome unknown

	Op   engine.OpID // the client operation, for a client's call
	Page int         // the page, for one call of a fan-out
	Job  int         // the job, for a service's downstream call
}

func (x *call) number() int { return x.No }

// narrated reports whether a number is among the first 20, which are narrated individually.
func narrated(number int) bool { return lives.Count(number) <= 20 }

func bit(attempt int) uint32 { return 1 << (attempt % 32) }

// An owner is notified when its calls complete.
type owner interface {
	ended(x *call, as Status, now engine.Time, out *engine.Out)
}

// A caller is the client library that clients and services use: gRPC, or an HTTP client with retries.
type caller struct {
	engine.Config[Params]
	calls    []*call // in flight, sorted by ID
	lastID   int     // the ID of the last call
	attempts int
	late     int         // responses that arrived too late
	lateNow  int         // late responses since the last timely one
	inTime   engine.Time // when the last timely response arrived
	wasted   int         // work done for late responses, counted once per service
	spent    int         // retry tokens spent, in thousandths
	resets   int         // how often calls have failed because a connection was reset or refused
	throttle throttle
	stream   streamStats
	traces   []trace
	channels map[engine.NodeID]channel // those that have closed
}

// serviceAt is Of('n')[i] without making the list; 0 if there are fewer services.
func (c *caller) serviceAt(i int) engine.NodeID {
	for _, id := range c.Members {
		if id.Letter() != 'n' {
			continue
		}
		if i == 0 {
			return id
		}
		i--
	}
	return 0
}

// call starts a call.
func (c *caller) call(x *call, now engine.Time, out *engine.Out) {
	c.lastID++
	x.No = c.lastID
	if d := c.Params.Deadline; d > 0 && x.Until == 0 && c.Params.Transport == grpc {
		x.Until, x.Timed = now+engine.Time(d), true
		out.SetTimer(deadline{x.No}, d)
	}
	c.calls = append(c.calls, x)
	c.startTrace(x, now)
	c.send(x, now, out)
}

// send sends an attempt.
func (c *caller) send(x *call, now engine.Time, out *engine.Out) {
	p := &c.Params
	x.Attempts++
	x.Open |= bit(x.Attempts)
	afterConflict := x.Paused && x.Ask.Method == read
	x.Paused = false
	if c.attempts++; x.Failures > 0 || afterConflict || p.Hedge > 0 && x.Attempts > 1 {
		out.Remember(retried, string(x.Ask.Method), int64(x.To.Index()))
	}
	r := Request{Call: x.No, Attempt: x.Attempts, Ask: x.Ask, Key: x.Key}
	if p.KeyATry && x.Key.Of != 0 {
		r.Key.Try = x.Attempts
	}
	if x.Until > 0 && p.propagates() {
		r.Left = max(engine.Microsecond, engine.Duration(x.Until-now))
	}
	if p.Transport == https && p.Deadline > 0 && x.Ask.Method != subscribe {
		x.Timed = true
		out.SetTimer(deadline{x.No}, p.Deadline)
	}
	if p.Hedge > 0 && x.Attempts < p.Hedges {
		out.SetTimer(hedge{x.No}, p.Hedge)
	}
	if x.Ask.Method == subscribe {
		out.SetTimer(idle{x.No}, p.Idle)
	}
	out.Observe(Attempted{x.No, x.Job})
	if c.transmit(x.To, r, out) && (x.Ask.Method == charge || x.Ask.Method == put) {
		x.WriteSent = true
	}
	c.startSpan(x, now)
}

// handle processes the messages and timers that concern the caller's own calls.
func (c *caller) handle(o owner, in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case Response:
		delete(c.channels, in.From)
		c.handleResponse(o, e, in.Now, out)
	case Message:
		delete(c.channels, in.From)
		c.handleMessage(e, in.Now, out)
	case engine.Closed:
		c.closed(o, in.From, in.Reason, in.Now, out)
	case reconnect:
		c.reconnect(e.Service)
	case failFast:
		if x := c.find(e.Call); x != nil && x.Open&bit(e.Attempt) != 0 {
			c.handleResponse(o, Response{Call: e.Call, Attempt: e.Attempt, Status: statusUnavailable}, in.Now, out)
		}
	case turn:
		c.throttle.turn(out)
	case deadline:
		if x := c.find(e.Call); x != nil {
			c.timedOut(o, x, in.Now, out)
		}
	case again:
		if x := c.find(e.Call); x != nil {
			out.NoteOne(narrated(x.No), "% retries call % (attempt %).", c.ID, lives.Count(x.No), x.Attempts+1)
			c.send(x, in.Now, out)
		}
	case hedge:
		if x := c.find(e.Call); x != nil {
			c.hedge(o, x, in.Now, out)
		}
	case idle:
		if x := c.find(e.Call); x != nil {
			c.resumeStream(x, in.Now, out)
		}
	}
}

func (c *caller) find(number int) *call {
	if at, ok := searchByID(c.calls, number); ok {
		return c.calls[at]
	}
	return nil
}

// handleResponse handles the response to an attempt.
func (c *caller) handleResponse(o owner, e Response, now engine.Time, out *engine.Out) {
	x := c.find(e.Call)
	if x == nil || x.Open&bit(e.Attempt) == 0 {
		c.tooLate(e, now, out)
		return
	}
	x.Open &^= bit(e.Attempt)
	x.Works += e.Works
	c.lateNow, c.inTime = 0, now
	s := e.Status.asGRPC()
	c.endSpan(x, e.Attempt, s, now)
	c.throttle.record(s)
	switch {
	case s == statusOK:
		c.earn()
		if !c.continueCall(x, e, now, out) {
			c.end(o, x, s, now, out)
		}
	case s == statusAborted && x.Ask.Method == put:
		c.conflict(x, out)
	case s == statusUnavailable, s == statusExhausted, s == statusDeadlineExceeded && c.Params.Transport == https:
		c.failed(o, x, s, e.Pushback, now, out)
	default:
		c.end(o, x, s, now, out)
	}
}

// tooLate counts a response that the caller has stopped waiting for.
func (c *caller) tooLate(e Response, now engine.Time, out *engine.Out) {
	c.late++
	c.lateNow++
	c.wasted += e.Works
	out.Remember(late, "", 0)
	if c.late == 1 {
		out.Chapter("A response is too late")
	}
	if c.lateNow > 1 && crowds.Round(c.lateNow) {
		const tenth = engine.Second / 10
		out.Note("The last % responses to % were all too late. It has had no timely response for %.", c.lateNow, c.ID, engine.Duration(now-c.inTime)/tenth*tenth)
		return
	}
	out.NoteOne(narrated(e.Call) || c.late == 1, "The response to call % arrives too late: the caller has stopped waiting.", lives.Count(e.Call))
}

// continueCall sends the next step after a successful attempt, if there is one: an update's put, or the rest of a stream.
func (c *caller) continueCall(x *call, e Response, now engine.Time, out *engine.Out) bool {
	switch {
	case x.Ask.Method == read:
		x.Ask.Method, x.Ask.Version, x.Failures = put, e.Version, 0
		c.send(x, now, out)
		return true
	case x.Ask.Method == subscribe && x.Ask.First <= x.Ask.Last:
		c.resumeStream(x, now, out)
		return true
	}
	return false
}

// conflict handles a put that lost to a concurrent update: it backs off and reads the row again.
func (c *caller) conflict(x *call, out *engine.Out) {
	x.Ask.Method, x.Ask.Version = read, 0
	c.pause(x, x.Pauses.Next(c.Params.backoff(), out), out)
}

func (c *caller) pause(x *call, d engine.Dist, out *engine.Out) {
	x.Paused = true
	out.SetTimerIn(again{x.No}, d)
}

// timedOut fails a gRPC call whose deadline has expired. Over HTTP it fails only the current attempt.
func (c *caller) timedOut(o owner, x *call, now engine.Time, out *engine.Out) {
	if c.Params.Transport == https {
		if x.Open == 0 { // the attempt has its response, and the call is waiting to be retried
			return
		}
		out.NoteOne(narrated(x.No), "% times out after % with no response to call %.", c.ID, c.Params.Deadline, lives.Count(x.No))
		c.endSpan(x, x.Attempts, statusDeadlineExceeded, now)
		x.Open = 0
		c.failed(o, x, statusDeadlineExceeded, 0, now, out)
		return
	}
	out.NoteOne(narrated(x.No), "Call % exceeds its deadline, so % stops waiting.", lives.Count(x.No), c.ID)
	out.Observe(Expired{x.No, 0})
	x.Open = 0 // send no Cancel: the server either knows the deadline or gets no cancellations
	c.end(o, x, statusDeadlineExceeded, now, out)
}

// closed handles a refused or reset connection by failing the attempts in flight to that peer.
func (c *caller) closed(o owner, by engine.NodeID, reason engine.CloseReason, now engine.Time, out *engine.Out) {
	var lost []*call
	for _, x := range c.calls {
		if x.To == by && x.Open != 0 {
			lost = append(lost, x)
		}
	}
	if len(lost) > 0 {
		c.resets++
		out.NoteOne(narrated(c.resets), "%'s connection to % % with % in flight.", c.ID, by, reason.Text(), say.Count(len(lost), "call", "calls"))
	}
	c.disconnected(by, reason, out)
	for _, x := range lost {
		if at := c.find(x.No); at == nil {
			continue // it was dropped when another call of its page failed
		}
		c.endSpan(x, x.Attempts, statusUnavailable, now)
		x.Open = 0
		c.failed(o, x, statusUnavailable, 0, now, out)
	}
}

// end completes a call and notifies its owner.
func (c *caller) end(o owner, x *call, s Status, now engine.Time, out *engine.Out) {
	c.drop(x, out)
	c.endTrace(x, s, now)
	o.ended(x, s.forTransport(c.Params.Transport), now, out)
}

// drop removes a call, stops its timers and cancels its attempts in flight.
func (c *caller) drop(x *call, out *engine.Out) {
	at, _ := searchByID(c.calls, x.No)
	c.calls = removeAt(c.calls, at)
	if x.Timed {
		out.CancelTimer(deadline{x.No})
	}
	if x.Paused {
		out.CancelTimer(again{x.No})
	}
	if c.Params.Hedge > 0 {
		out.CancelTimer(hedge{x.No})
	}
	if x.Ask.Method == subscribe {
		out.CancelTimer(idle{x.No})
	}
	c.cancel(x, out)
}

// cancel abandons a call's attempts in flight, and sends Cancel for each if cancellations are propagated.
func (c *caller) cancel(x *call, out *engine.Out) {
	for a := x.Attempts; x.Open != 0 && a > 0; a-- {
		if x.Open&bit(a) != 0 && c.Params.propagates() && !c.channels[x.To].Waiting {
			out.Send(x.To, Cancel{x.No, a})
		}
		x.Open &^= bit(a)
	}
}
