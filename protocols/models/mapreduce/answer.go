package mapreduce

import (
	"cmp"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/callers"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/prose"
)

// Topics of [engine.Out.Remember]. The text is a worker's ID, followed by a task if there is one.
const (
	memoBackup    = "backup"
	memoCompleted = "completed" // one of the last two of its phase; the number is how many remain
	memoHeldUp    = "held-up"   // it ended its phase and had no backup
	memoFailed    = "failed"    // the number is the tasks that must run again
	memoLostMaps  = "lost-maps" // the number is how many of those were completed map tasks
)

func remember(topic string, worker engine.NodeID, t Task, n int, out *engine.Out) {
	if out.Explains() {
		out.Remember(topic, worker.String()+" "+t.String(), int64(n))
	}
}

func taskIn(m engine.Moment) string {
	_, task, _ := strings.Cut(m.Text, " ")
	return task
}

// jobs are the durations of a run's jobs.
type jobs struct {
	finished                  engine.Moments
	shortest, longest, latest engine.Duration // of the finished ones
	slowest                   engine.OpID
	lost                      engine.Moment // the start of the last job that a crash of the master ended
	running                   engine.Moment // the start of the job that the master is running, if any
}

func jobsOf(a *engine.Answer) (all jobs) {
	for id := engine.OpID(1); int(id) <= a.History.Count(); id++ {
		op := a.History.Op(id)
		if (op.Unsure || cause.Abandoned(&a.Snapshot, op)) && !cause.Outage(a.Past.Actions().Before(a.Past.Called(id)), op.Client).Happened() {
			all.lost = a.Past.Called(id)
		}
		if !op.Acknowledged() {
			continue
		}
		all.finished = append(all.finished, a.Past.Returned(id))
		all.latest = cause.Between(a.Past.Called(id), a.Past.Returned(id))
		all.shortest = min(cmp.Or(all.shortest, all.latest), all.latest)
		if all.latest > all.longest {
			all.longest, all.slowest = all.latest, id
		}
	}
	if j := jobOf(a.Running); j.Runs {
		all.running = a.Past.Called(j.Op)
	}
	return all
}

// answer says how long jobs take, and what delayed them.
func answer(a *engine.Answer) {
	all, s, redone := jobsOf(a), stragglerOf(a), int64(0)
	for _, m := range a.Past.Remembered(memoFailed) {
		redone += m.N
	}
	a.Count("Jobs finished", "%", len(all.finished))
	longest := a.Count("Longest job", "%", max(all.longest, a.Since(all.running))).When(s.worker != 0, engine.Degraded)
	if len(all.finished) == 0 && !all.running.Happened() {
		longest.Value = "–"
	}
	a.Count("Backup tasks", "%", len(a.Past.Remembered(memoBackup)))
	a.Count("Tasks rescheduled", "%", redone).Noting("in all jobs")

	master, now, lastFinish := engine.ID('m', 1), a.Past.Present(), all.finished.Last(nil)
	essential := a.Select(func(m engine.Member) bool { return m.Role != "worker" && (m.Down || m.Paused) })
	workers := a.Select(func(m engine.Member) bool { return m.Role == "worker" && !callers.Apart(a, master, m.ID) })
	slow := slices.DeleteFunc(slices.Clone(workers), func(id engine.NodeID) bool { return !a.Member(id).Slow })
	fault := cause.LastFault(a.Past)
	overdue := fault.Happened() && all.running.Happened() && (lastFinish.Event < fault.Event || a.Since(all.running) > 3*all.shortest)
	switch {
	case len(a.Lost) > 0:
		callers.ConcludeLostDisk(a, "gfs", "result", "A job's output is stored only in the file system, which is a single node in this model.")
	case len(a.Duplicated)+len(a.Violations) > 0:
	case len(essential) > 0:
		a.Conclude(engine.Degraded, "Stalled", "No job can finish while % is not running", essential[0])
		becauseLastTask(a)
		if essential[0] == master {
			a.Because(now, engine.At(master), "Only the master assigns tasks, and nothing replaces it")
		} else {
			a.Because(now, engine.At(essential[0]), "A reduce task can't complete until % has stored its output", essential[0])
		}
	case len(workers) == 0:
		a.Conclude(engine.Degraded, "No workers", "No job can finish, because the master can't reach any worker")
		becauseLastTask(a)
		a.Because(now, engine.At(master), "% has nobody to give a task to", master)
	case all.running.Happened() && isStuck(a, workers):
		a.Conclude(engine.Degraded, "Stuck", "The job has run for %, and no worker is making progress", a.Since(all.running))
		a.Explain("A message was lost, and this model doesn't resend it. The master only reschedules the tasks of a worker that misses a ping.")
		becauseUnfinished(a)
	case s.worker != 0:
		a.Conclude(engine.Degraded, "Straggler", "One slow worker, %, held up the whole job for %", s.worker, s.wait)
		a.Explain("A phase ends only with its last task, and no other worker was given a copy of it.")
		a.Because(s.alone, engine.At(s.worker), "Every other task of the phase is complete, and % is still running %", s.worker, s.task)
		if s.ended.Happened() && all.running.Event > s.ended.Event {
			a.Explain("The master has since started another job.")
		}
		a.Because(s.ended, engine.At(s.worker), "% completes %, and the phase can end", s.worker, s.task)
		a.Because(now, engine.At(s.worker), "% still answers pings, so the master keeps giving it tasks", s.worker)
	case len(slow) > 1 && !a.Params.(Params).Backups:
		a.Conclude(engine.Degraded, "Stragglers", "% slow workers hold up the job", len(slow))
		a.Explain("A phase ends only with its last task, and without backup tasks no other worker gets a copy of it.")
		becauseLastTask(a)
		a.Because(now, engine.At(slow[0]), "% still answer pings, so the master keeps giving them tasks", prose.Nodes(slow))
	case overdue:
		a.Conclude(engine.Degraded, "Unfinished", "The job is still running after %", a.Since(all.running))
		a.Explain("The master can reach % of its %.", len(workers), say.Count(len(a.OfRole("worker")), "worker", "workers"))
		becauseUnfinished(a)
	case all.lost.Happened():
		explainLostJob(a, &all)
	case lastFinish.Happened():
		explainFinished(a, &all, len(slow) > 0)
	case all.running.Happened():
		a.Conclude(engine.Good, "Running", "The first job is running")
	}
}

// isStuck reports whether none of some workers is computing, and the master has had time to notice any that has failed.
func isStuck(a *engine.Answer, workers []engine.NodeID) bool {
	for _, id := range workers {
		if w, up := engine.Find[*worker](a.Running, id); up && w.task.N > 0 && !w.reads && w.renames == nil {
			return false
		}
	}
	ping := a.Params.(Params).Ping
	quiet := min(a.Since(a.Past.Sent(Assign{}).Last(nil)), a.Since(a.Past.Actions().Last(nil)))
	bringsWork := func(e engine.Envelope) bool {
		switch e.Body.(type) {
		case Ping, Pong:
			return false
		}
		return cause.Runs(&a.Snapshot, e.To)
	}
	return ping > 0 && quiet > 3*ping && !slices.ContainsFunc(a.Running.InFlight(), bringsWork)
}

func becauseLastTask(a *engine.Answer) {
	m := a.Past.Handled(Completed{}).Last(nil)
	if done, is := m.Value.(Completed); is {
		a.Because(m, engine.At(m.Peer), "% reports %, the last task to complete so far", m.Peer, done.Task.String())
	}
}

func becauseUnfinished(a *engine.Answer) {
	j := jobOf(a.Running)
	a.Because(a.Past.Called(j.Op), "", "The master starts the job")
	becauseLastTask(a)
	a.Because(a.Past.Present(), engine.At(engine.ID('m', 1)), "% left to complete", say.Count(j.Left[0]+j.Left[1], "task is", "tasks are"))
}

// explainLostJob covers a job that never finished, whatever became of later ones.
func explainLostJob(a *engine.Answer, all *jobs) {
	master := engine.ID('m', 1)
	a.Conclude(engine.Degraded, "Job lost", "The master has restarted, but its job is gone")
	a.Explain("It kept the job's progress only in memory, so the job has to be submitted again.")
	a.Because(all.lost, "", "% starts a job", master)
	if later := all.finished.From(all.lost); len(later) > 0 {
		a.Explain("% finished since.", say.Count(len(later), "later job has", "later jobs have"))
	}
	a.Because(a.Past.Present(), engine.At(master), "% has no record of that job, so it never finishes", master)
}

// explainFinished covers jobs that finish. slow says that a worker is slow.
func explainFinished(a *engine.Answer, all *jobs, slow bool) {
	failures := a.Past.Remembered(memoFailed)
	costs := func(m engine.Moment) bool { return m.N > 0 }
	latest := failures.Before(all.finished.Last(nil)).Last(func(m engine.Moment) bool {
		// Each job gives a dead worker another task, which is no new failure.
		earlier := failures.Before(m).Last(func(x engine.Moment) bool { return cause.Subject(x) == cause.Subject(m) && costs(x) })
		return costs(m) && a.Past.Heard(m.Node, cause.Subject(m), m).Event >= earlier.Event
	})
	failure, redone := failures.From(all.finished.Before(latest).Last(nil)).First(costs), all.finished.From(latest).First(nil)
	slowestStart, slowestEnd := a.Past.Called(all.slowest), a.Past.Returned(all.slowest)
	backup := a.Past.Remembered(memoBackup).From(slowestStart).Before(slowestEnd).First(nil)
	switch {
	case latest.Happened():
		explainRescheduling(a, failures.From(failure).Before(redone), redone)
		a.Because(redone, "", "The last task completes, and the job finishes")
		return
	case slow && backup.Happened():
		a.Conclude(engine.Good, "Backed up", "With backup tasks, the longest job took %", all.longest)
		a.Explain("Near the end of a phase, idle workers run copies of the remaining tasks, and the first to finish counts.")
		a.Because(backup, engine.At(cause.Subject(backup)), "% starts a backup of %", cause.Subject(backup), taskIn(backup))
	case 2*all.longest > 3*all.latest && cause.LastFault(a.Past).Happened():
		a.Conclude(engine.Good, "Caught up", "One job took %, but the latest took only %", all.longest, all.latest)
	case len(all.finished) == 1:
		a.Conclude(engine.Good, "Finished", "The job finished in %", all.longest)
	default:
		a.Conclude(engine.Good, "Finished", "% jobs finished, and the longest took %", len(all.finished), all.longest)
	}
	a.Because(slowestStart, "", "The master starts the job that takes longest")
	a.Because(slowestEnd, "", "The last task completes, and that job finishes")
}

// explainRescheduling covers the worker failures of one job. The first cost some tasks. finish is the end of that job.
func explainRescheduling(a *engine.Answer, failures engine.Moments, finish engine.Moment) {
	first, tasks := failures[0], int64(0)
	workers := map[engine.NodeID]bool{}
	for _, m := range failures {
		workers[cause.Subject(m)] = true
		tasks += m.N
	}
	who := cause.Subject(first).String()
	if len(workers) > 1 {
		who = say.Count(len(workers), "worker", "workers")
	}
	a.Conclude(engine.Good, "Re-executed", "The master gave up on %, rescheduled % and finished the job", who, say.Count(tasks, "task", "tasks"))
	if len(a.Past.Remembered(memoLostMaps).From(first).Before(finish)) > 0 {
		a.Explain("A failed worker's completed map tasks run again too, because their output is on its local disk.")
	} else {
		a.Explain("Only unfinished tasks had to run again.")
	}
	var later []engine.NodeID
	for _, m := range a.Past.Remembered(memoFailed).From(finish) {
		if id := cause.Subject(m); !workers[id] {
			workers[id] = true
			later = append(later, id)
		}
	}
	if len(later) > 0 {
		a.Explain("After that job, the master also gave up on %.", prose.Nodes(later))
	}
	a.Because(first, "", "% marks % as failed, and reschedules %", first.Node, cause.Subject(first), say.Count(first.N, "task", "tasks"))
	other := failures.Last(func(m engine.Moment) bool { return cause.Subject(m) != cause.Subject(first) })
	a.Because(other, "", "% gets no response from % either, and marks it as failed", other.Node, cause.Subject(other))
}
