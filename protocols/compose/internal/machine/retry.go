package machine

import (
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
)

// A retry budget is a token bucket for each retry statement of an instance. It starts full. A retry takes a whole token, and each first
// attempt puts back the budget's share of one. Process.budgets holds what is missing from the bucket, in millionths of a token.
const (
	token       = 1_000_000
	bucketLimit = 10 * token
)

func (p *Process) earnRetries(step *plan.Step) {
	if spent := p.budgets[step.Index]; spent > 0 {
		p.budgets[step.Index] = max(0, spent-int(step.Policy.Budget))
	}
}

// retry schedules another attempt, and reports whether the policy allowed one.
func (p *Process) retry(id int, step *plan.Step, failure string, out *engine.Out) bool {
	f, policy := p.frames[id], &step.Policy
	request := p.tasks[f.Task].Vars.ID
	if f.Count++; f.Count == policy.Attempts {
		return false
	}
	if policy.Budget > 0 {
		if p.budgets[step.Index]+token > bucketLimit {
			out.Aside("% does not retry %: its retry budget is spent.", p.machine.ID, request)
			return false
		}
		p.budgets[step.Index] += token
	}
	pause := out.Draw(policy.Pause)
	if policy.Backoff > 0 { // full jitter
		pause += out.Draw(engine.Between(0, min(policy.Backoff<<min(f.Count-1, 20), policy.MaxBackoff)))
	}
	out.Aside("% will retry % in %: %.", p.machine.ID, request, pause, failure)
	p.Counts.Retries++
	p.reportTask(Retried, p.tasks[f.Task], failure)
	f.Next = 0
	out.SetTimer(resume{id}, pause)
	return true
}
