package rooms

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"time"

	"github.com/gorilla/websocket"

	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/journal"
	"quorumlab/server/rooms/wire"
)

// A farewell is why somebody is not let in.
type farewell struct {
	code  int
	say   string
	after int // ms
}

func (f farewell) Error() string { return f.say }

// refusal is the same to who asks for something from outside.
func (f farewell) refusal() refusal {
	switch f.code {
	case wire.BadPass:
		return refusal{http.StatusForbidden, wire.Refusal{Code: "pass", Say: f.say}}
	case wire.SentOut:
		return refusal{http.StatusForbidden, wire.Refusal{Code: string(roomlog.NoRight), Say: f.say}}
	case wire.Ended:
		return refusal{http.StatusGone, wire.Refusal{Code: "gone", Say: f.say}}
	case wire.TooMuch:
		return refusal{http.StatusTooManyRequests, wire.Refusal{Code: "rate", Say: f.say}}
	}
	return refusal{http.StatusServiceUnavailable, wire.Refusal{Code: wire.NoRoom, Say: f.say}}
}

var (
	errHello    = farewell{wire.Malformed, "The first frame must be a version 1 hello.", -1}
	errLate     = farewell{wire.TooSlow, "Connecting to the room took too long. You will reconnect automatically.", 300}
	errPass     = farewell{wire.BadPass, "Your access to this room is no longer valid. Join again with the join code.", -1}
	errCode     = farewell{wire.BadPass, "This join code is wrong or has changed. Ask your teacher for the current one.", -1}
	errGone     = farewell{wire.Ended, "This room has ended and its log was deleted.", -1}
	errExpired  = farewell{wire.Ended, "This room has expired. The site administrator can still restore it for a few days.", -1}
	errDamaged  = farewell{wire.Ended, "A storage failure on the server damaged this room. Create a new room, or ask the site administrator to restore a backup.", -1}
	errOld      = farewell{wire.Ended, "This room has reached the maximum age of 60 days. Create a new room to continue.", -1}
	errOut      = farewell{wire.SentOut, "You were removed and can't rejoin until the teacher readmits you.", -1}
	errFull     = farewell{wire.Full, "This room has reached its limit of 600 connections. Try again later.", 60_000}
	errCutShort = farewell{wire.Ended, "A storage failure on the server lost the end of this room's log, so the room ends here. Create a new room to continue.", -1}
	errCutOff   = farewell{wire.CutOff, "Rooms are temporarily unavailable. You will reconnect automatically.", 3000}
)

// connect answers /ws.
func (h *Rooms) connect(w http.ResponseWriter, r *http.Request) {
	if !h.limits.sockets.of(h.address(r)).Allow() {
		h.answer(w, r, wire.Pass{}, errSockets)
		return
	}
	up := websocket.Upgrader{
		HandshakeTimeout:  wire.HelloTime,
		Subprotocols:      []string{wire.Subprotocol},
		CheckOrigin:       h.ours,
		EnableCompression: true,
		Error: func(w http.ResponseWriter, r *http.Request, status int, reason error) {
			h.answer(w, r, wire.Pass{}, refused(status, string(roomlog.Malformed), "This endpoint accepts only WebSocket connections from this site's pages: %v.", reason))
		},
	}
	c, err := up.Upgrade(hijacked{w}, r, nil)
	if err != nil {
		return // Error has answered
	}
	s := newSocket(h, c, h.address(r))
	h.mu.Lock()
	if h.why == errLeaving { // Close may be waiting for h.working, so nothing may be added to it
		h.mu.Unlock()
		s.restarting()
		s.write()
		s.finish()
		return
	}
	defer h.mu.Unlock()
	h.sockets[s] = true
	h.working.Go(s.write)
	h.working.Go(func() { h.serve(s) })
	h.greet(s)
}

// serve listens to a client until its connection ends.
func (h *Rooms) serve(s *socket) {
	if err := h.welcome(s); err != nil {
		no := errCutOff
		if !errors.As(err, &no) && s.ctx.Err() == nil {
			h.Log.Warn("rooms: failed to admit a connection", slog.Any("error", err))
		}
		s.bye(no.code, no.say, no.after)
	} else {
		s.tellSolutions()
		s.listen()
		s.bye(0, "", 0)
		s.room.part(s)
	}
	s.finish()
	h.mu.Lock()
	defer h.mu.Unlock()
	delete(h.sockets, s)
	delete(h.greetings, s)
	delete(h.seated, s)
}

// welcome lets somebody in who says a right hello.
func (h *Rooms) welcome(s *socket) error {
	hello, err := s.hello()
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(s.ctx, answerTime)
	defer cancel()
	if err := h.Ready(); !canRead(err) {
		return err
	}
	if hello, err = h.admit(ctx, s.from, hello); err != nil {
		return err
	}
	rec, err := h.shownRecord(ctx, hello.Room)
	if err != nil {
		return err
	}
	if err := h.seat(ctx, s, rec.Class); err != nil {
		return err
	}
	r, err := h.room(ctx, hello.Room)
	if err != nil {
		return err
	}
	r.reach(ctx, hello)
	return r.enter(s, hello, rec.Code)
}

func (s *socket) hello() (hello wire.Hello, err error) {
	_ = s.SetReadDeadline(time.Now().Add(wire.HelloTime))
	text, err := s.read(wire.BranchMax)
	if timeout, ok := errors.AsType[net.Error](err); ok && timeout.Timeout() { // a busy device or a slow network, so worth a retry
		return hello, errLate
	}
	if err != nil || json.Unmarshal(text, &hello) != nil || hello.M != "hello" || hello.V != wire.Version {
		return hello, errHello
	}
	return hello, nil
}

// admit returns a hello that opens a room, with whose it is only if that is certain. A pass that is right is let in always; who
// tries many codes has to wait.
func (h *Rooms) admit(ctx context.Context, from string, hello wire.Hello) (wire.Hello, error) {
	if hello.Code == "" || hello.Secret != "" {
		if err := h.passes(ctx, hello.Room, hello.Who, hello.Secret); err == nil || hello.Code == "" {
			return hello, err
		}
	}
	hello.Who, hello.Secret = "", ""
	room, err := h.roomByCode(ctx, from, hello.Code)
	if err == nil {
		hello.Room = room
		_, err = h.recordForCode(ctx, room, hello.Code)
	}
	switch err {
	case errNoRoom:
		err = errCode
	case errWrong:
		err = errManyLost
	}
	return hello, err
}

const (
	newsTries = 5 // to read what another server has just written
	newsTime  = 50 * time.Millisecond
)

// reach waits until somebody is in the log as it is known here, and a moment until that is as long as he knows it: he may come from
// another server.
func (r *room) reach(ctx context.Context, hello wire.Hello) {
	for try := 0; ctx.Err() == nil; try++ {
		r.mu.Lock()
		there := hello.Who == "" || r.participant(hello.Who) > 0
		long := len(r.tape.entries) >= hello.N
		r.mu.Unlock()
		if r.cut || there && (long || try >= newsTries) || !r.pause(newsTime) {
			return
		}
	}
}

// enter welcomes a client, and gives it what it does not have of the log.
func (r *room) enter(s *socket, hello wire.Hello, code string) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	w := wire.Welcome{M: "welcome", V: wire.Version, Room: r.id, Code: code, N: len(r.tape.entries), H: r.horizon(), Build: r.build, Keep: int(r.Keep.Seconds())}
	who := r.participant(hello.Who)
	switch {
	case who == 0 && r.cut: // their join is lost, or came too late, so they watch
	case hello.Who != "" && who == 0: // the pass is right, so they will be
		return errCutOff
	case r.sentOut(who):
		return r.whyOut(who)
	case hello.Code == "":
		s.p, w.P, w.K = who, who, r.fold.Participants()[who-1].K
	default:
		s.of = who
	}
	if hello.Who == "" {
		if s.code, _ = journal.ReadCode(hello.Code); r.dropped[s.code] {
			return errCode
		}
	}
	if len(r.sockets) >= roomSockets {
		return errFull
	}
	s.room = r
	s.pass = wire.Pass{Room: r.id, Who: hello.Who, Secret: hello.Secret}
	s.say(w)
	have := max(hello.N, 0)
	if have > len(r.tape.entries) { // of another log: this one begins anew
		have = 0
	}
	s.push(&parcel{load: r.tape.rest(have)})
	s.told = r.tape.told
	if r.cut {
		s.say(wire.State{M: "state", Is: wire.NoRoom, Say: errCutShort.say})
		return errCutShort
	}
	if r.fold.Ended() {
		return errEnded
	}
	s.say(wire.Tick{M: "tick", H: r.horizon()})
	if r.state.Is != wire.Well && (r.state.Is != wire.Crowded || r.teaches(s.p)) {
		s.say(r.state)
	}
	r.sockets[s] = true
	r.come(s)
	r.rouse()
	return nil
}

// participant is the number of somebody; 0 when he is not in the log.
func (r *room) participant(who string) int {
	for i, p := range r.fold.Participants() {
		if p.U == who {
			return i + 1
		}
	}
	return 0
}

// part forgets a connection.
func (r *room) part(s *socket) {
	r.mu.Lock()
	defer r.mu.Unlock()
	delete(r.sockets, s)
	r.left(s)
	if r.deleted(s.p) { // a vote or an attempt may have been in flight
		r.eraseLater(s.p)
	}
	r.rouse()
}
