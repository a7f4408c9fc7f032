package journal

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"github.com/nats-io/nats.go"
)

// Reads from JetStream are not linearizable, even at the leader: one that is cut off answers from its old state for some seconds after
// the others have elected a successor. So a read first writes a barrier, which a majority must acknowledge, and then accepts an
// answer only from a server that has applied the barrier, and with it every earlier write.

const barrierKey = "barrier"

// barriers lets concurrent reads share one write.
type barriers struct {
	turn     chan struct{} // a lock for the fields below, which a caller can stop waiting for
	started  atomic.Uint64 // the number of writes that have started
	written  uint64        // the number of the last one that succeeded
	revision uint64        // and its revision
}

// barrier returns a revision that is later than every write acknowledged before the call. It returns 0, which any server has reached,
// if there is only one replica. It also returns 0 if the store is full, so that reads don't depend on a write. At max_file_store, a
// barrier would also make the leader step down.
func (j *Journal) barrier(ctx context.Context) (uint64, error) {
	if j.server != nil || j.Replicas <= 1 || j.full.Load() {
		return 0, nil
	}
	b := &j.barriers
	tooEarly := b.started.Load()
	select {
	case b.turn <- struct{}{}:
		defer func() { <-b.turn }()
	case <-ctx.Done():
		return 0, fmt.Errorf("%w: %w", ErrAway, context.Cause(ctx))
	}
	if b.written > tooEarly {
		return b.revision, nil
	}
	n := b.started.Add(1)
	revision, err := j.put(ctx, barrierKey, nil)
	if errors.Is(err, ErrStoreFull) {
		return 0, nil
	}
	if err == nil {
		b.written, b.revision = n, revision
	}
	return revision, err
}

// current returns the last value of each key that matches, including deletion markers. The read is linearizable.
func (j *Journal) current(ctx context.Context, keys string) (map[string]value, error) {
	barrier, err := j.barrier(ctx)
	if err != nil {
		return nil, err
	}
	began := time.Now()
	for wait := time.Millisecond; ; wait = min(2*wait, 50*time.Millisecond) { // a follower applies a write just after the leader
		values, err := j.snapshot(ctx, keys)
		if err == nil && values[barrierKey].revision < barrier {
			err = fmt.Errorf("this NATS server does not have revision %d yet", barrier)
		}
		if err == nil {
			delete(values, barrierKey)
			return values, nil
		}
		if errors.Is(err, nats.ErrConnectionClosed) {
			return nil, err
		}
		j.readElsewhere(began)
		if pause(ctx, wait) != nil {
			return nil, fmt.Errorf("%w: %w", ErrAway, err)
		}
	}
}

// snapshot reads the keys that match, and the barrier, from any one server at one moment.
func (j *Journal) snapshot(ctx context.Context, keys string) (map[string]value, error) {
	request := fmt.Appendf(nil, `{"multi_last":[%q,%q]}`, besideSubject(barrierKey), besideSubject(keys))
	values := map[string]value{}
	for m, err := range j.ask(ctx, bucketStream, request, answerTime) {
		if err != nil {
			return nil, err
		}
		if ends(m) {
			break
		}
		revision, errRevision := strconv.ParseUint(m.Header.Get("Nats-Sequence"), 10, 64)
		at, errAt := time.Parse(time.RFC3339Nano, m.Header.Get("Nats-Time-Stamp"))
		if err := errors.Join(errRevision, errAt); err != nil {
			return nil, fmt.Errorf("%w: %w", errForeign, err)
		}
		values[strings.TrimPrefix(m.Header.Get("Nats-Subject"), besideSubject(""))] = value{m.Data, revision, at, m.Header}
	}
	return values, nil
}
