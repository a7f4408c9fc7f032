package rooms

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"slices"

	"golang.org/x/time/rate"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/journal"
	"quorumlab/server/rooms/wire"
)

// How often entries may come.
const (
	actsEach, actsEachBurst = 10, 20   // a second, of one participant
	actsAll, actsAllBurst   = 200, 400 // of a room
)

const diskFull = "The server is out of storage, so new actions can't be saved. Earlier ones are safe. Contact the site administrator."

// A flight is an entry on its way into the log.
type flight struct {
	k     int64
	s     *socket
	turns chan struct{} // of an entry of a turning kind: closed when it has landed
}

// turning are the kinds of entry after which the room may show another scenario, or a table may have another question.
var turning = append([]string{"scenario", "revise", "branch", "show"}, tableKinds...)

// do puts an entry into the log. Who its author is the connection says, and nobody else.
func (s *socket) do(text []byte, h head) {
	var k int64
	_ = json.Unmarshal(h.K, &k) // to name what is refused, if that has a name
	e, err := roomlog.ParseEntry(text)
	v := cmp.Or(scenarioFits(e.Scenario), frameFits(&e, len(text)))
	switch {
	case err != nil:
		v = invalid(err)
	case v.Reason != "":
	case s.p == 0:
		v = roomlog.Void{Reason: roomlog.NoRight, Say: "The projector view is read-only. Join the room to take part."}
	default:
		s.awaitTurn()
		select {
		case s.pending <- struct{}{}: // else nothing more is heard before an earlier entry has landed
		case <-s.ctx.Done():
			return
		}
		e.T, e.By = 0, s.p
		var sent bool
		if sent, v = s.room.write(s, e); !sent {
			<-s.pending
		}
	}
	if v.Reason != "" {
		s.refuse(wire.No{K: k, Code: string(v.Reason), Say: v.Say})
	}
}

// invalid is the verdict on an entry that can't be read or makes no sense.
func invalid(err error) roomlog.Void {
	return roomlog.Void{Reason: roomlog.Malformed, Say: "Invalid input: " + engine.Plain(err.Error()) + "."}
}

// awaitTurn waits until the participant has no entry in flight that may change the scenario or a table. From log version 5, only the
// server checks an action against its scenario, and a choice against its round, so it has to know those first.
func (s *socket) awaitTurn() {
	s.room.mu.Lock()
	flights := slices.Clone(s.room.flying[s.p])
	s.room.mu.Unlock()
	for _, f := range flights {
		if f.turns != nil {
			select {
			case <-f.turns:
			case <-s.ctx.Done():
			}
		}
	}
}

// write sends an entry to the log, unless that would find it void. While others of its author are under way the log
// alone can tell.
func (r *room) write(s *socket, e roomlog.Entry) (sent bool, v roomlog.Void) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.superseded(s, e) {
		return false, v
	}
	if e.Like = nil; e.Is == "name" {
		e = r.normalizeName(e)
	}
	if v = r.pace(e.By); v.Reason == "" {
		e, v = r.fold.Check(e)
	}
	switch {
	case v.Reason != "":
	case e.SelfContained() && (r.fold.Build() != s.hub.build() || r.fold.Version() < roomlog.PlayingVersion):
		v = roomlog.Void{Reason: roomlog.Stale, Say: "This room is from an earlier version of the site. Create a new room for this challenge."}
	case slices.Contains(tableKinds, e.Is):
		if v = r.checkTable(e); r.superseded(s, e) { // r.mu may have been released
			return false, roomlog.Void{}
		}
	case len(r.flying[e.By]) == 0:
		v = r.fold.Try(e).Void
	}
	if v.Reason == "" {
		v = r.hasSpace(&e)
	}
	var text []byte
	if v.Reason == "" {
		text, v = encode(&e)
	}
	if v.Reason == "" {
		v = r.space(len(text))
	}
	if v.Reason != "" {
		return false, v
	}
	// Nobody hears of the entry before the next frame, so in a busy room the entries of one frame share a sync.
	err := r.journal.SendBy(r.id, r.tape.bucket.due(), func(_ uint64, err error) {
		if err != nil {
			r.lost(s, &e, err)
		}
	}, text)
	if err != nil {
		return false, r.unsaved(err)
	}
	f := flight{k: e.K, s: s}
	if r.fold.Version() >= roomlog.PlayingVersion && slices.Contains(turning, e.Is) {
		f.turns = make(chan struct{})
	}
	r.flying[e.By] = append(r.flying[e.By], f)
	return true, v
}

// superseded reports whether another connection takes care of an entry. If this one has ended, its author will send everything again in
// order, and writing a later entry now would void the earlier ones. If the entry is in flight, an earlier connection has sent it.
func (r *room) superseded(s *socket, e roomlog.Entry) bool {
	return s.ctx.Err() != nil || slices.ContainsFunc(r.flying[e.By], func(f flight) bool { return f.k == e.K })
}

// pace refuses what comes too often.
func (r *room) pace(p int) roomlog.Void {
	if r.paces[p] == nil {
		r.paces[p] = rate.NewLimiter(actsEach, actsEachBurst)
	}
	switch {
	case !r.paces[p].Allow():
		return roomlog.Void{Reason: "rate", Say: "Too many actions: the limit is 10 per second for each participant. Wait a moment and try again."}
	case !r.paced.Allow():
		return roomlog.Void{Reason: "rate", Say: "Too many actions: the limit is 200 per second for the room. Wait a moment and try again."}
	}
	return roomlog.Void{}
}

// landed forgets an entry that is no longer on its way.
func (r *room) landed(p int, k int64) {
	fs := r.flying[p]
	for i, f := range fs {
		if f.k == k {
			<-f.s.pending
			if f.turns != nil {
				close(f.turns)
			}
			r.flying[p] = append(fs[:i:i], fs[i+1:]...)
			break
		}
	}
	if len(r.flying[p]) == 0 {
		delete(r.flying, p)
	}
}

// lost tells the author of an entry that it was not saved. When that is not known, he finds out by coming again: what is
// not in the log by then he sends again.
func (r *room) lost(s *socket, e *roomlog.Entry, err error) {
	if errors.Is(err, journal.ErrUnknown) || errors.Is(err, journal.ErrClosed) {
		s.bye(errCutOff.code, errCutOff.say, errCutOff.after)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.landed(e.By, e.K)
	if s.ctx.Err() == nil {
		v := r.unsaved(err)
		s.refuse(wire.No{K: e.K, Code: string(v.Reason), Say: v.Say})
	}
}

// unsaved is what the journal's refusal means to whom it concerns.
func (r *room) unsaved(err error) roomlog.Void {
	v := meant(err)
	if v.Reason == wire.Down {
		r.Log.Warn("rooms: write failed", slog.String("room", r.id), slog.Any("error", err))
	}
	return v
}

// meant is what an error of the journal means to people, and what they can do.
func meant(err error) roomlog.Void {
	switch {
	case errors.Is(err, journal.ErrFull):
		return roomlog.Void{Reason: roomlog.Limit, Say: "This room's log is full. Create a new room from here."}
	case errors.Is(err, journal.ErrStoreFull):
		return roomlog.Void{Reason: wire.NoRoom, Say: diskFull}
	case errors.Is(err, journal.ErrIncomplete):
		return roomlog.Void{Reason: roomlog.Limit, Say: errCutShort.say}
	case errors.Is(err, journal.ErrBusy):
		return roomlog.Void{Reason: "rate", Say: "Actions are arriving faster than the server can save them. Wait a moment and try again."}
	case errors.Is(err, journal.ErrAway), errors.Is(err, journal.ErrUnknown), errors.Is(err, context.DeadlineExceeded):
		return roomlog.Void{Reason: wire.Down, Say: "Rooms are temporarily unavailable. Try again in a minute."}
	}
	return roomlog.Void{Reason: wire.Down, Say: "The server could not save this. Try again in a moment."}
}

// note writes an entry of the server's own. Nobody waits for it: what is still true is written again.
func (r *room) note(e roomlog.Entry) {
	if r.pools.check(r.id) != nil {
		return
	}
	r.pools.count(0)
	log := func(err error) {
		if err != nil && !errors.Is(err, journal.ErrStoreFull) && r.ctx.Err() == nil { // a full store is reported elsewhere
			r.Log.Warn("rooms: failed to save a log entry", slog.String("room", r.id), slog.String("is", e.Is), slog.Any("error", err))
		}
	}
	log(r.journal.Send(r.id, func(_ uint64, err error) { log(err) }, e.Append(nil)))
}
