package journal

import (
	"context"
	"encoding/json"
	"errors"
	"iter"
	"log/slog"
	"time"

	"github.com/nats-io/nats.go"
)

var (
	// ErrSlow ends a follower that takes entries more slowly than they come. It may begin again after its last entry.
	ErrSlow = errors.New("journal: the follower fell too far behind")
	// ErrPurged ends the followers of a room whose log was removed.
	ErrPurged = errors.New("journal: this room's log was removed")
	// ErrIncomplete ends a follower, before its history does, if the embedded store has lost part of the log. Discard what it gave.
	ErrIncomplete = errors.New("journal: part of this room's log can't be read")

	errEnough = errors.New("the reader stopped early")
)

const (
	backlogMax = 4 << 20 // bytes of live messages that wait for a follower
	perMessage = 512     // bytes that a message in memory takes besides its entries, roughly

	// A live message may get lost, and nothing tells so if it was the last. So a follower looks into the store now and
	// then, more often where something goes on.
	activeTime = 10 * time.Second
	activeLook = time.Second
	idleLook   = 30 * time.Second
)

// An Entry is one of a room's log.
type Entry struct {
	Index int    // in the room, from 1
	Stamp int64  // µs since 1970, given by the store, the same for all; it may go back
	Seq   uint64 // what Append returned; entries that were saved together share it
	Body  json.RawMessage
}

// A Batch is what a follower gets at once.
type Batch struct {
	Entries []Entry
	More    bool // history goes on; the first batch without it, which may be empty, ends it
}

// Follow gives all entries of a room from index from on, in order: first those that are stored, then each as it comes,
// until ctx ends or the loop does. An error is the last thing it gives. The log is read from its beginning whatever from
// is, since its order is what numbers the entries.
func (j *Journal) Follow(ctx context.Context, name string, from int) iter.Seq2[Batch, error] {
	return func(yield func(Batch, error) bool) {
		if err := checkRoom(name); err != nil {
			yield(Batch{}, err)
			return
		}
		ctx, cancel := context.WithCancelCause(ctx)
		defer cancel(nil)
		defer context.AfterFunc(j.ctx, func() { cancel(ErrClosed) })()
		f := &follower{j: j, name: name, from: from, yield: yield, end: cancel, wake: make(chan struct{}, 1)}
		if err := f.run(ctx); err != errEnough {
			yield(Batch{}, err)
		}
	}
}

// A follower reads one room for one reader, in the reader's goroutine.
type follower struct {
	j     *Journal
	name  string
	from  int
	yield func(Batch, error) bool
	end   context.CancelCauseFunc

	last     uint64 // sequence of the last message given
	index    int    // of its last entry
	messages int    // how many were given
	reached  bool   // history is through
	active   time.Time

	// What others tell it, guarded by Journal.mu.
	room    *room // nil until it joins
	got     uint64
	backlog []*nats.Msg
	waiting int // bytes in backlog
	look    bool
	wake    chan struct{} // holds one when there is something new above
}

func (f *follower) run(ctx context.Context) error {
	if f.j.server == nil {
		f.active = time.Now() // who is asked for history may be behind the others
	}
	known := f.j.logLength(f.name)
	if err := f.catchUp(ctx); err != nil { // most of it, while nothing live piles up
		return err
	}
	if lost, _ := f.j.Lost(f.name); lost {
		return ErrIncomplete
	}
	if f.messages < min(known, f.j.logLength(f.name)) { // NATS skips a message whose checksum is wrong
		f.j.suspectDamage(errUnloaded)
		return ErrIncomplete
	}
	f.j.join(f)
	defer f.j.part(f)
	if err := f.catchUp(ctx); err != nil {
		return err
	}
	for {
		live, err := f.next(ctx)
		if err == nil && len(live) == 0 {
			err = f.glance(ctx)
		}
		for i := 0; err == nil && i < len(live); i++ {
			err = f.take(ctx, live[i])
		}
		if err != nil {
			return err
		}
	}
}

// glance gives what is stored after the last message, if the store answers at once. Else it is looked again soon: whoever waited for
// that would keep what is live waiting.
func (f *follower) glance(ctx context.Context) error {
	page, more, err := f.j.read(ctx, f.name, f.last+1, answerTime/2)
	switch {
	case errors.Is(err, errForeign):
		return err
	case err != nil:
		f.active = time.Now()
		return nil
	}
	if err = f.give(page, more); err == nil && more {
		err = f.catchUp(ctx)
	}
	return err
}

// catchUp gives what is stored after the last message.
func (f *follower) catchUp(ctx context.Context) error {
	for more := true; more; {
		page, rest, err := f.page(ctx)
		if err != nil {
			return err
		}
		more = rest
		if err := f.give(page, more || f.room == nil); err != nil {
			return err
		}
	}
	return nil
}

// page reads what follows the last message, and asks again until the store answers.
func (f *follower) page(ctx context.Context) (page []stored, more bool, err error) {
	began := time.Now()
	for first := firstTimeMin; ; first = min(2*first, answerTime) {
		page, more, err := f.j.read(ctx, f.name, f.last+1, first)
		if err == nil || errors.Is(err, errForeign) {
			return page, more, err
		}
		if first == 2*firstTimeMin && ctx.Err() == nil {
			f.j.Log.Warn("journal: read failed, retrying", slog.String("room", f.name), slog.Any("error", err))
		}
		f.j.readElsewhere(began)
		if err := pause(ctx, 100*time.Millisecond); err != nil {
			return nil, false, err
		}
	}
}

// take gives a live message, after those before it that were lost on the way.
func (f *follower) take(ctx context.Context, m *nats.Msg) error {
	s, err := parse(m)
	if err != nil {
		return err
	}
	for began := time.Now(); s.prev > f.last; {
		before := f.last
		if err := f.catchUp(ctx); err != nil {
			return err
		}
		if f.last == before { // the server that was asked does not have it yet
			f.j.readElsewhere(began)
			if err := pause(ctx, 20*time.Millisecond); err != nil {
				return err
			}
		}
	}
	switch {
	case s.seq <= f.last:
		return nil
	case s.prev < f.last:
		return ErrPurged // and begun again
	}
	return f.give([]stored{s}, false)
}

// give hands messages to the reader, and notes that he has them once he is back.
func (f *follower) give(page []stored, more bool) error {
	b := Batch{More: more}
	for _, s := range page {
		for _, body := range s.entries {
			if f.index++; f.index >= f.from {
				b.Entries = append(b.Entries, Entry{f.index, s.stamp, s.seq, body})
			}
		}
		f.messages++
		f.last, f.active = s.seq, time.Now()
	}
	ends := !more && !f.reached
	if (len(b.Entries) > 0 || ends) && !f.yield(b, nil) {
		return errEnough
	}
	f.reached = f.reached || ends
	f.j.note(f)
	return nil
}

// next waits for live messages. It returns none when it is time to look into the store.
func (f *follower) next(ctx context.Context) ([]*nats.Msg, error) {
	wait := idleLook
	if time.Since(f.active) < activeTime {
		wait = activeLook
	}
	timer := time.NewTimer(wait)
	defer timer.Stop()
	for ctx.Err() == nil {
		if live, look := f.j.news(f); look || len(live) > 0 {
			return live, nil
		}
		select {
		case <-f.wake:
		case <-timer.C:
			return nil, nil
		case <-ctx.Done():
		}
	}
	return nil, context.Cause(ctx)
}
