package rooms

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"time"

	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/internal/coursework/classes"
	"quorumlab/server/rooms/wire"
)

// The secret of a meeting's pass is a key of the class, and is checked against the roster each time.

// recheckTime bounds how long a connection outlasts its key, if another server's notice is lost.
const recheckTime = 30 * time.Second

// gate returns the class's gate, or why nobody can enter its rooms.
func (h *Rooms) gate(ctx context.Context, class string, many bool) (classes.Gate, error) {
	gate, err := h.classStore().Gate(ctx, class, many)
	switch {
	case errors.Is(err, classes.ErrGone):
		err = errGone
	case errors.Is(err, classes.ErrExpired):
		err = errExpired
	case errors.Is(err, classes.ErrDamaged):
		err = errDamaged
	}
	return gate, err
}

// passesGate returns nil for a member's key. It also accepts a pass from the teacher's transfer code until the meeting ends, which
// leaves nothing of use on a lecture hall's computer.
func (h *Rooms) passesGate(ctx context.Context, gate classes.Gate, pass wire.Pass) error {
	if admitted, err := gate.Admits(ctx, pass.Room, pass.Who, pass.Secret); admitted || err != nil {
		return err
	}
	if err := h.passesStored(ctx, pass.Room, pass.Who, pass.Secret); err != nil {
		return err
	}
	r, err := h.room(ctx, pass.Room)
	if err == nil && r.hasEnded() {
		return errPass
	}
	return err
}

// recheck starts to close the connections whose passes are no longer valid. The caller holds r.mu.
func (r *room) recheck() {
	if r.class == "" || len(r.sockets) == 0 {
		return
	}
	r.rechecked = time.Now()
	sockets := maps.Clone(r.sockets)
	r.working.Go(func() {
		ctx, cancel := context.WithTimeout(r.ctx, answerTime)
		defer cancel()
		gate, errGate := r.gate(ctx, r.class, true)
		for s := range sockets {
			err := errGate
			if err == nil {
				err = r.passesGate(ctx, gate, s.pass)
			}
			if no, invalid := errors.AsType[farewell](err); invalid { // any other failure is left to the next check
				s.bye(no.code, no.say, no.after)
			}
		}
	})
}

// shownRecord is like record, but gives a meeting its class's code. It must not be stored.
func (h *Rooms) shownRecord(ctx context.Context, room string) (record, error) {
	rec, err := h.record(ctx, room)
	if err != nil || rec.Class == "" {
		return rec, err
	}
	about, err := h.classStore().About(ctx, rec.Class)
	rec.Code = about.Code
	return rec, err
}

// refusesTransfer refuses a transfer code in a meeting, unless the teacher asks for her own.
func (s *socket) refusesTransfer(m wire.Move) bool {
	teachersOwn := s.p == meetingTeacher && cmp.Or(m.P, s.p) == s.p
	return !teachersOwn && s.refusesInMeeting("In a class, a student moves to another device with their private link, or joins again.")
}

func (s *socket) refusesInMeeting(why string) bool {
	if s.room.class != "" {
		s.refuse(wire.No{Code: string(roomlog.NoRight), Say: why})
	}
	return s.room.class != ""
}
