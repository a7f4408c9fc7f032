package machine

import (
	"slices"

	"quorumlab/protocols/compose/internal/design"
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/backlog"
)

// redeliveryPause is how long a consumer waits before it rejects a failed job, or handles it again. The jobs after it wait too.
const redeliveryPause = engine.Second

// An origin says who waits for a task.
type origin uint8

const (
	fromService origin = iota
	fromProxy
	fromVisit
	fromAudit
	fromConsumer
	fromTimer
	fromGuard  // the body of a guard, which goes on if the handler gives up on it
	fromFlight // the body of a single-flight, likewise
)

// A task is one run of a handler.
type task struct {
	Origin  origin
	Handler int // a step
	Root    int // its outermost frame
	Vars    vars
	Asked   engine.NodeID // the machine that its last ask went to
	InDoubt bool          // fromVisit: a statement has failed with something other than a rejection
	Cause   Cause         // of its last failure that was not a fault
	Visit   int           // fromVisit: its index in Evidence.Visits

	Verdict *Verdict // fromAudit: what is known so far

	Op     engine.OpID   // fromVisit, fromAudit
	Seat   int           // fromProxy, fromConsumer, fromGuard
	Peer   engine.NodeID // fromService, fromProxy
	Number int           // fromService, fromProxy, fromGuard: the ID to answer with
	Caller int           // fromGuard: the guard's frame
	Timer  any           // fromConsumer: what tells the consumer that the job is done; nil once it has given the job up
}

// vars are a task's variables. The slices are never changed in place, so a copy is independent.
type vars struct {
	ID, Key, It, Token string
	Values             []string // all that the last call returned
	Named              []variable
	Blind              bool // $it is empty because of a fault that a try has caught

	Pass     pass
	Readings []reading // in an audit
}

type variable struct{ Name, Value string }

func (v *vars) value(name string) string {
	switch name {
	case "id":
		return v.ID
	case "key":
		return v.Key
	case "it":
		return v.It
	case "token":
		return v.Token
	}
	for _, n := range slices.Backward(v.Named) {
		if n.Name == name {
			return n.Value
		}
	}
	return ""
}

// unset returns a variable of a call that no statement has given a value, or "". $it is empty after any miss, so it doesn't count.
func (v *vars) unset(call *plan.Step) string {
	for _, name := range call.Variables {
		if name != "it" && v.value(name) == "" && !slices.ContainsFunc(v.Named, func(n variable) bool { return n.Name == name }) {
			return name
		}
	}
	return ""
}

// store keeps the result of a step.
func (v *vars) store(step *plan.Step, values []string) {
	v.Blind = false
	if v.It, v.Values = "", values; len(values) > 0 {
		v.It = values[0]
	}
	if v.Pass != noPass && (step.Verb == design.Call || step.Verb == design.Ask) {
		v.Readings = append(slices.Clip(v.Readings), reading{step.Index, v.It})
	}
	if step.As != "" {
		v.Named = append(slices.Clip(v.Named), variable{step.As, v.It})
	}
}

// accept takes a request from another service.
func (p *Process) accept(t task, payload *Payload, out *engine.Out) {
	t.Handler, t.Vars = p.machine.Service.Route(payload.Route).Index, vars{ID: payload.ID, Key: payload.Key, It: payload.Value}
	p.admit(t, out)
}

// needsThread reports whether a task counts toward the service's threads. Consumers and timers have their own.
func (t *task) needsThread() bool { return t.Origin <= fromVisit }

// admit starts a task, queues it or rejects it.
func (p *Process) admit(t task, out *engine.Out) {
	limits := p.settings.Limits[p.machine.Service.Index]
	switch {
	case !t.needsThread() || p.busy < limits.Threads:
		if t.needsThread() {
			p.busy++
		}
		p.lastID++
		id := p.lastID
		if p.tasks[id] = &t; t.Origin == fromConsumer {
			p.jobs = append(p.jobs, id)
		}
		p.reportTask(startActions[t.Origin], &t, "")
		p.launch(id, out)
	case len(p.waiting) < limits.Queue:
		p.reportTask(Queued, &t, "")
		p.waiting = append(p.waiting, t)
	default:
		p.Counts.Rejected++
		p.reportTask(Rejected, &t, "")
		out.Aside("% rejects %: its % threads are busy and its queue is full.", p.machine.ID, t.Vars.ID, p.busy)
		p.reply(&t, p.machine.Name+" is overloaded", out)
	}
}

// launch runs the body of a task's handler.
func (p *Process) launch(id int, out *engine.Out) {
	t := p.tasks[id]
	t.Root = p.newFrame(p.plan.Steps[t.Handler], 0, id)
	p.advance(t.Root, out)
}

// end is called when a task's outermost frame has finished.
func (p *Process) end(id int, failure string, out *engine.Out) {
	t := p.tasks[id]
	p.reportTask(endActions[t.Origin], t, failure)
	p.releaseLocks(id, t, out)
	switch {
	case t.Origin >= fromGuard || t.Origin == fromAudit:
	case failure == "":
		p.Counts.Succeeded++
	default:
		p.Counts.Failed++
		out.Aside("% fails to handle %: %.", p.machine.ID, t.Vars.ID, failure)
	}
	if failure != "" && t.Timer != nil {
		out.SetTimer(redeliver{id}, redeliveryPause)
		return
	}
	p.retire(id, failure, out)
}

// redeliver goes on after a job has failed. A consumer that can reject the job leaves the retry to its queue, which counts deliveries.
// Any other runs the handler again.
func (p *Process) redeliver(id int, out *engine.Out) {
	t := p.tasks[id]
	consumer, rejects := p.guests[t.Seat].(backlog.Rejecter)
	if !rejects {
		t.Vars = vars{ID: t.Vars.ID, Key: t.Vars.Key}
		p.launch(id, out)
		return
	}
	consumer.Reject(t.Timer)
	p.reportTask(Nacked, t, "")
	p.retire(id, "", out)
}

// retire removes a task, and gives its thread to the next.
func (p *Process) retire(id int, failure string, out *engine.Out) {
	t := p.tasks[id]
	delete(p.tasks, id)
	if t.Origin == fromConsumer {
		p.jobs = slices.DeleteFunc(p.jobs, func(job int) bool { return job == id })
	}
	p.reply(t, failure, out)
	if !t.needsThread() {
		return
	}
	for p.busy--; len(p.waiting) > 0 && p.busy < p.settings.Limits[p.machine.Service.Index].Threads; {
		next := p.waiting[0]
		p.waiting = p.waiting[1:]
		p.admit(next, out)
	}
}

func (p *Process) reply(t *task, failure string, out *engine.Out) {
	handler := p.plan.Steps[t.Handler]
	payload := Payload{handler.Target.Value, t.Vars.ID, t.Vars.Key, t.Vars.It}
	p.noteReply(t, failure)
	switch t.Origin {
	case fromService:
		out.Send(t.Peer, ServiceResponse{t.Number, payload, failure})
	case fromProxy:
		seat := p.machine.Seats[t.Seat]
		send(seat, t.Peer, Proxied{seat.Part.Kind.Gate.Response(t.Number, failure == ""), payload}, out)
	case fromVisit:
		p.visited(t, failure, out)
	case fromAudit:
		p.markInDoubt(t.Verdict)
		p.audited(t, failure, out)
	case fromConsumer:
		if seat := p.machine.Seats[t.Seat]; t.Timer != nil {
			// Through a timer of its own, so that a batch of jobs that take no time doesn't nest.
			out.SetTimer(t.Timer, 0)
			out.Effects()[len(out.Effects())-1].Key = seat.Guest.Scope
		}
	case fromTimer:
		out.SetTimerIn(periodic{t.Handler}, handler.Time)
	case fromGuard:
		p.guardedBodyEnded(t, failure, out)
	case fromFlight:
		p.landed(t, failure, out)
	}
}

// disown notes that a consumer has canceled a job's timer, or set it again. The handler goes on, but the consumer won't hear of its end.
func (p *Process) disown(seat *plan.Seat, timer any) {
	for _, id := range p.jobs {
		if t := p.tasks[id]; t.Seat == seat.Index && t.Timer == timer {
			t.Timer = nil
		}
	}
}
