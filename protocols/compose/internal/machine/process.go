package machine

import (
	"cmp"

	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/kit/lives"
)

// A Process is an instance of a service, or a population of visitors. It keeps nothing over a crash but what its guests write to disk,
// a coordinator's decisions, and the visitors' list of confirmed requests.
type Process struct {
	wiring
	guests  []any // by seat; nil where the service stands in
	stepped []int // by part: 1 + the rank of the seat that the last step changed, 0 for none, or several
	now     engine.Time

	lastID  int // of a task or a frame
	tasks   map[int]*task
	frames  map[int]*frame
	busy    int    // threads in use
	waiting []task // for a thread
	jobs    []int  // the tasks of consumers

	pools   []pool // by part
	turns   []int  // by service: requests sent to it, for round robin
	budgets map[int]int
	flights map[flight][]int
	guarded map[int]guardedCall

	coordinator

	loose     looseEnds
	abandoned map[int]running // by frame: commands that are still in flight, although their handlers have given up
	runs      int             // of `every` handlers
	warned    []int           // the calls of which the narration has said that they use a variable without a value

	Counts   Counts
	Evidence Evidence
	ledger
}

// The statuses of a Process.
const (
	Serving   = "serving"
	Saturated = "saturated" // requests wait for a thread
)

// several marks a part of which a step changed more than one node.
const several = -1

// Counts are totals since the process started.
type Counts struct {
	Succeeded, Failed, Rejected int // handlers
	Retries                     int
}

// Load is the number of threads in use, and of requests that wait for one.
func (p *Process) Load() (busy, waiting int) { return p.busy, len(p.waiting) }

// Stepped reports whether the last step changed any of a part's nodes, and which by rank; -1 for several.
func (p *Process) Stepped(part *plan.Part) (rank int, changed bool) {
	if p.stepped == nil || p.stepped[part.Index] == several {
		return -1, true
	}
	return p.stepped[part.Index] - 1, p.stepped[part.Index] != 0
}

// Configure passes new settings to the guests. New limits apply from the next request on.
func (p *Process) Configure(params any) {
	p.settings = params.(*plan.Settings)
	for i, guest := range p.guests {
		p.configure(p.machine.Seats[i], guest)
	}
}

// Step takes one input.
func (p *Process) Step(in engine.Input, out *engine.Out) {
	p.now = in.Now
	clear(p.stepped)
	if seat := p.machine.SeatFor(in.Scope); seat != nil {
		in.Scope = in.Scope[len(seat.Guest.Scope):]
		if in.From == p.machine.ID { // a timer
			in.From = seat.ID
		} else {
			in.From = p.plan.Machine(in.From).Seats[0].ID
		}
		p.deliver(seat, &in, out)
		return
	}
	switch e := in.Event.(type) {
	case engine.Start:
		p.start(e, out)
	case engine.Closed:
		p.closed(p.plan.Machine(in.From), in.Reason, out)
		if p.loose.closed(in.From); in.Reason == engine.Refused {
			p.surveyed(in.From, Backlog{Round: p.Audit.survey.Round}, out)
		}
	case ServiceRequest:
		p.accept(task{Origin: fromService, Peer: in.From, Number: e.Number}, &e.Payload, out)
	case ServiceResponse:
		p.answered(e.Number, e.Payload.Value, e.Failure, true, out)
	case resume:
		p.resume(e.Frame, out)
	case redeliver:
		p.redeliver(e.Task, out)
	case periodic:
		id := p.runID()
		p.admit(task{Origin: fromTimer, Handler: e.Step, Vars: vars{ID: id, Key: id}}, out)
	case Visit:
		p.visit(in.Op, e, out)
	case Audit:
		p.startAudit(in.Op, e, out)
	case Survey:
		if out.Send(in.From, p.backlog(e.Round)); e.First {
			p.flush(e.Doubted, out)
		}
	case Flush:
		out.Send(in.From, Flushed{})
	case Flushed:
		p.loose.flushed(in.From)
	case Backlog:
		p.surveyed(in.From, e, out)
	case surveyDue:
		p.surveyDue(out)
	}
}

func (p *Process) start(e engine.Start, out *engine.Out) {
	parts := len(p.plan.Parts)
	*p = Process{wiring: p.wiring, now: p.now, lastID: lives.Begin(e, out), guests: make([]any, len(p.machine.Seats)), stepped: make([]int, parts),
		tasks: map[int]*task{}, frames: map[int]*frame{}, pools: make([]pool, parts), turns: make([]int, len(p.plan.Services)),
		budgets: map[int]int{}, flights: map[flight][]int{}, guarded: map[int]guardedCall{}, abandoned: map[int]running{}}
	p.confirmed = engine.Records[confirmation](e.Disk, diskConfirmed)
	for i, seats := range p.machine.Outlets {
		p.pools[i].Connections = make([]connection, len(seats))
	}
	for i, seat := range p.machine.Seats {
		if seat.Use != plan.Front && seat.Use != plan.Back {
			p.guests[i] = p.newGuest(seat)
			p.run(seat, &engine.Input{Event: e}, out)
		}
	}
	p.startCoordinator(e.Disk, out)
	for _, h := range p.machine.Service.Periodic {
		out.SetTimerIn(periodic{h.Index}, h.Time)
	}
}

// deliver gives an input to a seat's guest, or handles it where the service stands in for a proxy's client or host.
func (p *Process) deliver(seat *plan.Seat, in *engine.Input, out *engine.Out) {
	if p.guests[seat.Index] != nil {
		p.run(seat, in, out)
		return
	}
	m, carries := in.Event.(Proxied)
	if !carries {
		m.Message = in.Event
	}
	switch t := seat.Part.Kind.Gate.Read(m.Message); {
	case t.IsRequest:
		p.accept(task{Origin: fromProxy, Seat: seat.Index, Peer: in.From, Number: t.ID}, &m.Payload, out)
	case t.IsResponse:
		p.answered(t.ID, m.Payload.Value, t.Failure, t.FromHost, out)
	case t.Reply != nil:
		send(seat, in.From, t.Reply, out)
	}
}

// closed handles the end of the connections to another machine: the guests hear of it, and the requests sent to it fail.
func (p *Process) closed(other *plan.Machine, reason engine.CloseReason, out *engine.Out) {
	for i, seat := range p.machine.Seats {
		if other.Service == nil && other.Seats[0].Part == seat.Part && seat.Part.Protocol.Assumes.Connections && p.guests[i] != nil {
			p.run(seat, &engine.Input{Event: engine.Closed{}, From: other.Seats[0].ID, Reason: reason}, out)
		}
	}
	var asked []int
	for id, f := range p.frames { // order: sorted below
		if f.Peer == other.ID {
			asked = append(asked, id)
		}
	}
	order.Numbers(asked)
	how := " was refused or reset"
	if reason == engine.TimedOut || reason == engine.ConnectTimedOut {
		how = " timed out"
	}
	for _, id := range asked {
		p.finish(id, "the connection to "+other.Name+how, out)
	}
}

// TCPOptions returns the options of the client that connects to a part's server.
func (p *Process) TCPOptions(peer engine.NodeID) engine.TCPOptions {
	other := p.plan.Machine(peer)
	for i, guest := range p.guests {
		if d, ok := guest.(engine.Dialer); ok && other.Service == nil && other.Seats[0].Part == p.machine.Seats[i].Part {
			return d.TCPOptions(other.Seats[0].ID)
		}
	}
	return engine.TCPOptions{}
}

// run steps a guest. What it has for the service is taken out of its effects, and handled afterwards.
func (p *Process) run(seat *plan.Seat, in *engine.Input, out *engine.Out) {
	if mark := &p.stepped[seat.Part.Index]; *mark == 0 {
		*mark = seat.Rank + 1
	} else if *mark != seat.Rank+1 {
		*mark = several
	}
	in.Now = p.now
	taken := make([]handoff, 0, 4)
	guest := p.guests[seat.Index].(engine.Node)
	effects, _ := out.Host(voice(seat, guest, in, out), guest, in)
	for i := range effects {
		e := &effects[i]
		h := handoff{kind: e.Kind, op: e.Op, body: e.Body}
		switch sends, times := e.Kind == engine.Send || e.Kind == engine.SendUnsynced, e.Kind == engine.SetTimer || e.Kind == engine.CancelTimer; {
		case e.Kind == engine.Observe:
			attribute(seat, e)
			continue
		case sends && seat.Use != plan.Inline:
			address(seat, e)
			continue
		case times && seat.Use == plan.Consumer:
			p.disown(seat, e.Body)
			isJob := false
			if e.Work {
				h.key, h.value, isJob = guest.(engine.Worker).Job(e.Body)
			}
			if !isJob {
				continue
			}
		case !sends && e.Kind != engine.Return && e.Kind != engine.Invoke:
			continue
		}
		taken, e.Kind = append(taken, h), 0
	}
	if len(taken) > 0 {
		out.Compact()
	}
	for i := range taken {
		switch h := &taken[i]; h.kind {
		case engine.Return:
			p.returned(seat, h.op, h.body, out)
		case engine.SetTimer:
			p.admit(task{Origin: fromConsumer, Handler: seat.Handler.Index, Seat: seat.Index, Timer: h.body, Vars: vars{ID: h.value, Key: cmp.Or(h.key, h.value)}}, out)
		case engine.Send, engine.SendUnsynced:
			p.fromBreaker(seat, h.body, out)
		}
	}
}

// A handoff is a guest's effect that is meant for the service.
type handoff struct {
	kind       engine.EffectKind
	op         engine.OpID
	body       any
	key, value string // of a consumer's job
}

// View shows the threads and the totals.
func (p *Process) View(v *engine.View) {
	if v.Status(Serving); len(p.waiting) > 0 {
		v.Status(Saturated)
	}
	if v.Brief() {
		return
	}
	v.Field("in flight", p.busy)
	v.Field("waiting for a thread", len(p.waiting))
	v.Field("succeeded", p.Counts.Succeeded)
	v.Field("failed", p.Counts.Failed)
	v.Field("rejected", p.Counts.Rejected)
	v.Field("retries", p.Counts.Retries)
}
