package rooms

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"time"

	"github.com/gorilla/websocket"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/wire"
)

var (
	errLong   = errors.New("frames are limited to 64 KiB")
	errBinary = errors.New("only text frames are supported")
)

// read returns the next message, if it has at most limit bytes once it is decompressed.
func (s *socket) read(limit int) ([]byte, error) {
	s.SetReadLimit(2 * int64(limit)) // which counts compressed bytes
	kind, from, err := s.NextReader()
	if err != nil {
		return nil, err
	}
	if kind != websocket.TextMessage {
		return nil, errBinary
	}
	text, err := io.ReadAll(io.LimitReader(from, int64(limit)+1))
	if err == nil && len(text) > limit {
		err = errLong
	}
	return text, err
}

// alive gives the client time until its next word.
func (s *socket) alive() error {
	err := s.SetReadDeadline(time.Now().Add(deadTime))
	if s.ctx.Err() != nil {
		err = errors.Join(err, s.SetReadDeadline(time.Now()))
	}
	return err
}

// listen does what a client says, until it says no more.
func (s *socket) listen() {
	s.SetPongHandler(func(string) error { return s.alive() })
	for s.alive() == nil {
		text, err := s.read(readMax)
		if err == nil {
			err = s.heed(text)
		}
		if err != nil {
			s.misunderstood(err)
			return
		}
	}
}

// misunderstood closes the connection of a client that does not speak as it should. Any other error is its end.
func (s *socket) misunderstood(err error) {
	var syntax *json.SyntaxError
	var kind *json.UnmarshalTypeError
	switch {
	case err == errMuch:
		s.bye(wire.TooMuch, "Your browser sent more than 50 messages per second. You will reconnect automatically.", 5000)
	case errors.Is(err, errLong), errors.Is(err, errBinary), errors.As(err, &syntax), errors.As(err, &kind):
		s.bye(wire.Malformed, "Your browser sent an invalid message: "+engine.Plain(err.Error())+".", -1)
	}
}

// echo is the answer to itself.
var echo = newFrame(map[string]string{"m": "echo"})

var errMuch = errors.New("rate limit exceeded")

// A head is what every frame has, and k as far as it can be read.
type head struct {
	M string          `json:"m"`
	K json.RawMessage `json:"k"`
}

// heed does what one frame says. An error is about the frame's form.
func (s *socket) heed(text []byte) error {
	if !s.said.AllowN(time.Now(), 1+len(text)/wire.BranchMax) {
		return errMuch
	}
	var h head
	if err := json.Unmarshal(text, &h); err != nil {
		return err
	}
	if h.M == "do" {
		s.do(text, h)
		return nil
	}
	if len(text) > wire.BranchMax {
		return errLong
	}
	if len(text) > wire.FrameMax && h.M != "plan" {
		s.refuse(wire.No{Code: string(roomlog.Limit), Say: "This message is too large: the limit is 16 KiB."})
		return nil
	}
	switch h.M {
	case "here":
		return heard(text, s.isHere)
	case "vote":
		return heard(text, s.vote)
	case "try":
		return heard(text, s.try)
	case "open":
		return heard(text, s.open)
	case "plan":
		return heard(text, s.plan)
	case "hash":
		return heard(text, s.hash)
	case "move":
		return heard(text, s.requestTransfer)
	case "door":
		return heard(text, s.changeCode)
	case "echo":
		s.send(echo)
		return nil
	}
	s.refuse(wire.No{Code: "unknown", Say: "Unknown frame type " + engine.Quote(h.M) + "."})
	return nil
}

// heard reads a frame and does what it says.
func heard[T any](text []byte, do func(T)) error {
	var said T
	if err := json.Unmarshal(text, &said); err != nil {
		return err
	}
	do(said)
	return nil
}

// patient is for what the client waits for, who says nothing else meanwhile.
func (s *socket) patient() (context.Context, context.CancelFunc) {
	return context.WithTimeout(s.ctx, patience)
}

// unsaved says that something could not be kept, and what to do.
func (s *socket) unsaved(err error) {
	v := s.room.unsaved(err)
	s.refuse(wire.No{Code: string(v.Reason), Say: v.Say})
}

// refuse says that something was not done.
func (s *socket) refuse(no wire.No) {
	no.M = "no"
	s.hub.metrics.refused.WithLabelValues(no.Code).Inc()
	s.say(no)
}

// watches refuses what a screen can't do.
func (s *socket) watches() bool {
	if s.p == 0 {
		s.refuse(wire.No{Code: string(roomlog.NoRight), Say: "The projector view is read-only. Join the room to take part."})
	}
	return s.p == 0
}

// mayKeep refuses what would be kept: of a screen, of somebody who has had much kept already, and on a full disk. no says
// what it is.
func (s *socket) mayKeep(no wire.No) bool {
	if s.watches() {
		return false
	}
	if !s.keeps.Allow() {
		no.Code, no.Say = "rate", "Too many answers or attempts: the limit is 2 per second. Wait a moment and try again."
		s.refuse(no)
		return false
	}
	if full := s.room.space(0); full.Reason != "" {
		no.Code, no.Say = wire.NoRoom, full.Say
		s.refuse(no)
		return false
	}
	return true
}

// mayTeach refuses what only the teacher may do.
func (s *socket) mayTeach(no wire.No) bool {
	s.room.mu.Lock()
	defer s.room.mu.Unlock()
	if !s.room.teaches(s.p) {
		no.Code, no.Say = string(roomlog.NoRight), "Only the teacher can do this."
		s.refuse(no)
		return false
	}
	return true
}

// kept saves an answer or an attempt, if that may be, and tells its author what became of it. no says which it is.
func (s *socket) kept(no wire.No, may roomlog.Void, save func(context.Context) error) bool {
	if may.Reason == "" {
		ctx, cancel := s.patient()
		defer cancel()
		if err := save(ctx); err != nil {
			may = s.room.unsaved(err)
		}
	}
	if may.Reason != "" {
		no.Code, no.Say = string(may.Reason), may.Say
		s.refuse(no)
		return false
	}
	s.say(wire.OK{M: "ok", Q: no.Q, C: no.C})
	return true
}
