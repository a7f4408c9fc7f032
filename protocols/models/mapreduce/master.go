package mapreduce

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/kit/lives"
)

// The master assigns tasks to workers and tracks their state.
type master struct {
	engine.Config[Params]
	job     job
	workers []workerInfo // sorted by ID
	idle    []engine.NodeID
	failed  engine.NodeID // the worker marked as failed in the last step, or 0
	starts  bool          // the job's program is still being distributed
	chart   chart
}

// A workerInfo is the master's view of a worker.
type workerInfo struct {
	ID     engine.NodeID
	Task   Task // its current task; N is 0 if idle
	Heard  bool // it has responded since the last ping
	Failed bool
}

// Master timers.
type (
	ping    struct{}
	started struct{} // all workers have the program
)

// jobsKey is the disk key of the job counter.
const jobsKey = "jobs"

// few is the most tasks or workers that are narrated individually.
const few = 24

func (m *master) Step(in engine.Input, out *engine.Out) {
	if _, is := in.Event.(Pong); is {
		m.handlePong(in.From, out)
		return
	}
	m.failed = 0
	m.chart.Now = in.Now
	switch e := in.Event.(type) {
	case engine.Start:
		m.job.N = lives.Resume(e, jobsKey, out) // GFS may have outputs of jobs from a lost disk
		for _, id := range m.Of('w') {
			m.workers = append(m.workers, workerInfo{ID: id})
		}
	case Run:
		m.run(in, e, out)
	case started:
		m.begin(out)
	case Completed:
		if h := m.findWorker(in.From); m.job.Runs && e.Job == m.job.N && h != nil {
			m.completed(h, e, out)
		}
	case Register:
		m.registered(in.From, out)
	case ping:
		m.ping(out)
	}
}

func (m *master) findWorker(id engine.NodeID) *workerInfo {
	if i := id.Index() - 1; i < len(m.workers) && m.workers[i].ID == id {
		return &m.workers[i]
	}
	for i := range m.workers { // after a worker is removed, positions and IDs differ
		if m.workers[i].ID == id {
			return &m.workers[i]
		}
	}
	return nil
}

func (m *master) run(in engine.Input, e Run, out *engine.Out) {
	m.job = newJob(m.job.N+1, in.Op, e.Text, &m.Params)
	out.Persist(jobsKey, m.job.N)
	m.chart = chart{Began: in.Now, Now: in.Now}
	if m.Params.Startup > 0 {
		m.starts = true
		out.SetTimer(started{}, m.Params.Startup)
		return
	}
	m.begin(out)
}

// begin assigns each worker its first task.
func (m *master) begin(out *engine.Out) {
	m.idle, m.starts = nil, false
	for i := range m.workers {
		h := &m.workers[i]
		h.Task, h.Heard, h.Failed = Task{}, true, false
		m.idle = append(m.idle, h.ID)
	}
	out.Note("% starts a job with % and % on %.", m.ID, say.Count(len(m.job.Maps), "map task", "map tasks"),
		say.Count(len(m.job.Reduces), "reduce task", "reduce tasks"), say.Count(len(m.workers), "worker", "workers"))
	m.ping(out)
	m.schedule(out)
}

// schedule assigns tasks to idle workers until either run out.
func (m *master) schedule(out *engine.Out) {
	for m.job.Runs && !m.starts && (len(m.idle) > 0 || m.preempt(out)) {
		t, backup, ok := m.job.next(&m.Params)
		if !ok {
			return
		}
		id := m.idle[0]
		m.idle = m.idle[1:]
		s, a := m.job.state(t), Assign{Job: m.job.N, Task: t, Backup: backup, Outputs: len(m.job.Reduces)}
		if t.Reduces {
			a.Sources = m.job.sources(t.N)
		} else {
			a.Words = slices.Clone(split(m.job.Words, t.N, len(m.job.Maps)))
		}
		m.job.Begun++
		if backup {
			m.job.Backups++
			if m.job.Backups == 1 {
				m.chapter("Backup tasks start", out)
			}
			s.On[1] = id
			remember(memoBackup, id, t, 0, out)
			out.NoteOne(m.few(), "% assigns % a backup of %, which is still running on %.", m.ID, id, t.String(), s.On[0])
		} else {
			s.On[0] = id
		}
		m.findWorker(id).Task = t
		if m.charts() {
			m.chart.begin(id, t, backup)
		}
		out.Send(id, a)
	}
}

// chapter marks a turning point in the first job. Later jobs would repeat it.
func (m *master) chapter(title string, out *engine.Out) {
	if m.job.N == 1 {
		out.Chapter("%", title)
	}
}

// charts reports whether the master records a chart, which it does unless pings are disabled.
func (m *master) charts() bool { return m.Params.Ping > 0 }

func (m *master) few() bool {
	return len(m.workers) <= few && len(m.job.Maps)+len(m.job.Reduces) <= 2*few
}

func (m *master) completed(h *workerInfo, e Completed, out *engine.Out) {
	if h.Failed {
		m.readmit(h, out)
	}
	if h.Task == e.Task {
		h.Task = Task{}
		m.chart.end(h.ID)
		m.idle = append(m.idle, h.ID)
	}
	s, kind := m.job.state(e.Task), e.Task.kind()
	if s.Done {
		out.NoteOne(m.few(), "% also completes %, but % finished first.", h.ID, e.Task.String(), s.By)
		if m.Params.AddsOutputs && s.By != h.ID {
			s.Also = h.ID
		}
	} else {
		s.Done, s.By, s.Reduces = true, h.ID, e.Reduces
		m.job.Left[kind]--
		if m.job.Left[kind] < 2 {
			remember(memoCompleted, h.ID, e.Task, m.job.Left[kind], out)
		}
		if m.job.Left[kind] == 0 && s.On[1] == 0 {
			remember(memoHeldUp, h.ID, e.Task, 0, out)
		}
		if s.On[0] == 0 { // a worker marked as failed completed it, so cancel the re-execution
			m.job.Idle[kind] = slices.DeleteFunc(m.job.Idle[kind], func(n int) bool { return n == e.Task.N })
		}
		if !e.Task.Reduces && m.job.Left[0] == 0 {
			m.chapter("The map phase ends", out)
		}
		endsPhase := m.job.Left[kind] < 2
		out.NoteOne(m.few() || endsPhase, "% completes % (% remaining).", h.ID, e.Task.String(), m.job.Left[kind])
		if e.Task.Reduces {
			m.job.last = e.Task.N
		} else {
			m.locate(e.Task.N, s, out)
		}
	}
	m.job.leave(e.Task, h.ID)
	if m.charts() {
		m.chart.point(&m.job)
	}
	if m.job.Left == [2]int{} {
		m.finish(out)
	}
	m.schedule(out)
}

// locate tells running reduce tasks the new location of a re-executed map task's output.
func (m *master) locate(n int, s *state, out *engine.Out) {
	for _, r := range s.Reduces {
		for _, id := range m.job.Reduces[r-1].On {
			if id != 0 {
				out.Send(id, Located{m.job.N, Source{n, s.By}})
			}
		}
	}
}

func (m *master) finish(out *engine.Out) {
	j := &m.job
	j.Runs = false
	out.CancelTimer(ping{})
	m.chapter("The job finishes", out)
	out.Note("% finishes the job after % executions of % tasks.", m.ID, j.Begun, len(j.Maps)+len(j.Reduces))
	out.Discards() // the file system may have lost a completed task's output
	out.Return(j.Op, Finished{len(j.Maps), len(j.Reduces), j.Backups})
}
