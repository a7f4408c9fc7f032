package rooms

import (
	"context"
	"errors"
	"net/http"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"quorumlab/server/internal/coursework/classes"
	"quorumlab/server/rooms/journal"
	"quorumlab/server/rooms/wire"
)

const (
	wrongBurst    = 20 // wrong codes that one address may try in a burst; then one per wrongEach
	wrongEach     = 3 * time.Second
	maxRemembered = 1000 // wrong codes remembered per address
)

var errNoRoom = refused(http.StatusNotFound, "no room", "No room has this code. Check it, or ask your teacher for the current one.")

// guessLimiter rate-limits wrong codes by client address. Repeats of one code count once, because a whole class behind one
// address may follow the same expired link. Guessing still takes as many distinct codes.
type guessLimiter struct {
	mu    sync.Mutex
	each  map[string]*guessState
	swept time.Time
}

type guessState struct {
	left  *rate.Limiter
	wrong map[string]bool
}

// allow reports whether an address may try a code.
func (g *guessLimiter) allow(address, code string) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	if time.Since(g.swept) > time.Minute {
		g.swept = time.Now()
		for a, who := range g.each {
			if who.left.Tokens() >= wrongBurst {
				delete(g.each, a)
			}
		}
	}
	who := g.each[address]
	return who == nil || who.wrong[code] || who.left.Tokens() >= 1
}

// recordMiss records that an address tried a wrong code.
func (g *guessLimiter) recordMiss(address, code string) {
	g.mu.Lock()
	defer g.mu.Unlock()
	who := g.each[address]
	if who == nil {
		who = &guessState{left: rate.NewLimiter(rate.Every(wrongEach), wrongBurst)}
		g.each[address] = who
	}
	if who.wrong[code] {
		return
	}
	if who.wrong == nil || len(who.wrong) == maxRemembered {
		who.wrong = map[string]bool{}
	}
	who.wrong[code] = true
	who.left.Allow()
}

// limitedLookup calls look with the normalized code, subject to the limit on wrong codes. If look returns
// journal.ErrNoRoom, the code counts as wrong.
func (h *Rooms) limitedLookup(from, typed string, look func(code string) error) error {
	code, ok := journal.ReadCode(typed)
	if !ok {
		return errNoRoom // malformed, so it needs no lookup and doesn't count as a guess
	}
	if !h.limits.guesses.allow(from, code) {
		return errWrong
	}
	err := look(code)
	if errors.Is(err, journal.ErrNoRoom) {
		h.limits.guesses.recordMiss(from, code)
		return errNoRoom
	}
	return err
}

// roomByCode returns the ID of the room with this join code.
func (h *Rooms) roomByCode(ctx context.Context, from, typed string) (room string, err error) {
	err = h.limitedLookup(from, typed, func(code string) (err error) {
		room, err = h.roomOf(ctx, code)
		return err
	})
	return room, err
}

// roomOf is like [journal.Journal.RoomOf], but the code of a hidden room or of a class leads nowhere.
func (h *Rooms) roomOf(ctx context.Context, code string) (string, error) {
	room, err := h.journal.RoomOf(ctx, code)
	if _, isClass := classes.IDOf(room); isClass {
		return "", journal.ErrNoRoom
	}
	if err == nil {
		_, err = h.record(ctx, room)
	}
	if err == errExpired {
		err = journal.ErrNoRoom
	}
	return room, err
}

// recordForCode returns a room's record if typed is still its join code.
func (h *Rooms) recordForCode(ctx context.Context, room, typed string) (record, error) {
	rec, err := h.record(ctx, room)
	if code, _ := journal.ReadCode(typed); err == nil && rec.Code != code {
		err = errNoRoom
	}
	return rec, err
}

// checkCode reports whether a code is a join code, a transfer code or invalid, before the user enters a nickname. It has
// the same rate limits as joining, so it doesn't make guessing cheaper.
func (h *Rooms) checkCode(ctx context.Context, from string, j wire.Joining) (to wire.Leads, err error) {
	if !h.limits.joins.of(from).Allow() {
		return to, errJoins
	}
	err = h.limitedLookup(from, j.Code, func(code string) error {
		id, err := h.roomOf(ctx, code)
		if errors.Is(err, journal.ErrNoRoom) {
			to, err = h.lookUpTransfer(ctx, code)
		} else if err == nil {
			to, err = h.leadsTo(ctx, id)
		}
		if errors.Is(err, journal.ErrNoRoom) {
			to.Class, err = h.classNameOf(ctx, code)
		}
		return err
	})
	var no refusal
	if errors.As(err, &no) && no.status == http.StatusNotFound {
		return wire.Leads{Refusal: &no.Refusal}, nil
	}
	return to, err
}
