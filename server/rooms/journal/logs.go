package journal

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"time"
)

// MessagesMax is how many messages a room's log takes; each holds what was appended while the one before it was saved.
const MessagesMax = 20_000

const (
	pageMessages = 100
	tryTime      = 2 * time.Minute // to save a message
)

// ErrFull is returned when a room's log takes no more entries.
var ErrFull = errors.New("journal: this room's log is full; create a new room")

// MessageName returns the name of a log's message, counting from 1. Names sort as their numbers do.
func MessageName(seq uint64) string { return fmt.Sprintf("%06d", seq) }

// A message is what is saved at once: a JSON array of the entries of some writes.
type message struct {
	room   string
	body   []byte
	writes []*write
	sent   int64  // µs since 1970, at the first try
	seq    uint64 // in its room; 0 until it is known to be stored
}

// A stored is a message as its readers get it. A live one without a body says that the log was purged.
type stored struct {
	seq             uint64
	stamp, previous int64 // previous is the stamp of the message before a live one
	body            []byte
}

// publish saves a message once.
func (j *Journal) publish(m *message) (seq uint64, err error) {
	ctx, cancel := context.WithTimeout(j.ctx, tryTime)
	defer cancel()
	attempt, isRetry := randomNumber(), false
	err = j.transact(ctx, writing, func(t *transaction) error {
		end, err := t.lockLog(m.room)
		if err != nil {
			return err
		}
		if isRetry { // with the lock, an earlier try has either committed or failed
			earlier, err := t.names(matching(LogBucket, m.room, ">").and(`attempt =`, attempt))
			if err != nil {
				return err
			}
			if len(earlier) > 0 {
				t.committed = append(t.committed, j.lookAll)
				seq, err = strconv.ParseUint(earlier[0], 10, 64)
				return err
			}
		}
		isRetry = true
		if seq = end.seq + 1; seq > MessagesMax {
			return ErrFull
		}
		s := stored{seq: seq, stamp: end.now, previous: end.stamp, body: m.body}
		err = t.put(Record{Bucket: LogBucket, Owner: m.room, Name: MessageName(seq), Stamp: s.stamp, Body: s.body, attempt: attempt})
		if err != nil {
			return err
		}
		return j.spread(t, m.room, s)
	})
	if err != nil {
		return 0, outcome(err)
	}
	return seq, nil
}

// outcome adds ErrUnknown to an error after which a write may have taken effect.
func outcome(err error) error {
	if errors.Is(err, ErrAway) || errors.Is(err, ErrClosed) {
		return fmt.Errorf("%w: %w", ErrUnknown, err)
	}
	return err
}

// spread passes a message to the followers at every server, once the transaction has committed.
func (j *Journal) spread(t *transaction, room string, s stored) error {
	t.committed = append(t.committed, func() { j.live(room, s) })
	return t.announce(room, s)
}

// A logEnd is the last message of a log, which is zero for an empty one, and the time at which the log was locked.
type logEnd struct {
	seq        uint64
	stamp, now int64
}

// lockLog keeps others from adding to a room's log until the transaction ends. Nothing can be added after a lost message, because no
// reader would get that far.
func (t *transaction) lockLog(room string) (end logEnd, _ error) {
	owner, err := t.own(LogBucket, room)
	if err != nil {
		return end, err
	}
	if gaps, _ := t.names(lost(LogBucket, room, ">")); len(gaps) > 0 {
		return end, ErrIncomplete
	}
	end.now = owner.now
	err = t.each(matching(LogBucket, room, ">").then(`ORDER BY w1 DESC LIMIT 1`), func(r Record) (err error) {
		end.stamp = r.Stamp
		end.seq, err = strconv.ParseUint(r.Name, 10, 64)
		return err
	})
	return end, err
}

// page returns the first messages after last. It returns ErrIncomplete with those before a lost one. It returns ErrPurged unless last is
// still there with its stamp: a restored backup or a promoted standby can have fewer messages, or others.
func (j *Journal) page(ctx context.Context, room string, last uint64, stamp int64) (page []stored, more bool, _ error) {
	first := max(last, 1)
	rest := matching(LogBucket, room, ">").and(`w1 >=`, MessageName(first)).then(`ORDER BY w1 LIMIT ` + strconv.Itoa(pageMessages))
	found, err := read(ctx, j, func(t *transaction) ([]Record, error) { return t.records(rest) })
	if err != nil {
		return nil, false, err
	}
	if last > 0 && (len(found) == 0 || found[0].State == Live && found[0].Stamp != stamp) {
		return nil, false, ErrPurged
	}
	for i, r := range found {
		seq := first + uint64(i)
		if r.State != Live || r.Name != MessageName(seq) {
			return page, true, ErrIncomplete
		}
		if seq > last {
			page = append(page, stored{seq: seq, stamp: r.Stamp, body: r.Body})
		}
	}
	return page, len(found) == pageMessages, nil
}

// RoomIDs returns the sorted rooms that have a log, votes or documents.
func (j *Journal) RoomIDs(ctx context.Context) (ids []string, _ error) {
	all, err := j.summaries(ctx, `bucket IN ($1, $2, $3)`, RoomsBucket, LogBucket, VotesBucket)
	for _, s := range all {
		ids = append(ids, s.owner)
	}
	slices.Sort(ids)
	return slices.Compact(ids), err
}

// HasMoreThan reports whether a room has a log, votes, or any document but one.
func (j *Journal) HasMoreThan(ctx context.Context, room, name string) (bool, error) {
	return read(ctx, j, func(t *transaction) (bool, error) {
		all := selection{`bucket IN ($1, $2, $3) AND owner = $4 LIMIT 2`, []any{RoomsBucket, LogBucket, VotesBucket, room}}
		names, err := t.names(all)
		return slices.ContainsFunc(names, func(other string) bool { return other != name }), err
	})
}

// Lost reports whether damage has cost a room part of its log, and whether it has cost it votes or documents.
func (j *Journal) Lost(ctx context.Context, room string) (log, other bool, _ error) {
	err := j.transact(ctx, reading, func(t *transaction) error {
		has := func(bucket string) bool {
			names, _ := t.names(lost(bucket, room, ">"))
			return len(names) > 0
		}
		log, other = has(LogBucket), has(VotesBucket) || has(RoomsBucket)
		return t.failed
	})
	return log, other, err
}

// Purge removes a room's log, votes and documents. Its followers end with ErrPurged.
func (j *Journal) Purge(ctx context.Context, room string) error {
	return j.transact(ctx, writing, func(t *transaction) error {
		for _, bucket := range []string{RoomsBucket, LogBucket, VotesBucket} {
			if err := t.forget(bucket, room, ">"); err != nil {
				return err
			}
		}
		return j.spread(t, room, stored{})
	})
}
