package rooms

import (
	"quorumlab/server/rooms/journal"
	"quorumlab/server/rooms/wire"
)

// codeChange is a change of a room's join code. Server instances send it to each other.
type codeChange struct {
	Was string `json:"was"` // the old code, which no longer works
	Is  string `json:"is"`  // the new code; "" if the room is locked
}

// changeCode gives the room a new join code, or locks it by removing the code.
func (s *socket) changeCode(d wire.Door) {
	if !s.mayTeach(wire.No{}) || !s.mayKeep(wire.No{}) {
		return
	}
	if s.refusesInMeeting("A meeting uses its class's code. Change that in the class's settings.") {
		return
	}
	ctx, cancel := s.patient()
	defer cancel()
	now, err := s.hub.recode(ctx, s.room.id, d.Open)
	if err != nil {
		s.unsaved(err)
		return
	}
	s.room.mu.Lock()
	defer s.room.mu.Unlock()
	s.room.applyCodeChange(now)
	s.room.tellOthers(word{Door: &now})
}

// applyCodeChange sends the new code to teachers and their projector views. It disconnects projector views that connected
// with only the old code, because a removed participant could be using one.
func (r *room) applyCodeChange(d codeChange) {
	if _, ok := journal.ReadCode(d.Was); ok {
		r.dropped[d.Was] = true
	}
	f := newFrame(wire.Moved{M: "door", Code: d.Is})
	for s := range r.sockets {
		switch {
		case r.teaches(s.p), r.teaches(s.of):
			s.send(f)
		case r.dropped[s.code]:
			s.bye(errCode.code, errCode.say, errCode.after)
		}
	}
}
