package rpc

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
	"quorumlab/protocols/kit/station"
)

// How a service cancels work that its caller has abandoned.

// expired stops a job whose deadline has expired.
func (s *service) expired(no int, now engine.Time, out *engine.Out) {
	j := s.job(no)
	out.Observe(Expired{0, no})
	if s.Params.FreshDeadline {
		j.Until = 0
		return
	}
	out.NoteOne(narrated(j.Call), "The deadline for call % from % expires, so % stops working on it.", lives.Count(j.Call), j.From, s.ID)
	if x := s.find(j.Calls); x != nil {
		x.Open = 0 // send no Cancel: the downstream service knows the deadline too
	}
	s.stop(j, now, out)
}

// cancelled stops the job for an attempt that the caller has canceled.
func (s *service) cancelled(from engine.NodeID, e Cancel, now engine.Time, out *engine.Out) {
	for _, j := range s.jobs {
		if j.From == from && j.Call == e.Call && j.Attempt == e.Attempt {
			out.NoteOne(narrated(j.Call), "% stops working on call %: % has canceled the attempt.", s.ID, lives.Count(j.Call), from)
			s.stop(j, now, out)
			return
		}
	}
}

// callerCrashed stops a crashed caller's jobs, if cancellations are propagated.
func (s *service) callerCrashed(from engine.NodeID, now engine.Time, out *engine.Out) {
	if !s.Params.propagates() {
		return
	}
	var gone []*job
	for _, j := range s.jobs {
		if j.From == from {
			gone = append(gone, j)
		}
	}
	for _, j := range gone {
		if s.job(j.No) != nil { // it may have been shed when an earlier job freed its worker
			s.stop(j, now, out)
		}
	}
}

// stop ends a job without a response. A queued job keeps its slot until it is dequeued.
func (s *service) stop(j *job, now engine.Time, out *engine.Out) {
	s.forget(j, out)
	if x := s.find(j.Calls); x != nil {
		s.drop(x, out)
	}
	if j.Worker > 0 {
		out.CancelTimer(station.Served{Worker: j.Worker})
		s.free(j.Worker, now, out)
	}
}
