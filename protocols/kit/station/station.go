package station

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
)

// The queue disciplines, for a parameter tagged oneof:"fifo lifo priority codel".
const (
	FIFO     = "fifo"     // oldest first
	LIFO     = "lifo"     // newest first
	Priority = "priority" // most important first, then oldest
	CoDel    = "codel"    // oldest first, dropping jobs while queueing delay stays high
)

// Rules configures a station. It may change between calls.
type Rules struct {
	Workers int    // maximum jobs in service
	Queue   int    // maximum jobs waiting
	Order   string // the queue discipline; "" means FIFO

	Target, Interval engine.Duration // for CoDel; 0 means the RFC's 5 ms and 100 ms
}

// Served is the timer that fires when a worker finishes. An engine must declare it among its timers.
type Served struct {
	Worker int `arg:"true"`
}

// A Station is a bounded queue with workers, kept in a node's state. The zero value is idle. The job type J must be plain data.
type Station[J any] struct {
	workers []worker[J]
	queue   []Waiting[J] // in arrival order, or in priority order under Priority
	codel   codel
}

type worker[J any] struct {
	busy bool
	job  J
}

// Waiting is a queued job.
type Waiting[J any] struct {
	Job      J
	Priority int // 1 is more important than 2
	Since    engine.Time
}

// Offer submits a job. If a worker starts on this job or a queued one, Offer returns that worker's number, from 1; otherwise 0. It also
// returns the rejected jobs: this one if the queue is full, a less important one that it displaces under Priority, or any that CoDel drops.
func (s *Station[J]) Offer(r Rules, job J, priority int, now engine.Time) (worker int, refused []J) {
	at := len(s.queue)
	for r.Order == Priority && at > 0 && s.queue[at-1].Priority > priority {
		at--
	}
	s.queue = order.Insert(s.queue, at, Waiting[J]{job, priority, now})
	if w := s.idleWorker(r.Workers); w > 0 {
		_, refused = s.Done(r, w, now)
		return w, refused
	}
	if last := len(s.queue) - 1; last >= max(r.Queue, 0) {
		refused = []J{s.queue[last].Job}
		s.queue = s.queue[:last]
	}
	return 0, refused
}

// Done frees a worker and reports whether it has started on another job. It also returns the jobs that CoDel dropped.
func (s *Station[J]) Done(r Rules, worker int, now engine.Time) (next bool, refused []J) {
	w := &s.workers[worker-1]
	w.busy, w.job = false, *new(J)
	if len(s.queue) == 0 || worker > r.Workers {
		return false, nil
	}
	if r.Order == CoDel {
		refused = s.drop(r, now)
	}
	at := 0
	if r.Order == LIFO {
		at = len(s.queue) - 1
	}
	w.busy, w.job = true, s.take(at)
	return true, refused
}

// At returns a worker's current job.
func (s *Station[J]) At(worker int) J { return s.workers[worker-1].job }

// Jobs returns a new list of the jobs that are being served or are waiting.
func (s *Station[J]) Jobs() (jobs []J) {
	for i := range s.workers {
		if s.workers[i].busy {
			jobs = append(jobs, s.workers[i].job)
		}
	}
	for i := range s.queue {
		jobs = append(jobs, s.queue[i].Job)
	}
	return jobs
}

// Busy returns the number of busy workers.
func (s *Station[J]) Busy() (busy int) {
	for i := range s.workers {
		if s.workers[i].busy {
			busy++
		}
	}
	return busy
}

// Queue returns the waiting jobs in arrival or priority order. The caller must not modify the slice.
func (s *Station[J]) Queue() []Waiting[J] { return s.queue }

// idleWorker returns the lowest idle worker numbered up to workers, or 0 if all are busy.
func (s *Station[J]) idleWorker(workers int) int {
	for i := range s.workers {
		if i < workers && !s.workers[i].busy {
			return i + 1
		}
	}
	if len(s.workers) >= workers {
		return 0
	}
	s.workers = append(s.workers, worker[J]{})
	return len(s.workers)
}

func (s *Station[J]) take(at int) J {
	job := s.queue[at].Job
	if at == 0 && len(s.queue) > 1 { // truncating for the last job keeps the slice's capacity
		s.queue = s.queue[1:]
	} else {
		s.queue = s.queue[:at]
	}
	return job
}
