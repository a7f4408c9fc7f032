package mapreduce

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/callers"
	"quorumlab/protocols/internal/cause"
)

// heldUp is how long the other workers must wait for a slow one before it counts as a straggler.
const heldUp = 500 * engine.Millisecond

// A straggler is a slow worker whose task was the only one left in its phase.
type straggler struct {
	worker       engine.NodeID
	task         string
	alone, ended engine.Moment // ended has not happened while it is still running
	wait         engine.Duration
}

// stragglerOf returns the longest wait for a worker that is still slow, or the zero value.
func stragglerOf(a *engine.Answer) (worst straggler) {
	consider := func(s straggler) {
		answers := !callers.Apart(a, engine.ID('m', 1), s.worker)
		if a.Member(s.worker).Slow && answers && s.alone.Happened() && s.wait > max(heldUp, worst.wait) {
			worst = s
		}
	}
	completions := a.Past.Remembered(memoCompleted)
	for _, m := range a.Past.Remembered(memoHeldUp) {
		if alone := completions.Before(m).Last(nil); alone.N == 1 {
			consider(straggler{cause.Subject(m), taskIn(m), alone, m, cause.Between(alone, m)})
		}
	}
	if alone, j := completions.Last(nil), jobOf(a.Running); j.Runs && alone.N == 1 && worst.worker == 0 {
		for kind, tasks := range [][]state{j.Maps, j.Reduces} {
			for i, s := range tasks {
				if !s.Done && s.On[1] == 0 && j.Left[kind] == 1 {
					consider(straggler{worker: s.On[0], task: Task{Reduces: kind == 1, N: i + 1}.String(), alone: alone, wait: a.Since(alone)})
				}
			}
		}
	}
	return worst
}
