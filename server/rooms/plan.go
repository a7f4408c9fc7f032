package rooms

import (
	"errors"

	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/journal"
	"quorumlab/server/rooms/wire"
)

// planName is the document that holds a room's class plan and the teacher's place in it. A plan has the answers to its polls, so it
// is stored beside the log, which everyone reads. The server doesn't interpret it.
const planName = "plan"

// planChanged tells teachers to read the plan again. Unlike a pushed copy, a read can't arrive out of order.
var planChanged = newFrame(map[string]string{"m": "planned"})

// plan stores the class plan or, if the frame has no text, returns it. Only teachers may do either.
func (s *socket) plan(p wire.Plan) {
	switch {
	case !s.mayTeach(wire.No{Plan: true}):
	case p.Text == "":
		s.readPlan()
	case len(p.Text) > wire.PlanMax:
		s.refuse(wire.No{Plan: true, Code: string(roomlog.Limit), Say: "This class plan is too large to store in the room: the limit is 48 KiB."})
	case s.mayKeep(wire.No{Plan: true}):
		s.storePlan(p.Text)
	}
}

func (s *socket) readPlan() {
	ctx, cancel := s.patient()
	defer cancel()
	text, err := s.hub.journal.Rooms().Get(ctx, s.room.id, planName)
	if err != nil && !errors.Is(err, journal.ErrNothing) {
		s.refuse(wire.No{Plan: true, Code: wire.Down, Say: "The server could not load the class plan. Try again in a moment."})
		return
	}
	s.say(wire.Plan{M: "plan", Text: string(text)})
}

func (s *socket) storePlan(text string) {
	s.hub.pools.count(len(text))
	ctx, cancel := s.patient()
	defer cancel()
	if err := s.hub.journal.Rooms().Put(ctx, s.room.id, planName, []byte(text)); err != nil {
		v := s.room.unsaved(err)
		s.refuse(wire.No{Plan: true, Code: string(v.Reason), Say: v.Say})
		return
	}
	s.room.mu.Lock()
	defer s.room.mu.Unlock()
	s.room.teachers(planChanged)
	// An older server takes a word that it doesn't know for a presence list.
	s.room.tellOthers(word{Plan: true, Here: s.room.listHere()})
}
