package rooms

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/time/rate"

	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/journal"
	"quorumlab/server/rooms/wire"
)

const (
	roomSockets = roomlog.ParticipantsMax + 100 // the others are screens
	unusedTime  = 10 * time.Minute              // without a visitor, until a room is no longer in use
	shared      = 100                           // connections, from which on two goroutines share the sending of a frame
)

// A room is one in use.
type room struct {
	*Rooms
	id    string
	class string          // the ID of the class whose meeting it is, or ""
	ctx   context.Context // ends with the room's use
	end   context.CancelFunc
	used  time.Time     // when somebody last asked for it; guarded by Rooms.mu
	ready chan struct{} // closed once all that was stored is folded
	wake  chan struct{} // holds one when the pulse has to look

	mu      sync.Mutex // guards all below
	fold    *roomlog.Room
	tape    tape
	build   string // of the engines that run it
	born    int64  // when it was opened, µs since 1970; 0 while that is not known
	sockets map[*socket]bool
	flying  map[int][]flight             // by participant
	joining map[string]chan roomlog.Void // by UUID: who waits for what becomes of his entry
	paces   map[int]*rate.Limiter
	paced   *rate.Limiter
	out     []outgoing
	ticks   bool            // everybody is to be told how far the log is
	telling bool            // somebody sends it
	hurry   atomic.Bool     // the log has something that is not sent yet
	sorting int             // the entry with which somebody here may have to go: sent out, or the room has ended; 0 for none
	dropped map[string]bool // codes by which screens came that lead nowhere any more
	pages   map[int]string  // the page that shows each scenario, by the entry that began it, which its revisions share
	guest   int             // the number in the last guest name that this server gave out

	activity int // see classes.Room

	// overtaken stops a round of log entries. Invariant: while it is set, the next round is one of log entries, and may begin at once.
	overtaken atomic.Bool

	cut bool // the log ends at a lost entry, and takes no more; set before ready is closed

	// As of when somebody last asked for the room.
	damaged  atomic.Bool  // the store has lost votes or documents
	extended atomic.Int64 // record.Until

	clock
	presence
	votes
	tries
	hashes
}

func newRoom(h *Rooms, id string) *room {
	r := &room{
		Rooms: h, id: id,
		ready: make(chan struct{}), wake: make(chan struct{}, 1),
		fold:    roomlog.New(h.Protocol),
		sockets: map[*socket]bool{}, flying: map[int][]flight{}, joining: map[string]chan roomlog.Void{},
		dropped: map[string]bool{}, pages: map[int]string{},
		paces: map[int]*rate.Limiter{}, paced: rate.NewLimiter(actsAll, actsAllBurst),
		presence: newPresence(), votes: newVotes(), tries: newTries(), hashes: newHashes(),
	}
	r.ctx, r.end = context.WithCancel(h.ctx)
	return r
}

// follow folds the log for as long as the room is in use.
func (r *room) follow() {
	for r.ctx.Err() == nil {
		for b, err := range r.journal.Follow(r.ctx, r.id, r.length()+1) {
			if errors.Is(err, journal.ErrIncomplete) {
				r.endAtDamage()
				return
			}
			if err != nil {
				r.broken(err)
				break
			}
			r.take(b)
		}
	}
}

func (r *room) length() int {
	r.mu.Lock()
	defer r.mu.Unlock()
	return len(r.tape.entries)
}

// broken decides what the end of a follower means.
func (r *room) broken(err error) {
	switch {
	case r.ctx.Err() != nil, errors.Is(err, journal.ErrSlow): // begun again after the last entry
	case errors.Is(err, journal.ErrPurged):
		r.gone(errGone)
	case errors.Is(err, journal.ErrDamaged) && !r.isReady(): // a repair may still save the rest
		r.gone(errCutOff)
	default:
		r.Log.Error("rooms: failed to read a room log", slog.String("room", r.id), slog.Any("error", err))
		r.pause(time.Second)
	}
}

// endAtDamage ends this copy of the log at its first lost entry. Later entries refer to earlier ones by position, so they would be
// attributed to the wrong people.
func (r *room) endAtDamage() {
	if r.isReady() { // its people reconnect, and get what is left
		r.gone(errCutOff)
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.cut = true
	if len(r.tape.entries) > 0 && !r.fold.Ended() {
		end := roomlog.Entry{Is: "end"}
		r.apply(journal.Entry{Stamp: r.tape.stamp, Seq: r.tape.seq, Body: end.Append(nil)})
	}
	r.tape.tell(r.complete())
	close(r.ready) // without recall: votes and attempts may be from people who join in the lost part
}

// gone ends the use of a room that is deleted or hidden.
func (r *room) gone(why farewell) {
	r.mu.Lock()
	if r.age(time.Now()) >= oldestTime-sweepTime {
		why = errOld
	}
	for s := range r.sockets {
		s.bye(why.code, why.say, why.after)
	}
	r.mu.Unlock()
	r.Rooms.mu.Lock()
	defer r.Rooms.mu.Unlock()
	delete(r.rooms, r.id)
	r.end()
}

// age is how long ago the room was opened.
func (r *room) age(now time.Time) time.Duration {
	if r.born == 0 {
		return 0
	}
	return now.Sub(time.UnixMicro(r.born))
}

// take folds what the log has new.
func (r *room) take(b journal.Batch) {
	r.mu.Lock()
	for _, e := range b.Entries {
		r.apply(e)
	}
	r.metrics.entries.Add(float64(len(b.Entries)))
	first := !r.isReady()
	if !b.More && !first {
		r.grown()
		r.count()
		r.rouse()
	}
	r.mu.Unlock()
	if !b.More && first {
		r.prepare()
	}
}

func (r *room) isReady() bool {
	select {
	case <-r.ready:
		return true
	default:
		return false
	}
}

// prepare reads what the room needs besides its log, and lets people in.
func (r *room) prepare() {
	r.recall()
	r.mu.Lock()
	defer r.mu.Unlock()
	r.tape.tell(r.complete())
	r.count()
	close(r.ready)
	r.rouse()
}

// apply folds an entry. One that can't be read counts as one that has no effect, as in every browser.
func (r *room) apply(from journal.Entry) {
	e, err := roomlog.ParseEntry(from.Body)
	if err != nil {
		e = roomlog.Entry{}
	}
	e.T = from.Stamp
	r.tape.add(from)
	r.wrote = time.Now()
	v := r.fold.Apply(e).Void
	r.landed(e.By, e.K)
	if v.Reason != "" {
		r.regret(&e, v)
	}
	if v.Reason == "" && (e.Is == "open" || e.Is == "scenario") {
		r.notePage(&e)
	}
	switch e.Is {
	case "ask", "challenge", "act", "incident", "choice":
		if v.Reason == "" {
			r.activity++
		}
	case "join":
		if wait := r.joining[e.U]; wait != nil {
			wait <- v
			delete(r.joining, e.U)
		}
	case "open":
		if v.Reason == "" {
			r.build, r.born = e.Build, from.Stamp
		}
	case "close", "scenario":
		for i, q := range r.fold.Questions() {
			if q.Closed == r.fold.Len() {
				r.closed[i+1], r.closedAt[i+1] = true, from.Seq
			}
		}
	case "grant", "end":
		r.sorting = r.fold.Len()
	case "forget":
		if v.Reason == "" {
			r.sorting = r.fold.Len()
			r.eraseLater(e.P)
		}
	}
}

// regret tells the author of an entry that it has no effect. When it has one, he sees that in the log.
func (r *room) regret(e *roomlog.Entry, v roomlog.Void) {
	for s := range r.sockets {
		if e.By != 0 && s.p == e.By {
			s.refuse(wire.No{K: e.K, Code: string(v.Reason), Say: v.Say})
		}
	}
}

func (r *room) teaches(p int) bool {
	return p > 0 && r.fold.Participants()[p-1].Can&roomlog.CanTeach != 0
}

// sentOut reports whether somebody has been in the room, and is to hear nothing more of it.
func (r *room) sentOut(p int) bool { return p > 0 && r.fold.Participants()[p-1].Can == 0 }

// who is the UUID of a participant.
func (r *room) who(p int) string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.fold.Participants()[p-1].U
}

// rouse lets the pulse look again.
func (r *room) rouse() {
	select {
	case r.wake <- struct{}{}:
	default:
	}
}
