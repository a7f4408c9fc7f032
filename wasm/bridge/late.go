package bridge

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/schema"
)

// begin reads from when on an answer is to tell of the run.
func (s *session) begin(args []string) error {
	t, err := option(args, "since=", 0, 1<<53, 0)
	s.since = engine.Time(t)
	return err
}

// skip leaves out what a page that is late can do without: everything, while the run has not come to the moment that is to be shown
// (waits), then what happened long before it. In the place of that the page is told how things stood.
func (s *session) skip(run *schema.Run) (waits bool) {
	if s.since == 0 {
		return false
	}
	w := s.rec.Head()
	if w.Now() < s.since && w.Ending() == nil {
		return true
	}
	k := int(s.rec.CountAt(s.since)) - beforeMin
	if k <= s.told && s.told >= s.past {
		return false
	}
	s.told = max(s.told, k)
	s.past = s.told
	stood, err := s.rec.Seek(sim.EventID(s.past))
	if err != nil {
		panic(err)
	}
	run.Since = s.frame(stood)
	return false
}

// events tells of each event after one, up to another.
func (s *session) events(after, to int) []schema.RunEvent {
	ops := s.turnsOf(sim.EventID(after), sim.EventID(to))
	events := make([]schema.RunEvent, max(0, to-after))
	for i := range events {
		s.event(&events[i], sim.EventID(after+1+i), ops)
	}
	return events
}
