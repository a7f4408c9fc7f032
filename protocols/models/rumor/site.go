package rumor

import "quorumlab/protocols/engine"

// A site is a database replica. The rumor is one update to the database.
type site struct {
	engine.Config[Params]
	Knows       bool // persisted
	Hot         bool // infective: it is spreading the rumor
	Fresh       bool // it was infected in this cycle
	Calls       outcome
	Unnecessary int // unnecessary contacts since the counter was last reset
	Sent        int // times that it has sent the rumor
	Second      int // the cycle in which it was infected
}

// outcome summarizes one cycle's contacts.
type outcome uint8

const (
	none outcome = iota
	unnecessary
	useful
)

const onDisk = "rumour"

// cycleLength is the duration of a cycle.
const cycleLength = engine.Second

func (s *site) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		e.Disk.Get(onDisk, &s.Knows)
		if s.Params.Way != push {
			scheduleCycle(in.Now, out)
		}
	case Tell:
		out.Return(in.Op, Told{})
		if s.Knows {
			out.Note("% already has the rumor, so it does not start a new epidemic.", s.ID)
		}
		s.infect(in, out)
	case Push, News:
		if s.Params.Feedback {
			out.Send(in.From, Seen{Knew: s.Knows && !(s.Fresh && s.Params.News == byCycle)})
		}
		s.infect(in, out)
	case Pull:
		if s.Hot {
			s.tell(in.From, News{}, out)
		}
	case Seen:
		if !e.Knew {
			s.Calls = useful
		} else {
			s.Calls = max(s.Calls, unnecessary)
		}
	case cycle:
		s.Fresh = false
		s.endCycle(out)
		s.call(out)
		if s.Hot || s.Params.Way != push {
			scheduleCycle(in.Now, out)
		}
	}
}

// scheduleCycle sets the timer for the next full second, so that all sites cycle together. With clock drift, a timer can fire just before the
// full second; that cycle counts as started.
func scheduleCycle(now engine.Time, out *engine.Out) {
	left := cycleLength - engine.Duration(now)%cycleLength
	if left < cycleLength/10 {
		left += cycleLength
	}
	out.SetTimer(cycle{}, left)
}

func (s *site) infect(in engine.Input, out *engine.Out) {
	if s.Knows {
		return
	}
	s.Knows, s.Hot, s.Fresh, s.Second = true, true, true, int(in.Now/engine.Time(cycleLength))
	out.Persist(onDisk, true)
	out.Observe(Heard{})
	out.Remember(memoInfected, "", 0)
	if s.Params.Way == push {
		scheduleCycle(in.Now, out)
	}
	if in.From == 0 {
		out.Note("% starts a rumor and begins spreading it.", s.ID)
		out.Chapter("% starts a rumor", s.ID)
		return
	}
	out.NoteOne(s.few(), "% receives the rumor from %.", s.ID, in.From)
	if s.sampled(4) {
		out.Chapter("% hears it", s.ID)
	}
}

// endCycle counts the last cycle's contacts and decides whether the site loses interest.
func (s *site) endCycle(out *engine.Out) {
	came := s.Calls
	s.Calls = none
	if came == useful && s.Params.Clears {
		s.Unnecessary = 0
	}
	if !s.Hot || !s.Params.Lose || came != unnecessary {
		return
	}
	s.Unnecessary++
	if s.Params.Counter && s.Unnecessary < s.Params.K || !s.Params.Counter && out.Choose(s.Params.K) > 0 {
		return
	}
	out.NoteOne(s.few(), "% loses interest and stops spreading the rumor. Unnecessary contacts: %.", s.ID, s.Unnecessary)
	if s.sampled(2) {
		out.Chapter("% loses interest", s.ID)
	}
	out.Remember(memoRemoved, "", 0)
	s.Hot, s.Unnecessary = false, 0
	if s.Params.Forgets {
		s.Knows = false
	}
}

// call contacts a random site to push or pull the rumor.
func (s *site) call(out *engine.Out) {
	if !s.Hot && s.Params.Way == push {
		return
	}
	others := s.Peers()
	to := others[out.Choose(len(others))]
	if s.Hot && s.Params.Way != pull {
		s.tell(to, Push{}, out)
	} else {
		out.Send(to, Pull{})
	}
}

func (s *site) tell(to engine.NodeID, rumor any, out *engine.Out) {
	s.Sent++
	out.Send(to, rumor)
	if !s.Params.Feedback {
		s.Calls = unnecessary
	}
}

// few reports whether the group is small enough to narrate every site's steps.
func (s *site) few() bool { return len(s.Peers()) < few }

// sampled reports whether the site is one of about n whose steps are chapters in a large group, so that these span the epidemic.
func (s *site) sampled(n int) bool { return !s.few() && s.ID.Index()%((len(s.Peers())+1)/n) == 0 }
