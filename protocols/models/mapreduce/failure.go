package mapreduce

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// ping marks workers that missed the last ping as failed, and sends the next one.
func (m *master) ping(out *engine.Out) {
	if m.Params.Ping == 0 {
		return
	}
	all := make([]engine.NodeID, len(m.workers))
	for i := range m.workers {
		h := &m.workers[i]
		if !h.Heard && !h.Failed {
			h.Failed = true
			m.reschedule(h, out)
		}
		h.Heard, all[i] = false, h.ID
	}
	out.Broadcast(all, Ping{})
	out.SetTimer(ping{}, m.Params.Ping)
	m.chart.point(&m.job)
	m.schedule(out)
}

func (m *master) handlePong(from engine.NodeID, out *engine.Out) {
	h := m.findWorker(from)
	if h == nil {
		return
	}
	h.Heard = true
	if !h.Failed {
		out.Stays()
		return
	}
	m.readmit(h, out)
	m.schedule(out)
}

// readmit returns a failed worker to the pool. If it fails again, the tasks that it has completed since are re-executed too.
func (m *master) readmit(h *workerInfo, out *engine.Out) {
	h.Heard, h.Failed = true, false
	out.Note("% responds again, so the master returns it to the worker pool.", h.ID)
	m.idle = append(m.idle, h.ID)
}

// registered adds a worker that has just started. A restarted worker has lost all of its state.
func (m *master) registered(id engine.NodeID, out *engine.Out) {
	h := m.findWorker(id)
	if h == nil {
		m.workers = append(m.workers, workerInfo{ID: id})
		h = &m.workers[len(m.workers)-1]
	} else if m.job.Runs && !h.Failed {
		m.reschedule(h, out)
	}
	h.Heard, h.Failed = true, false
	if m.job.Runs {
		m.idle = append(m.idle, id)
		m.schedule(out)
	}
}

// reschedule resets a failed worker's current task and completed map tasks to idle.
func (m *master) reschedule(h *workerInfo, out *engine.Out) {
	if len(m.workers) <= few {
		out.Chapter("% declares % dead", m.ID, h.ID)
	}
	m.failed = h.ID
	if i := slices.Index(m.idle, h.ID); i >= 0 {
		m.idle = append(m.idle[:i:i], m.idle[i+1:]...)
	}
	idle := len(m.job.Idle[0]) + len(m.job.Idle[1])
	if h.Task.N > 0 {
		m.job.leave(h.Task, h.ID)
		h.Task = Task{}
		m.chart.end(h.ID)
	}
	maps := 0
	if !m.Params.KeepsLostMaps {
		maps = m.job.lost(h.ID)
	}
	remember(memoFailed, h.ID, Task{}, len(m.job.Idle[0])+len(m.job.Idle[1])-idle, out)
	if maps > 0 {
		remember(memoLostMaps, h.ID, Task{}, maps, out)
	}
	if narrated := len(m.workers) <= few; maps == 0 {
		out.NoteOne(narrated, "% marks % as failed.", m.ID, h.ID)
	} else {
		out.NoteOne(narrated, "% marks % as failed and reschedules its %, whose output is lost.", m.ID, h.ID,
			say.Count(maps, "completed map task", "completed map tasks"))
	}
}

// preempt takes a reduce task from a worker if map tasks need re-execution and all workers are running reduce tasks, which could otherwise
// deadlock.
func (m *master) preempt(out *engine.Out) bool {
	if len(m.job.Idle[0]) == 0 {
		return false
	}
	var h *workerInfo
	for i := range m.workers {
		switch t := m.workers[i].Task; {
		case t.Reduces:
			h = &m.workers[i]
		case t.N > 0:
			return false
		}
	}
	if h == nil {
		return false
	}
	out.Note("% preempts % on % because lost map tasks must be re-executed first.", m.ID, h.Task.String(), h.ID)
	m.job.leave(h.Task, h.ID)
	h.Task = Task{}
	m.chart.end(h.ID)
	m.idle = append(m.idle, h.ID)
	return true
}
