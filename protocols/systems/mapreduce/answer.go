package mapreduce

import (
	"cmp"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
)

// Topics of [engine.Out.Remember]. The text is a worker's ID, followed by a task if there is one.
const (
	memoBackup    = "backup"
	memoCompleted = "completed" // one of the last two of its phase; the number is how many remain
	memoHeldUp    = "held-up"   // it ended its phase and had no backup
	memoFailed    = "failed"    // the number is the tasks that must run again
)

// heldUp is how long the other workers must wait for a slow one before it counts as a straggler.
const heldUp = 500 * engine.Millisecond

func remember(topic string, worker engine.NodeID, t Task, n int, out *engine.Out) {
	if out.Explains() {
		out.Remember(topic, worker.String()+" "+t.String(), int64(n))
	}
}

func taskIn(m engine.Moment) string {
	_, task, _ := strings.Cut(m.Text, " ")
	return task
}

// answer says how long jobs take, and what delayed them.
func answer(a *engine.Answer) {
	var longest, longestFinished engine.Duration
	var finished engine.Moment
	jobs, running := 0, engine.Moment{}
	for id := engine.OpID(1); int(id) <= a.History.Count(); id++ {
		if op := a.History.Op(id); op.Acknowledged() {
			jobs, finished = jobs+1, a.Past.Returned(id)
			longestFinished = max(longestFinished, cause.Between(a.Past.Called(id), finished))
		}
	}
	if j := jobOf(a.Running); j.Runs {
		running = a.Past.Called(j.Op)
	}
	longest = max(longestFinished, a.Since(running))
	backups, failures, redone := a.Past.Remembered(memoBackup), a.Past.Remembered(memoFailed), int64(0)
	for _, m := range failures {
		redone += m.N
	}
	s := stragglerOf(a)
	a.Count("Jobs finished", "%", jobs)
	a.Count("Longest job", "%", longest).When(s.worker != 0, engine.Degraded)
	a.Count("Backup tasks", "%", len(backups))
	a.Count("Tasks rescheduled", "%", redone).Noting("after failures")

	fault, now := cause.LastFault(a.Past), a.Past.Present()
	essential := a.Select(func(m engine.Member) bool { return m.Role != "worker" && (m.Down || m.Paused) })
	killed := a.Past.Actions().Last(func(m engine.Moment) bool { return engine.Is("crash", "lose")(m) && a.Member(m.Node).Role == "master" })
	switch failure := failures.From(fault).First(func(m engine.Moment) bool { return m.N > 0 }); {
	case len(a.Lost)+len(a.Duplicated)+len(a.Violations) > 0:
	case len(essential) > 0:
		a.Conclude(engine.Degraded, "Stalled", "No job can finish while % is not running", essential[0])
		a.BecauseOf(cause.Outage(a.Past.Actions(), essential[0]))
		a.Because(now, engine.At(essential[0]), "Only workers can be replaced")
	case !running.Happened() && killed.Happened() && finished.Event < killed.Event && a.History.Totals(0).Open > 0:
		a.Conclude(engine.Degraded, "Job lost", "The master has restarted, but its job is gone")
		a.Explain("It kept the job's progress only in memory, so the job has to be submitted again.")
		a.BecauseOf(killed)
		a.BecauseOf(cause.Repair(a.Past.Actions(), killed))
		a.Because(now, engine.At(killed.Node), "% has no job, so it gives out no tasks", killed.Node)
	case s.worker != 0:
		a.Conclude(engine.Degraded, "Straggler", "One slow worker, %, held up the whole job for %", s.worker, s.wait)
		a.Explain("A phase ends only with its last task, and no other worker was given a copy of it.")
		a.BecauseOf(a.Past.Actions().Last(func(m engine.Moment) bool { return m.Name == "slow" && m.Node == s.worker }))
		a.Because(s.alone, engine.At(s.worker), "Every other task of the phase is complete, and % is still running %", s.worker, s.task)
		if s.ended.Happened() && running.Event > s.ended.Event {
			a.Explain("The master has since started another job.")
		}
		a.Because(s.ended, engine.At(s.worker), "% completes %, and the phase can end", s.worker, s.task)
		a.Because(now, engine.At(s.worker), "% still answers pings, so the master keeps giving it tasks", s.worker)
	case fault.Happened() && running.Happened() && (finished.Event < fault.Event || a.Since(running) > 3*longestFinished):
		a.Conclude(engine.Degraded, "Unfinished", "The job is still running after %", a.Since(running))
		fault = cause.OfBreakdown(a.Past, finished, cause.Inside(&a.Snapshot, running.Node))
		a.BecauseOf(fault)
		explainFailure(a, failure)
		a.BecauseOf(cause.Repair(a.Past.Actions(), fault))
		j := jobOf(a.Running)
		a.Because(now, engine.At(running.Node), "% left to complete", say.Count(j.Left[0]+j.Left[1], "task is", "tasks are"))
	case fault.Happened() && finished.Event > fault.Event:
		done := firstFinish(a, fault)
		backup := backups.From(fault).First(nil)
		reexecuted := failure.Happened() && finished.Event > failure.Event
		if reexecuted {
			fault = cmp.Or(cause.OfEvent(a.Past, engine.Moment{}, failure, cause.Subject(failure), failure.Node), fault)
		}
		switch a.BecauseOf(fault); {
		case failure.Happened() && !reexecuted:
			a.Conclude(engine.Good, "Re-executing", "% went silent, and the job continues without it", cause.Subject(failure))
			explainFailure(a, failure)
			done = engine.Moment{}
		case reexecuted:
			done = firstFinish(a, failure)
			a.Conclude(engine.Good, "Re-executed", "% went silent, and the job finished after % ran again", cause.Subject(failure),
				say.Count(failure.N, "task", "tasks"))
			a.Explain("A failed worker's completed map tasks run again too, because their output is on its local disk.")
			explainFailure(a, failure)
		case backup.Happened():
			a.Conclude(engine.Good, "Backed up", "With backup tasks, the longest job took %", longest)
			a.Explain("Near the end of a phase, idle workers run copies of the remaining tasks, and the first to finish counts.")
			a.Because(backup, engine.At(cause.Subject(backup)), "% starts a backup of %", cause.Subject(backup), taskIn(backup))
		default:
			a.Conclude(engine.Good, "Finished", "Jobs keep finishing, and the longest took %", longest)
			a.Because(now, engine.AtName("Workers"), "No task has had to run again since")
		}
		if len(a.Why) < 3 {
			a.BecauseOf(cause.Repair(a.Past.Actions(), fault))
		}
		a.Because(done, "", "The last task completes, and the job finishes")
	case jobs == 1:
		a.Conclude(engine.Good, "Finished", "The job finished in %", longestFinished)
	case jobs > 1:
		a.Conclude(engine.Good, "Finished", "% jobs finished, and the longest took %", jobs, longestFinished)
	case running.Happened():
		a.Conclude(engine.Good, "Running", "The first job is running")
	}
}

func firstFinish(a *engine.Answer, since engine.Moment) engine.Moment {
	for id := engine.OpID(1); int(id) <= a.History.Count(); id++ {
		if op, m := a.History.Op(id), a.Past.Returned(id); op.Acknowledged() && m.Event > since.Event {
			return m
		}
	}
	return engine.Moment{}
}

func explainFailure(a *engine.Answer, m engine.Moment) {
	a.Because(m, "", "% gives up on %, and reschedules %", m.Node, cause.Subject(m), say.Count(m.N, "task", "tasks"))
}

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
		answers := !cause.Silence(a.Past.Actions(), s.worker).Happened()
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
