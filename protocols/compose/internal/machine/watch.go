package machine

import (
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
)

// A Watcher hears what machines do with each request. Only a replay has one, and it changes nothing. A report is valid during the call.
type Watcher interface {
	// Process is called for a service's or the visitors' machine.
	Process(m *plan.Machine, r Report)
	// Server is called after a server's guest has taken an input. The effects' addresses have not been translated yet.
	Server(seat *plan.Seat, guest engine.Node, in engine.Input, effects []engine.Effect, out *engine.Out)
	// Relayed is called for each message that a proxy passes on.
	Relayed(seat *plan.Seat, to engine.NodeID, m Proxied)
}

// Watch gives a machine's node a watcher.
func Watch(node engine.Node, w Watcher) {
	switch m := node.(type) {
	case *Server:
		m.watcher = w
	case *Process:
		m.watcher = w
	}
}

// An Action is something that a process does with a request.
type Action uint8

// The actions, and the fields of a Report that each sets besides ID.
const (
	Sent       Action = iota + 1 // a visit starts: Step
	Accepted                     // a request's handler starts: Step
	Consumed                     // a record's handler starts: Step
	AuditBegan                   // the audit starts to read the request back
	Queued                       // the request waits for a thread
	Rejected                     // the queue is full
	Asked                        // Peer
	Called                       // Seat, Op, Body
	Returned                     // Seat, Op, Body; it has no ID
	Retried                      // Failure
	FellBack                     // a try's first block failed: Failure
	Responded                    // a request's handler ends: Value, Failure
	Processed                    // a record's handler ends: Failure
	Finished                     // a visit ends: Value, Failure
	AuditEnded                   // Value, Failure, Harmed, and a Verdict as Body
	Nacked                       // a consumer gives a failed job back: Step
)

// A Report is one action of a process.
type Report struct {
	Action         Action
	Harmed         bool // the audit counts the request as lost, duplicated, or failed but applied
	ID             string
	Value, Failure string
	Step           *plan.Step
	Peer           engine.NodeID
	Seat           *plan.Seat
	Op             engine.OpID
	Body           any // a command or its result
}

// The actions with which tasks of each origin start and end. Bodies of guards and flights continue a handler, and have none.
var (
	startActions = [fromFlight + 1]Action{fromService: Accepted, fromProxy: Accepted, fromVisit: Sent, fromAudit: AuditBegan, fromConsumer: Consumed}
	endActions   = [fromFlight + 1]Action{fromService: Responded, fromProxy: Responded, fromVisit: Finished, fromConsumer: Processed}
)

// reportTask reports an action on a task, unless it is 0.
func (p *Process) reportTask(a Action, t *task, failure string) {
	if p.watcher != nil && a != 0 {
		p.watcher.Process(p.machine, Report{Action: a, ID: t.Vars.ID, Value: t.Vars.It, Failure: failure, Step: p.plan.Steps[t.Handler]})
	}
}

func (p *Process) reportAsk(t *task, to engine.NodeID) {
	if p.watcher != nil {
		p.watcher.Process(p.machine, Report{Action: Asked, ID: t.Vars.ID, Peer: to})
	}
}

// reportCall reports a client's command or its result. op is the frame that gave the command.
func (p *Process) reportCall(a Action, seat *plan.Seat, op engine.OpID, body any) {
	if p.watcher == nil {
		return
	}
	r := Report{Action: a, Seat: seat, Op: op, Body: body}
	if f := p.frames[int(op)]; f != nil && a == Called {
		r.ID = p.tasks[f.Task].Vars.ID
	} else if a == Called {
		r.ID = p.coordinatedJob(int(op))
	}
	p.watcher.Process(p.machine, r)
}

func (p *Process) reportAudit(t *task, v Verdict) {
	if p.watcher != nil {
		p.watcher.Process(p.machine, Report{Action: AuditEnded, ID: t.Vars.ID, Value: t.Vars.It, Failure: v.Unchecked, Harmed: v.Harmed(), Body: v})
	}
}
