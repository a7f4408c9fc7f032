package journal

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"
)

// EntryMax is the largest entry that can be appended, in bytes.
const EntryMax = 72 << 10

// Limits of what is appended.
const (
	messageEntries = 64
	messageBytes   = 96 << 10
	waitingMax     = 4096 // entries a room
)

// saveMargin is how long before its deadline a write should be saved: timers are late, and followers still have to get it.
const saveMargin = 2 * time.Millisecond

var (
	// ErrUnknown is returned when nobody waited for the answer: the entries may be in the log, or get there yet.
	ErrUnknown = errors.New("journal: write outcome unknown")
	// ErrBusy is returned when entries come faster than they can be saved.
	ErrBusy = fmt.Errorf("journal: this room has %d pending writes; try again shortly", waitingMax)
)

// A write is what one author has to say, and who is told what became of it.
type write struct {
	text    []byte // the entries, with commas between them
	entries int
	by      time.Time // when it should be saved; zero for at once
	then    func(seq uint64, err error)
}

// Append saves entries at the end of a room's log, together and in their order: at most 64, of at most 72 KiB each and
// 96 KiB together. When it returns without an error they are synced to disk, and their Entry.Seq is seq. It returns
// ErrFull or ErrStoreFull when there is no room for them, and ErrBusy. When ctx ends first it returns ErrUnknown with
// the cause.
func (j *Journal) Append(ctx context.Context, name string, entries ...json.RawMessage) (seq uint64, err error) {
	type answer struct {
		seq uint64
		err error
	}
	answers := make(chan answer, 1)
	if err := j.Send(name, func(seq uint64, err error) { answers <- answer{seq, err} }, entries...); err != nil {
		return 0, err
	}
	select {
	case a := <-answers:
		return a.seq, a.err
	case <-ctx.Done():
		return 0, fmt.Errorf("%w: %w", ErrUnknown, context.Cause(ctx))
	}
}

// Send is Append for an author who does not wait, and whose entries keep the order in which he sends them. What Append
// would return is given to then, which must not wait for anything, unless Send returns an error: then nothing was sent.
func (j *Journal) Send(name string, then func(seq uint64, err error), entries ...json.RawMessage) error {
	return j.SendBy(name, time.Time{}, then, entries...)
}

// SendBy is Send for entries that nobody needs before a deadline. They wait for later entries of the room, to share one sync with
// them, for as long as recent syncs suggest that they will still be saved in time. A later entry with an earlier deadline, or with
// none, takes them along: the order is always that of the calls.
func (j *Journal) SendBy(name string, by time.Time, then func(seq uint64, err error), entries ...json.RawMessage) error {
	if err := checkRoom(name); err != nil {
		return err
	}
	w, err := newWrite(entries)
	if err != nil {
		return err
	}
	w.by, w.then = by, then
	return j.enqueue(name, w)
}

func newWrite(entries []json.RawMessage) (*write, error) {
	if len(entries) == 0 || len(entries) > messageEntries {
		return nil, fmt.Errorf("journal: batch has %d entries: expected 1 to %d", len(entries), messageEntries)
	}
	w := &write{entries: len(entries)}
	for i, e := range entries {
		if len(e) > EntryMax {
			return nil, fmt.Errorf("journal: entry is %d bytes: expected at most %d", len(e), EntryMax)
		}
		if len(e) == 0 || e[0] != '{' || !json.Valid(e) {
			return nil, fmt.Errorf("journal: entry %.40q: expected a JSON object", e)
		}
		if i > 0 {
			w.text = append(w.text, ',')
		}
		w.text = append(w.text, e...)
	}
	if len(w.text) > messageBytes {
		return nil, fmt.Errorf("journal: batch is %d bytes: expected at most %d", len(w.text), messageBytes)
	}
	return w, nil
}

func (j *Journal) enqueue(name string, w *write) error {
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.ctx.Err() != nil {
		return ErrClosed
	}
	r := j.use(name)
	if r.waiting+w.entries > waitingMax {
		return ErrBusy
	}
	r.queue = append(r.queue, w)
	r.waiting += w.entries
	if !r.saving {
		r.saving = true
		j.working.Go(func() { j.save(r) })
	} else if r.gathering != nil && (w.by.Before(r.queue[0].by) || r.waiting >= messageEntries) {
		close(r.gathering)
		r.gathering = nil
	}
	return nil
}

// save publishes a room's queue, a message at a time, until it is empty. Syncing is what takes time, so all that
// arrives while a message is in flight shares the next.
func (j *Journal) save(r *room) {
	for {
		j.gather(r)
		m := j.next(r)
		if m == nil {
			return
		}
		began := time.Now()
		seq, err := j.publish(m)
		j.saved(r, m, seq, time.Since(began), err)
	}
}

// gather waits for more writes until the queued ones have to leave.
func (j *Journal) gather(r *room) {
	j.mu.Lock()
	wait := r.slack()
	if wait <= 0 {
		j.mu.Unlock()
		return
	}
	urgent := make(chan struct{})
	r.gathering = urgent
	j.mu.Unlock()
	timer := time.NewTimer(wait)
	defer timer.Stop()
	select {
	case <-timer.C:
	case <-urgent:
	case <-j.ctx.Done():
	}
}

// slack is how much longer the queue may wait. The caller holds mu.
func (r *room) slack() time.Duration {
	if len(r.queue) == 0 || r.waiting >= messageEntries {
		return 0
	}
	first := slices.MinFunc(r.queue, func(a, b *write) int { return a.by.Compare(b.by) })
	return max(0, time.Until(first.by)) - r.took - saveMargin
}

// next takes as much of the queue as one message holds. It returns nil, and the room is no longer saving, when there is
// nothing.
func (j *Journal) next(r *room) *message {
	j.mu.Lock()
	defer j.mu.Unlock()
	r.gathering = nil
	if len(r.queue) == 0 {
		r.saving = false
		j.leave(r)
		return nil
	}
	m := &message{room: r.name, sent: time.Now().UnixMicro()}
	entries := 0
	for _, w := range r.queue {
		if entries+w.entries > messageEntries || len(m.body)+len(w.text) > messageBytes {
			break
		}
		m.body = append(append(m.body, ','), w.text...)
		m.writes = append(m.writes, w)
		entries += w.entries
	}
	m.body[0] = '['
	m.body = append(m.body, ']')
	r.queue = r.queue[len(m.writes):]
	r.waiting -= entries
	r.sent = append(r.sent, m)
	return m
}

// saved tells the authors of a message what became of it.
func (j *Journal) saved(r *room, m *message, seq uint64, took time.Duration, err error) {
	j.mu.Lock()
	r.took = max(took, r.took*3/4)
	if err == nil {
		m.seq = seq
	} else {
		r.sent = r.sent[:len(r.sent)-1] // nobody is to wait for it
	}
	r.settle()
	j.mu.Unlock()
	for _, w := range m.writes {
		w.then(seq, err)
	}
}
