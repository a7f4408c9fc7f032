package roomlog

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// A search is how far a run has been looked through for what the room runs for.
type search struct {
	of    int          // the until; 0 for none
	from  sim.Position // where it has begun, and maybe begun anew
	walk  *sim.Walk
	was   int64 // the goal's number there
	found *Look
}

// A Look is what a run shows of the goal that the room runs for.
type Look struct {
	Found bool
	Event sim.EventID  // the last event by then
	At    sim.Position // where the goal is reached: what a stop entry says
	Upto  int          // the entry of the last act that the run has taken in; 0 when there is none
	Clear engine.Time  // before that time it is not reached
	More  bool         // more has been computed than was looked at
}

// Look goes on looking for the first moment at which the goal of the room's until is reached, through so many things at most that
// have happened in what has been computed. goal answers 0 where it does not hold. An until that begins anew after each owner's act stops
// wherever its goal holds; another where it comes to hold, or its number changes. ok is false when the room runs for nothing, or
// shows another branch.
func (r *Run) Look(goal func(*sim.World) int64, events int) (l Look, ok bool, err error) {
	u, ok := r.room.Until()
	if !ok || r.room.Branch() != r.branch {
		return l, false, nil
	}
	head, s, from := r.rec.Head(), &r.search, u.From
	if n := len(r.acts); u.Again && n > 0 { // an act can have done what the room stood for: what was before it doesn't count
		from = later(from, r.acts[n-1].At)
	}
	if head.Now() <= from.At { // it has yet to come there
		return Look{Clear: from.At}, true, nil
	}
	if s.of != u.N || s.from != from {
		walk, err := r.rec.Walk(from)
		if err != nil {
			return l, true, err
		}
		*s = search{of: u.N, from: from, walk: walk}
		if !u.Again {
			s.was = goal(walk.World())
		}
	}
	if s.found != nil {
		return *s.found, true, nil
	}
	w := s.walk.World()
	for more := true; more; events-- {
		now := goal(w)
		if now != 0 && now != s.was {
			return r.found(w.Count(), later(from, w.Position())), true, nil
		}
		s.was = now
		if events <= 0 {
			return Look{Clear: w.Now(), More: true}, true, nil
		}
		if more, err = s.walk.Next(u.Limit); err != nil {
			return l, true, err
		}
	}
	if head.Ending() != nil && w.Count() == head.Count() && goal(head) != 0 { // only the head knows what is violated
		return r.found(head.Count(), r.rec.PositionOf(head.Count())), true, nil
	}
	return Look{Clear: head.Now()}, true, nil
}

// found tells of a goal that is reached as far as the run knows, which a later act can change.
func (r *Run) found(event sim.EventID, at sim.Position) Look {
	l := Look{Found: true, Event: event, At: at}
	if n := len(r.acts); n > 0 {
		l.Upto = r.acts[n-1].N
	}
	r.search.found = &l
	return l
}
