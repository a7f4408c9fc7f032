package journal

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/nats-io/nats.go"
)

// Reads from JetStream are not linearizable, even at the leader: one that is cut off answers from its old state for some seconds after
// the others have elected a successor. So a read first writes a barrier, which a majority must acknowledge, and then accepts an
// answer only from a server that has applied the barrier, and with it every earlier write.

const (
	barrierKey   = "barrier"
	retryTimeMax = 50 * time.Millisecond // between two attempts to read
)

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
func (b *Bucket) barrier(ctx context.Context) (uint64, error) {
	j := b.journal
	if j.server != nil || j.Replicas <= 1 || j.full.Load() {
		return 0, nil
	}
	shared := &b.barriers
	tooEarly := shared.started.Load()
	select {
	case shared.turn <- struct{}{}:
		defer func() { <-shared.turn }()
	case <-ctx.Done():
		return 0, fmt.Errorf("%w: %w", ErrAway, context.Cause(ctx))
	}
	if shared.written > tooEarly {
		return shared.revision, nil
	}
	n := shared.started.Add(1)
	revision, err := b.put(ctx, barrierKey, nil)
	if errors.Is(err, ErrStoreFull) {
		return 0, nil
	}
	if err == nil {
		shared.written, shared.revision = n, revision
	}
	return revision, err
}

// current returns the last value of each key that matches, including deletion markers. The read is linearizable.
func (b *Bucket) current(ctx context.Context, keys string) (map[string]value, error) {
	j := b.journal
	barrier, err := b.barrier(ctx)
	if err != nil {
		return nil, err
	}
	began := time.Now()
	for wait := time.Millisecond; ; wait = min(2*wait, retryTimeMax) { // a follower applies a write just after the leader
		values, err := b.snapshot(ctx, keys)
		if err == nil && values[barrierKey].revision < barrier {
			err = fmt.Errorf("this NATS server does not have revision %d yet", barrier)
		}
		if err == nil && len(values) == 0 && b.hides(ctx, keys) {
			err = errUnloaded
		}
		if err == nil {
			delete(values, barrierKey)
			return values, nil
		}
		if errors.Is(err, nats.ErrConnectionClosed) {
			return nil, err
		}
		if wait == retryTimeMax { // not just a race with a write
			j.suspectDamage(err)
		}
		j.readElsewhere(began)
		if pause(ctx, wait) != nil {
			return nil, fmt.Errorf("%w: %w", ErrAway, err)
		}
	}
}

// snapshot reads the keys that match, and the barrier, from any one server at one moment.
func (b *Bucket) snapshot(ctx context.Context, keys string) (map[string]value, error) {
	request := fmt.Appendf(nil, `{"multi_last":[%q,%q]}`, b.subject(barrierKey), b.subject(keys))
	found, err := b.journal.values(ctx, b.stream(), request)
	values := map[string]value{}
	for _, v := range found {
		values[b.key(v.header.Get("Nats-Subject"))] = v
	}
	return values, err
}

// values returns the messages with which a server answers a request.
func (j *Journal) values(ctx context.Context, stream string, request []byte) (values []value, _ error) {
	for m, err := range j.ask(ctx, stream, request, j.readTime()) {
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
		values = append(values, value{m.Data, revision, at, m.Header})
	}
	return values, nil
}
