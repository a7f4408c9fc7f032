package machine

import (
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
)

// lockOwner returns the task that owns the locks that a task takes. A guard's body acts for the handler that waits for it.
func (p *Process) lockOwner(id int) int {
	if t := p.tasks[id]; t.Origin == fromGuard && p.frames[t.Caller] != nil {
		return p.lockOwner(p.frames[t.Caller].Task)
	}
	return id
}

// cancelWait takes an abandoned call out of the queue for a lock.
func (p *Process) cancelWait(id int, part *plan.Part, out *engine.Out) {
	p.run(p.machine.Outlets[part.Index][0], &engine.Input{Event: part.Kind.Locks.Cancel(engine.OpID(id))}, out)
}

// releaseLocks releases what a task still holds when it ends, like a deferred Unlock.
func (p *Process) releaseLocks(id int, t *task, out *engine.Out) {
	for i, part := range p.plan.Parts {
		if locks := part.Kind.Locks; locks != nil && p.machine.Outlets[i] != nil && p.plan.Steps[t.Handler].Calls&part.Set() != 0 {
			p.run(p.machine.Outlets[i][0], &engine.Input{Event: locks.Exit(id)}, out)
		}
	}
}
