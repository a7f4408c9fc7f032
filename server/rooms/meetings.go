package rooms

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"quorumlab/protocols/play/roomlog"
	"quorumlab/protocols/scenario"
	"quorumlab/server/internal/coursework/classes"
	"quorumlab/server/rooms/wire"
)

// A meeting is a room that belongs to a class. It has no code, and its log is like any other.

// abandonedTime is how long a meeting goes on without its teacher.
const abandonedTime = 3 * time.Hour

// meetingTeacher is the participant number of the class's teacher.
const meetingTeacher = 1

// startMeeting opens a room for a class, or moves the meeting in progress on to the scenario.
func (h *Rooms) startMeeting(ctx context.Context, from string, o wire.Opening) (wire.Pass, error) {
	store, m := h.classStore(), o.Meeting
	seat, isNew, err := store.Start(ctx, classes.Request{ID: m.ID, Key: m.Key}, func(seat classes.Seat) error {
		entries, err := h.firstEntries(from, o, seat.Who)
		if err != nil {
			return err
		}
		rec := record{Class: seat.Class, Opened: h.now().Unix(), Build: h.build(), Until: h.now().Add(oldestTime).Unix()}
		if err := h.keepRecord(ctx, seat.Room, rec); err != nil {
			return err
		}
		_, err = h.journal.Append(ctx, seat.Room, entries...)
		return err
	})
	pass := passOf(seat, m.Key)
	if err == nil && !isNew {
		o.In = &pass
		_, err = h.goesOn(ctx, from, o)
	}
	var room classes.Room
	if err == nil && !isNew {
		room, err = meetingRooms{h}.Inspect(ctx, seat.Room)
	}
	if err != nil {
		return wire.Pass{}, err
	}
	topic := classes.Topic{Plan: m.Plan, Title: m.Title}
	if script, err := scenario.Parse(o.Scenario, h.Protocol); err == nil { // the log has the error
		topic.Protocol = script.Cluster.Protocol.Name
	}
	return pass, store.Cover(ctx, seat, topic, room)
}

func passOf(seat classes.Seat, key string) wire.Pass {
	return wire.Pass{Room: seat.Room, Code: seat.Code, Who: seat.Who, Secret: key, Class: seat.Class}
}

// entered is the response to the verb enter.
type entered struct {
	wire.Pass
	Page string `json:"page,omitempty"`
}

func (h *Rooms) enterMeeting(store classes.Store, ctx context.Context, request classes.Request) (entered, error) {
	seat, err := store.Enter(ctx, request)
	if err != nil {
		return entered{}, err
	}
	r, err := h.meetingRoom(ctx, seat.Room)
	if err == nil && seat.Name != "" {
		err = r.takeSeat(ctx, seat)
	}
	if err != nil {
		return entered{}, err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.sentOut(r.participant(seat.Who)) {
		return entered{}, errOut
	}
	return entered{passOf(seat, request.Key), r.page()}, nil
}

// takeSeat joins a student under the first free one of "Ben O.", "Ben O. 2" and so on. Several of their tabs may do so at once.
func (r *room) takeSeat(ctx context.Context, seat classes.Seat) error {
	for name, next := seat.Name, 2; ; {
		e := r.normalizeName(roomlog.Entry{Is: "join", U: seat.Who, Name: name})
		switch v := r.try(e); v.Reason {
		case roomlog.Duplicate: // they are in the log
			return nil
		case roomlog.Taken:
			name = fmt.Sprint(seat.Name, " ", next)
			next++
		case "":
			seq, err := r.journal.Append(ctx, r.id, e.Append(nil))
			if err == nil {
				err = r.await(ctx, func() bool { return r.tape.seq >= seq })
			}
			if err != nil {
				return err
			}
		default:
			return voided(v)
		}
	}
}

func (h *Rooms) meetingRoom(ctx context.Context, id string) (*room, error) {
	r, err := h.room(ctx, id)
	if errors.Is(err, errGone) || errors.Is(err, errExpired) || errors.Is(err, errDamaged) {
		err = classes.ErrRoomGone
	}
	return r, err
}

// wholeRoom is like meetingRoom, but a log that has lost its end can't say who came.
func (h *Rooms) wholeRoom(ctx context.Context, id string) (*room, error) {
	r, err := h.meetingRoom(ctx, id)
	if err == nil && r.cut {
		return nil, classes.ErrRoomGone
	}
	return r, err
}

// isUsed reports whether someone who keeps the room in use is connected to this server. The caller holds r.mu.
func (r *room) isUsed() bool {
	if r.class != "" {
		return r.socketOf(meetingTeacher) != nil
	}
	return len(r.sockets) > 0
}

// meetingRooms implements [classes.Rooms].
type meetingRooms struct{ *Rooms }

func (m meetingRooms) Inspect(ctx context.Context, id string) (state classes.Room, _ error) {
	r, err := m.wholeRoom(ctx, id)
	if err != nil {
		return state, err
	}
	abandoned, err := r.isAbandoned(ctx)
	if abandoned {
		err = m.End(ctx, id)
	}
	if err != nil {
		return state, err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	state.Ended, state.Activity = r.fold.Ended(), r.activity
	for _, p := range r.fold.Participants() {
		state.Participants = append(state.Participants, p.U)
	}
	return state, nil
}

func (r *room) isAbandoned(ctx context.Context) (bool, error) {
	r.mu.Lock()
	settled := r.fold.Ended() || r.isUsed()
	r.mu.Unlock()
	if settled {
		return false, nil
	}
	rec, err := r.record(ctx, r.id)
	if err != nil {
		return false, err
	}
	used, _, err := r.times(ctx, r.id, rec)
	return err == nil && r.Rooms.now().Sub(used) > abandonedTime, err
}

func (r *room) hasEnded() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.fold.Ended()
}

func (m meetingRooms) End(ctx context.Context, id string) error {
	r, err := m.wholeRoom(ctx, id)
	if err != nil {
		return err
	}
	err = r.put(ctx, roomlog.Entry{Is: "end"})
	if r.hasEnded() { // perhaps by another request
		return nil
	}
	return err
}

func (m meetingRooms) Remove(ctx context.Context, id string) error { return m.remove(ctx, id) }

func (m meetingRooms) Forget(ctx context.Context, id string, participants []string) error {
	r, err := m.meetingRoom(ctx, id)
	if err != nil {
		return err
	}
	r.mu.Lock()
	all := slices.Clone(r.fold.Participants())
	r.mu.Unlock()
	for i, p := range all {
		if !slices.Contains(participants, p.U) {
			continue
		}
		err := r.forgetParticipant(ctx, i+1)
		if _, refused := errors.AsType[refusal](err); refused { // the log can't forget someone who was made a teacher
			err = r.erase(ctx, i+1)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (m meetingRooms) Recheck(id string) { m.tellAll(id, word{Recheck: true}) }

func (m meetingRooms) ShowCode(id, code string) { m.tellAll(id, word{Door: &codeChange{Is: code}}) }
