package machine

import (
	"cmp"
	"slices"
	"strconv"

	"quorumlab/protocols/compose/internal/design"
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
)

// saysFail is the failure of a fail statement without a reason.
const saysFail = "the handler returned an error"

// A frame is a statement in progress. Functions that take a frame's ID do nothing if it has finished or been canceled.
type frame struct {
	Step, Parent, Task int
	Children           []int

	Next    int    // the next statement of its block
	InElse  bool   // the block is its else
	Count   int    // retry: attempts that failed; parallel: branches left; each: values done; transaction: its phase
	Failure string // parallel: the first

	Values     []string      // each
	Peer       engine.NodeID // ask: the machine that has the request
	For        string        // call, transaction: the $id of its task, while a command of it is in flight
	Connection int           // transaction: 1 + the index of the connection that it holds

	Cause  Cause // try: of the failure that led to its else
	Writes []int // call: its own, in Evidence.Writes; transaction: those that take effect when it commits
}

func (p *Process) newFrame(step *plan.Step, parent, task int) int {
	p.lastID++
	p.frames[p.lastID] = &frame{Step: step.Index, Parent: parent, Task: task}
	if f := p.frames[parent]; f != nil {
		f.Children = append(f.Children, p.lastID)
	}
	return p.lastID
}

// begin starts a statement.
func (p *Process) begin(step *plan.Step, parent, task int, out *engine.Out) {
	id := p.newFrame(step, parent, task)
	f, v := p.frames[id], &p.tasks[task].Vars
	switch step.Verb {
	case design.Fail:
		if v.Pass == everyBranch {
			p.finish(id, "", out)
		} else {
			failure := cmp.Or(step.Reason, saysFail)
			p.noteFail(f, step, failure)
			p.finish(id, failure, out)
		}
	case design.Work:
		out.Work(resume{id}, step.Time)
	case design.Wait:
		out.SetTimerIn(resume{id}, step.Time)
	case design.Call, design.Transaction:
		if step.Others != nil {
			p.beginGlobal(id, step, v.ID, out)
		} else {
			p.enqueue(id, step.Part, out)
		}
	case design.Ask:
		p.ask(id, step, v, out)
	case design.Guard:
		p.guard(id, step, v, out)
	case design.SingleFlight:
		p.joinFlight(id, step, v, out)
	case design.Parallel:
		f.Count = len(step.Body)
		for _, branch := range step.Body {
			if p.frames[id] != nil {
				p.begin(branch, id, task, out)
			}
		}
	case design.Each:
		f.Values, f.Next = v.Values[:min(len(v.Values), step.N)], len(step.Body)
		p.advance(id, out)
	case design.Missing:
		f.InElse = v.It != "" && v.Pass != everyBranch
		p.advance(id, out)
	case design.Above:
		n, _ := strconv.Atoi(v.It)
		f.InElse = n <= step.N && v.Pass != everyBranch
		p.advance(id, out)
	case design.Timeout:
		out.SetTimerIn(resume{id}, step.Time)
		p.advance(id, out)
	case design.Retry:
		p.earnRetries(step)
		p.advance(id, out)
	default:
		p.advance(id, out)
	}
}

// advance starts the next statement of a frame's block.
func (p *Process) advance(id int, out *engine.Out) {
	f := p.frames[id]
	step := p.plan.Steps[f.Step]
	block := step.Body
	if f.InElse {
		block = step.Else
	}
	if f.Next == len(block) && f.Count < len(f.Values) {
		p.tasks[f.Task].Vars.store(step, f.Values[f.Count:f.Count+1])
		f.Next, f.Count = 0, f.Count+1
	}
	if f.Next == len(block) {
		p.blockEnded(id, "", out)
		return
	}
	f.Next++
	p.begin(block[f.Next-1], id, f.Task, out)
}

// blockEnded is called when a frame's block has run to its end, or one of its statements has failed.
func (p *Process) blockEnded(id int, failure string, out *engine.Out) {
	f := p.frames[id]
	if t := p.tasks[f.Task]; failure != "" && t.Origin == fromVisit && !p.isRejection(failure) {
		t.InDoubt = true
	}
	switch step := p.plan.Steps[f.Step]; {
	case step.Others != nil && failure == "":
		p.prepareNext(id, out)
	case step.Verb == design.Transaction && failure == "":
		p.commit(id, step.Part, out)
	case step.Verb == design.Retry && failure != "" && p.retry(id, step, failure, out):
	case step.Verb == design.Try && failure != "" && !f.InElse:
		p.reportTask(FellBack, p.tasks[f.Task], failure)
		p.tasks[f.Task].Vars.store(step, nil)
		f.Cause = p.tasks[f.Task].causeOf(failure)
		p.tasks[f.Task].Vars.Blind = f.Cause.Kind == Fault
		f.InElse, f.Next = true, 0
		p.advance(id, out)
	case (step.Verb == design.Missing || step.Verb == design.Above) && failure == "" && !f.InElse && p.tasks[f.Task].Vars.Pass == everyBranch:
		f.InElse, f.Next = true, 0
		p.advance(id, out)
	default:
		p.finish(id, failure, out)
	}
}

// isRejection reports whether a failure is the reason of a fail statement.
func (p *Process) isRejection(failure string) bool {
	return slices.ContainsFunc(p.plan.Steps, func(s *plan.Step) bool { return s.Reason == failure })
}

// resume handles a frame's timer.
func (p *Process) resume(id int, out *engine.Out) {
	if p.branches[id] != nil {
		p.resolve(id, out)
	} else if p.scanners[id] != nil {
		p.scan(id, out)
	}
	f := p.frames[id]
	if f == nil {
		return
	}
	switch step := p.plan.Steps[f.Step]; step.Verb {
	case design.Retry:
		p.advance(id, out)
	case design.Timeout:
		p.loose.TimedOut = true
		p.finish(id, "it timed out after "+step.Time.String(), out)
	default:
		p.finish(id, "", out)
	}
}

// finish ends a statement, and goes on with the one around it. failure is "" for success.
func (p *Process) finish(id int, failure string, out *engine.Out) {
	f := p.frames[id]
	if f == nil {
		return
	}
	if failure == "" && p.plan.Steps[f.Step].Verb == design.Transaction {
		p.noteCommit(f)
	}
	p.discard(id, out)
	parent := p.frames[f.Parent]
	if f.Parent == 0 {
		p.end(f.Task, failure, out)
		return
	}
	if parent == nil {
		return
	}
	parent.Children = slices.DeleteFunc(parent.Children, func(child int) bool { return child == id })
	switch {
	case p.plan.Steps[parent.Step].Verb == design.Parallel:
		if parent.Count--; parent.Failure == "" {
			parent.Failure = failure
		}
		if parent.Count == 0 {
			p.finish(f.Parent, parent.Failure, out)
		}
	case failure == "":
		p.advance(f.Parent, out)
	default:
		p.blockEnded(f.Parent, failure, out)
	}
}

// discard removes a frame and cancels the statements inside it. What they have already sent still takes effect.
func (p *Process) discard(id int, out *engine.Out) {
	f := p.frames[id]
	if f == nil {
		return
	}
	if delete(p.frames, id); f.For != "" {
		p.abandoned[id] = running{f.For, f.Step}
	}
	for _, child := range f.Children {
		p.discard(child, out)
	}
	switch step := p.plan.Steps[f.Step]; {
	case step.Verb == design.Timeout:
		out.CancelTimer(resume{id})
	case f.For != "" && step.Verb == design.Call && step.Part.Kind.Locks != nil:
		p.cancelWait(id, step.Part, out)
	case step.Others != nil:
		p.abortGlobal(id, out)
	case f.Connection != 0:
		p.release(step.Part, f.Connection-1, f.Count != committed, out)
	}
}

// ask sends a request to another service, through its proxy if it has one. Proxies or instances take turns, and a retry goes to another one.
func (p *Process) ask(id int, step *plan.Step, v *vars, out *engine.Out) {
	service, payload := step.Service, Payload{step.Route.Value, v.ID, v.Key, v.It}
	machines := service.Machines
	if service.Proxy != nil {
		machines = service.Proxy.Servers
	}
	t, turn := p.tasks[p.frames[id].Task], p.turns[service.Index]
	p.turns[service.Index]++
	if machines[turn%len(machines)].ID == t.Asked {
		turn++
	}
	to := machines[turn%len(machines)]
	p.frames[id].Peer, t.Asked = to.ID, to.ID
	p.reportAsk(t, to.ID)
	if service.Proxy == nil {
		out.Send(to.ID, ServiceRequest{id, payload})
	} else {
		send(p.machine.Outlets[service.Proxy.Index][0], to.Seats[0].ID, Proxied{service.Proxy.Kind.Gate.Request(id), payload}, out)
	}
}

// answered finishes an ask. fromService says that a failure is the service's own response, and not its proxy's.
func (p *Process) answered(id int, value, failure string, fromService bool, out *engine.Out) {
	if f := p.frames[id]; f != nil && failure == "" {
		var values []string
		if value != "" {
			values = []string{value}
		}
		p.tasks[f.Task].Vars.store(p.plan.Steps[f.Step], values)
	} else if f != nil && fromService {
		p.tasks[f.Task].Cause = Cause{Kind: Relayed, Failure: failure}
	}
	p.finish(id, failure, out)
}
