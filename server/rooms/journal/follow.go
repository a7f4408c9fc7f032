package journal

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"time"
)

var (
	// ErrSlow ends a follower that takes entries more slowly than they come. It may begin again after its last entry.
	ErrSlow = errors.New("journal: the follower fell too far behind")
	// ErrPurged ends the followers of a room whose log was removed.
	ErrPurged = errors.New("journal: this room's log was removed")
	// ErrIncomplete ends a follower that has reached a lost message, and refuses additions to such a log. What came before is intact.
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

	last    uint64 // sequence of the last message given
	index   int    // of its last entry
	stamp   int64  // of the last message given
	reached bool   // history is through
	active  time.Time

	// What others tell it, guarded by Journal.mu.
	room    *room // nil until it joins
	got     uint64
	backlog []stored
	waiting int // bytes in backlog
	look    bool
	wake    chan struct{} // holds one when there is something new above
}

func (f *follower) run(ctx context.Context) error {
	if err := f.catchUp(ctx); err != nil { // most of it, while nothing live piles up
		return err
	}
	f.j.join(f)
	defer f.j.part(f)
	if err := f.catchUp(ctx); err != nil {
		return err
	}
	for {
		live, err := f.next(ctx)
		if err == nil && len(live) == 0 {
			err = f.catchUp(ctx)
		}
		for i := 0; err == nil && i < len(live); i++ {
			err = f.take(ctx, live[i])
		}
		if err != nil {
			return err
		}
	}
}

// catchUp gives what is stored after the last message.
func (f *follower) catchUp(ctx context.Context) error {
	for {
		page, more, err := f.j.page(ctx, f.name, f.last, f.stamp)
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		if err != nil && len(page) == 0 {
			return err
		}
		if err := cmp.Or(f.give(page, more || f.room == nil), err); err != nil || !more {
			return err
		}
	}
}

// take gives a live message if it is known to continue the log. Otherwise the store decides.
func (f *follower) take(ctx context.Context, s stored) error {
	switch {
	case s.seq == f.last+1 && s.previous == f.stamp:
		return f.give([]stored{s}, false)
	case s.seq <= f.last && s.stamp <= f.stamp:
		return nil
	}
	return f.catchUp(ctx)
}

// give hands messages to the reader, and notes that he has them once he is back.
func (f *follower) give(page []stored, more bool) error {
	b := Batch{More: more}
	for _, s := range page {
		var entries []json.RawMessage
		if err := json.Unmarshal(s.body, &entries); err != nil {
			return fmt.Errorf("journal: message %d of room %s: %w", s.seq, f.name, err)
		}
		for _, body := range entries {
			if f.index++; f.index >= f.from {
				b.Entries = append(b.Entries, Entry{f.index, s.stamp, s.seq, body})
			}
		}
		f.last, f.stamp, f.active = s.seq, s.stamp, time.Now()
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
func (f *follower) next(ctx context.Context) ([]stored, error) {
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
