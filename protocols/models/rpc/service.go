package rpc

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	crowds "quorumlab/protocols/kit/crowd"
	"quorumlab/protocols/kit/lives"
	"quorumlab/protocols/kit/station"
)

// A job is a request that a service has received and not yet responded to.
type job struct {
	No            int // the job ID
	From          engine.NodeID
	Call, Attempt int // the caller's IDs
	Ask           Ask
	Key           Key
	Since         engine.Time // the arrival time, on the service's clock
	Until         engine.Time // the deadline, on the service's clock; 0 if none was propagated
	Worker        int         // its worker; 0 while it is queued or waiting for a downstream call
	Calls         int         // the ID of its downstream call
}

func (j *job) number() int { return j.No }

// showsChain reports whether the work on a job is narrated: the first job is, if another service sent it.
func (j *job) showsChain() bool { return j.No == 1 && j.From.Letter() == 'n' }

// source names the call that a job is for: the visitor's if the job has a key, otherwise the direct caller's.
func (j *job) source() Key {
	if j.Key.Of != 0 {
		return Key{Of: j.Key.Of, Call: j.Key.Call}
	}
	return Key{Of: j.From, Call: j.Call}
}

// A service processes each request, then calls the next service or responds.
type service struct {
	caller
	jobs    []*job
	taken   int // jobs so far
	refused int // jobs shed
	failed  int // jobs failed by the fail command
	arrived [5]int
	station station.Station[int] // holds job IDs
	waited  engine.Duration      // the queueing delay of the last job started
	longest engine.Duration      // the maximum queueing delay
	ledger  ledger
	fails   Fail

	forwarded table[Key] // for the audit: the source of each charge without a key that it passed on, by its own call
}

func (s *service) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		s.lastID = lives.Begin(e, out)
		out.Observe(Started{})
		s.ledger.read(e.Disk)
		if e.Restart {
			out.Note("% recovers % from disk.", s.ID, say.Count(len(s.ledger.charges), "charge", "charges"))
		}
	case Fail:
		s.fails = e
		out.Note("% now fails % of its calls.", s.ID, e.Share.String())
		out.Return(in.Op, OK{})
	case Request:
		s.request(in.From, e, in.Now, out)
	case Cancel:
		s.cancelled(in.From, e, in.Now, out)
	case expired:
		s.expired(e.Job, in.Now, out)
	case station.Served:
		s.served(e.Worker, in.Now, out)
	case engine.Closed:
		s.callerCrashed(in.From, in.Now, out)
		s.handle(s, in, out)
	default:
		s.handle(s, in, out)
	}
}

// request admits or rejects a request.
func (s *service) request(from engine.NodeID, e Request, now engine.Time, out *engine.Out) {
	s.arrived[e.Ask.Method.index()]++
	s.taken++
	j := &job{No: s.taken, From: from, Call: e.Call, Attempt: e.Attempt, Ask: e.Ask, Key: e.Key, Since: now}
	if bernoulli(int64(s.fails.Share), 1_000_000, out) {
		s.failed++
		s.respond(j, Response{Status: statusNamed(s.fails.As), Pushback: s.fails.Pushback}, out)
		return
	}
	s.jobs = append(s.jobs, j)
	if e.Left > 0 {
		j.Until = now + engine.Time(e.Left)
		out.SetTimer(expired{j.No}, e.Left)
	}
	worker, refused := s.station.Offer(s.Params.station(), j.No, from.Index(), now)
	s.shed(refused, out)
	if worker > 0 {
		s.begin(worker, now, out)
	} else if len(s.station.Queue()) == 1 {
		out.Remember(queueBegan, "", 0)
	}
}

// shed rejects jobs with RESOURCE_EXHAUSTED.
func (s *service) shed(jobs []int, out *engine.Out) {
	for _, no := range jobs {
		if j := s.job(no); j != nil {
			if s.refused++; s.refused == 1 {
				out.Chapter("% sheds load", s.ID)
			}
			switch tells := narrated(j.Call) || s.refused == 1; {
			case s.refused > 1 && crowds.Round(s.refused):
				out.Note("% has shed % calls so far.", s.ID, s.refused)
			case s.Params.Discipline == station.CoDel && len(s.station.Queue()) < s.Params.Queue:
				out.NoteOne(tells, "% sheds call % from % because queueing delay has stayed above the CoDel target.", s.ID, lives.Count(j.Call), j.From)
			default:
				out.NoteOne(tells, "%'s queue is full, so it sheds call % from %.", s.ID, lives.Count(j.Call), j.From)
			}
			s.finish(j, Response{Status: statusExhausted}, out)
		}
	}
}

// begin starts a worker on its assigned job, skipping jobs that were canceled while queued.
func (s *service) begin(worker int, now engine.Time, out *engine.Out) {
	for {
		if j := s.job(s.station.At(worker)); j != nil {
			j.Worker = worker
			s.recordQueueDelay(j, now, out)
			if j.showsChain() {
				out.Note("% starts working on call % from %.", s.ID, lives.Count(j.Call), j.From)
			}
			out.Work(station.Served{Worker: worker}, engine.Exactly(s.serviceTime(out)))
			return
		}
		next, refused := s.station.Done(s.Params.station(), worker, now)
		s.shed(refused, out)
		if !next {
			return
		}
	}
}

// recordQueueDelay records a job's queueing delay, and narrates when it first reaches 1 s, 10 s and so on.
func (s *service) recordQueueDelay(j *job, now engine.Time, out *engine.Out) {
	s.waited = engine.Duration(now - j.Since)
	if was, seconds := s.longest/engine.Second, s.waited/engine.Second; seconds > was && crowds.Round(int(seconds)) {
		out.Note("Queueing delay at % reaches %.", s.ID, seconds*engine.Second)
		out.Chapter("Queueing delay hits %", seconds*engine.Second)
	}
	s.longest = max(s.longest, s.waited)
}

// free releases a worker and starts it on the next job.
func (s *service) free(worker int, now engine.Time, out *engine.Out) {
	next, refused := s.station.Done(s.Params.station(), worker, now)
	s.shed(refused, out)
	if next {
		s.begin(worker, now, out)
	}
}

// serviceTime draws the next service time.
func (s *service) serviceTime(out *engine.Out) engine.Duration {
	p := &s.Params
	d := out.Draw(p.Takes)
	if p.Stalls > 0 && out.Draw(engine.Between(1, 1_000_000)) <= engine.Duration(p.Stalls) {
		d = p.Stall
	}
	return d
}

// served handles a worker that has finished its job, or one message of a stream.
func (s *service) served(worker int, now engine.Time, out *engine.Out) {
	j := s.job(s.station.At(worker))
	if j.Ask.Method == subscribe {
		out.Send(j.From, Message{j.Call, j.Attempt, j.Ask.First})
		if j.Ask.First++; j.Ask.First <= j.Ask.Last {
			out.Work(station.Served{Worker: worker}, engine.Exactly(s.serviceTime(out)))
			return
		}
	}
	if j.showsChain() {
		out.Note("% finishes its work on call % from %.", s.ID, lives.Count(j.Call), j.From)
	}
	j.Worker = 0
	s.free(worker, now, out)
	if next := s.downstream(j); next != 0 {
		x := &call{To: next, Ask: j.Ask, Key: j.Key, Job: j.No, Until: j.Until}
		if s.Params.FreshDeadline {
			x.Until = 0
		}
		j.Calls = s.lastID + 1
		if j.Ask.Method == charge && j.Key.Of == 0 {
			s.forwarded.add(Key{Of: s.ID, Call: j.Calls}, j.source())
			out.Observe(Forwarded{j.Calls, j.From, j.Call})
		}
		s.call(x, now, out)
		return
	}
	s.finish(j, s.ledger.apply(s, j, out), out)
}

// downstream returns the service that a job must call next, or 0 for none.
func (s *service) downstream(j *job) engine.NodeID {
	if m := j.Ask.Method; s.Params.Shape == fan || m != get && m != charge {
		return 0
	}
	return s.serviceAt(s.ID.Index())
}

// ended passes a downstream call's result back to the job's caller.
func (s *service) ended(x *call, as Status, _ engine.Time, out *engine.Out) {
	if j := s.job(x.Job); j != nil {
		j.Calls = 0
		s.finish(j, Response{Status: as.asGRPC(), Works: x.Works}, out)
	}
}

// finish completes a job and sends its response.
func (s *service) finish(j *job, r Response, out *engine.Out) {
	s.forget(j, out)
	if r.Status != statusExhausted || r.Works > 0 {
		r.Works++
	}
	s.respond(j, r, out)
}

func (s *service) respond(j *job, r Response, out *engine.Out) {
	r.Call, r.Attempt, r.Status = j.Call, j.Attempt, r.Status.forTransport(s.Params.Transport)
	out.Send(j.From, r)
}

func (s *service) job(no int) *job {
	if at, ok := searchByID(s.jobs, no); ok {
		return s.jobs[at]
	}
	return nil
}

func (s *service) forget(j *job, out *engine.Out) {
	at, _ := searchByID(s.jobs, j.No)
	s.jobs = removeAt(s.jobs, at)
	if j.Until > 0 {
		out.CancelTimer(expired{j.No})
	}
}
