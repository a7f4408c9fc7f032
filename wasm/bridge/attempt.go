package bridge

import (
	"errors"
	"slices"
	"strings"

	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/play/challenge"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/convert"
	"quorumlab/wasm/internal/schema"
)

// attempt is a session that tries a challenge of a room. body has deeds of before, which are done again.
func (b *Bridge) attempt(args []string, body string) (*session, error) {
	r, err := b.room(args, 1)
	if err != nil {
		return nil, err
	}
	n, err := numberOf(args, 2)
	if err != nil {
		return nil, err
	}
	if n < 1 || int(n) > len(r.Challenges()) {
		return nil, say.Errorf("attempt: the room has no challenge %d", n)
	}
	start, shows, err := r.Attempt(int(n))
	if err != nil {
		return nil, err
	}
	rules := *r.Challenges()[n-1].Rules
	if r.Challenges()[n-1].Start == "" {
		rules.From = shows.At
	}
	c, err := challenge.New(start, &rules)
	if err != nil {
		return nil, err
	}
	c, actions, err := c.Chosen(body)
	if err != nil {
		return nil, err
	}
	// The lines that chose node counts are no actions of the run, but they belong to the attempt. Chosen has blanked them.
	remaining := strings.Split(actions, "\n")
	for i, line := range strings.Split(body, "\n") {
		if line != remaining[i] {
			shows.Acts = append(shows.Acts, line)
		}
	}
	s := &session{}
	if err := s.undertake(c); err != nil {
		return nil, err
	}
	s.shows = shows
	acts, err := c.Actions(actions)
	if err != nil {
		return nil, err
	}
	for _, a := range acts {
		for s.rec.StepTo(a.At) {
			s.watch()
		}
		if err := s.allows(s.rec.Head(), a.At.At, a.Action); err != nil {
			return nil, err
		}
		if err := s.rec.Act(a.Action); err != nil {
			return nil, err
		}
		s.watch()
	}
	return s, nil
}

// Deeds are the members of a branch entry that shows an attempt to all.
func (s *session) Deeds(*schema.Request) (*schema.Deeds, error) {
	e := s.shows
	if e == nil {
		return nil, errors.New("deeds: this session is not an attempt at a room's challenge")
	}
	deeds := &schema.Deeds{From: e.From, At: convert.At(*e.At), Upto: e.Upto, Acts: slices.Clone(e.Acts)}
	for _, a := range s.own(s.rec.Head()) {
		deeds.Acts = append(deeds.Acts, "at "+a.At.String()+" "+sim.Line(a.Action))
	}
	return deeds, nil
}
