package rooms

import (
	"context"
	"errors"
	"net/http"
	"strings"

	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/journal"
	"quorumlab/server/rooms/wire"
)

// A participant moves to another device with a one-time transfer code. Only their most recent code is valid, and redeeming
// it invalidates all of them, so an older code seen on someone's screen is useless.

// transferDoc names the document that stores a participant's valid transfer code.
func transferDoc(who string) string { return "move." + who }

// requestTransfer issues a transfer code for the sender or, if the sender is a teacher, for another participant.
func (s *socket) requestTransfer(m wire.Move) {
	if !s.mayKeep(wire.No{}) || s.refusesTransfer(m) {
		return
	}
	p := s.p
	if m.P != 0 && m.P != p {
		if !s.mayTeach(wire.No{}) {
			return
		}
		if v := s.room.checkTransferTarget(m.P); v.Reason != "" {
			s.refuse(wire.No{Code: string(v.Reason), Say: v.Say})
			return
		}
		p = m.P
	}
	ctx, cancel := s.patient()
	defer cancel()
	code, err := s.hub.newTransferCode(ctx, s.room.id, s.room.who(p))
	if err != nil {
		s.unsaved(err)
		return
	}
	s.say(wire.Moved{M: "moved", P: m.P, Code: code})
}

// checkTransferTarget rejects a teacher's request for participant p's transfer code if p is unknown, removed or also a
// teacher.
func (r *room) checkTransferTarget(p int) roomlog.Void {
	r.mu.Lock()
	defer r.mu.Unlock()
	all := r.fold.Participants()
	switch {
	case p < 1 || p > len(all):
		return roomlog.Void{Reason: roomlog.Malformed, Say: "This participant does not exist."}
	case all[p-1].Can == 0:
		return roomlog.Void{Reason: roomlog.Stale, Say: all[p-1].Name + " was removed from the room. Readmit them first."}
	case r.teaches(p):
		return roomlog.Void{Reason: roomlog.NoRight, Say: all[p-1].Name + " is a teacher and must request a transfer code from their own device."}
	}
	return roomlog.Void{}
}

func (h *Rooms) newTransferCode(ctx context.Context, room, who string) (code string, err error) {
	if code, err = h.journal.OnceCode(ctx, room+" "+who); err != nil {
		return "", err
	}
	return code, h.journal.Rooms().Put(ctx, room, transferDoc(who), []byte(code))
}

// checkTransferCode splits place into a room ID and a participant ID. It returns journal.ErrNoRoom unless code is that
// participant's most recent transfer code and is unused.
func (h *Rooms) checkTransferCode(ctx context.Context, code, place string) (room, who string, err error) {
	room, who, _ = strings.Cut(place, " ")
	last, err := h.journal.Rooms().Get(ctx, room, transferDoc(who))
	switch {
	case errors.Is(err, journal.ErrNothing): // issued by an older server version
		return room, who, nil
	case err == nil && string(last) != code:
		return "", "", journal.ErrNoRoom
	}
	return room, who, err
}

// lookUpTransfer returns the room and participant that a transfer code is for, without redeeming it.
func (h *Rooms) lookUpTransfer(ctx context.Context, code string) (to wire.Leads, err error) {
	text, err := h.journal.Promised(ctx, code, wire.MoveTime)
	if err != nil {
		return to, err
	}
	room, who, err := h.checkTransferCode(ctx, code, text)
	if err != nil {
		return to, err
	}
	name, rec, err := h.participantName(ctx, room, who)
	return wire.Leads{Moves: true, Room: room, In: rec.name(), Name: name}, err
}

// participantName returns a participant's nickname and the room's record, or errOut if they were removed.
func (h *Rooms) participantName(ctx context.Context, room, who string) (name string, rec record, err error) {
	if rec, err = h.shownRecord(ctx, room); err != nil {
		return "", rec, err
	}
	r, err := h.room(ctx, room)
	if err != nil {
		return "", rec, err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	p := r.participant(who)
	switch {
	case p == 0:
		return "", rec, errCutOff
	case r.sentOut(p):
		return "", rec, errOut
	}
	return r.fold.Participants()[p-1].Name, rec, nil
}

// redeemTransfer exchanges a transfer code for a new pass, which invalidates the participant's old pass.
func (h *Rooms) redeemTransfer(ctx context.Context, from string, j wire.Joining) (pass wire.Pass, err error) {
	err = h.limitedLookup(from, j.Code, func(code string) error {
		text, err := h.journal.Redeem(ctx, code, wire.MoveTime)
		if err != nil {
			return err
		}
		room, who, err := h.checkTransferCode(ctx, code, text)
		if err != nil {
			return err
		}
		_, rec, err := h.participantName(ctx, room, who)
		if err != nil {
			return err
		}
		if err := h.journal.Rooms().Put(ctx, room, transferDoc(who), nil); err != nil { // first, so that two codes are never valid at once
			return err
		}
		pass, err = h.newPass(ctx, room, rec, who)
		return err
	})
	if err == errNoRoom {
		err = refused(http.StatusNotFound, "no room", "This transfer code is wrong, expired or already used. Request a new one.")
	}
	return pass, err
}
