package mapreduce

import (
	"slices"

	"quorumlab/protocols/engine"
)

// A job is the master's state for the current or last job.
type job struct {
	N       int // from 1; persisted, so that job numbers are never reused
	Op      engine.OpID
	Runs    bool
	Words   []string
	Maps    []state // by task
	Reduces []state
	Left    [2]int   // incomplete map and reduce tasks
	Idle    [2][]int // unassigned tasks; the last is scheduled next
	last    int      // the most recently completed reduce task, or 0

	Backups int // backup executions started
	Begun   int // all executions started
}

// A state is the master's state for one task.
type state struct {
	Done    bool
	By      engine.NodeID    // the worker whose output is used
	Also    engine.NodeID    // a second such worker, with the adds-outputs bug
	On      [2]engine.NodeID // the workers running it; the second runs the backup
	Reduces []int            // for a map task, the reduce tasks that it has data for
}

func newJob(n int, op engine.OpID, text string, p *Params) job {
	j := job{N: n, Op: op, Runs: true, Words: wordsOf(text), Maps: make([]state, p.Maps), Reduces: make([]state, p.Reduces), Left: [2]int{p.Maps, p.Reduces}}
	for kind, n := range j.Left {
		j.Idle[kind] = make([]int, 0, n)
		for ; n > 0; n-- {
			j.Idle[kind] = append(j.Idle[kind], n)
		}
	}
	return j
}

func (j *job) state(t Task) *state {
	if t.Reduces {
		return &j.Reduces[t.N-1]
	}
	return &j.Maps[t.N-1]
}

func (t Task) kind() int {
	if t.Reduces {
		return 1
	}
	return 0
}

// done returns the number of completed tasks of a kind.
func (j *job) done(kind int) int { return [2]int{len(j.Maps), len(j.Reduces)}[kind] - j.Left[kind] }

// next returns the task for an idle worker. Reduce tasks wait until all map tasks are complete.
func (j *job) next(p *Params) (t Task, backup, ok bool) {
	kind := 0
	if j.Left[0] == 0 {
		kind = 1
	}
	t.Reduces = kind == 1
	if idle := j.Idle[kind]; len(idle) > 0 {
		t.N = idle[len(idle)-1]
		j.Idle[kind] = idle[:len(idle)-1]
		return t, false, true
	}
	done, all := j.done(kind), j.done(kind)+j.Left[kind]
	if !p.Backups || done*1_000_000 < all*int(p.Near) {
		return t, false, false
	}
	for t.N = 1; t.N <= all; t.N++ {
		if s := j.state(t); !s.Done && s.On[0] != 0 && s.On[1] == 0 {
			return t, true, true
		}
	}
	return t, false, false
}

// leave removes a worker from a task, which becomes idle if no other worker is running it.
func (j *job) leave(t Task, id engine.NodeID) {
	if t.Reduces && t.N > len(j.Reduces) || !t.Reduces && t.N > len(j.Maps) {
		return // a task from an earlier, larger job
	}
	s := j.state(t)
	if i := slices.Index(s.On[:], id); i >= 0 {
		s.On[i] = 0
		if i == 0 {
			s.On[0], s.On[1] = s.On[1], 0
		}
		if s.On[0] == 0 && !s.Done {
			j.Idle[t.kind()] = append(j.Idle[t.kind()], t.N)
		}
	}
}

// lost resets a worker's completed map tasks to idle and returns their number.
func (j *job) lost(id engine.NodeID) (maps int) {
	for i := range j.Maps {
		if s := &j.Maps[i]; s.Done && s.By == id {
			s.Done, s.By, s.Also, s.Reduces = false, 0, 0, nil
			j.Left[0]++
			maps++
			if s.On[0] == 0 {
				j.Idle[0] = append(j.Idle[0], i+1)
			}
		}
	}
	return maps
}

// sources returns the locations of a reduce task's input.
func (j *job) sources(reduce int) (all []Source) {
	for i := range j.Maps {
		if s := &j.Maps[i]; slices.Contains(s.Reduces, reduce) {
			all = append(all, Source{i + 1, s.By})
			if s.Also != 0 {
				all = append(all, Source{i + 1, s.Also})
			}
		}
	}
	return all
}
