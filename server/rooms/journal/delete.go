package journal

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"quorumlab/server/internal/storage/filestore"
)

// A purge alone is not durable. NATS writes no tombstone for a revision that a later one has replaced, so it revives that revision when it
// recovers from a crash after the later one was purged. A lasting deletion therefore overwrites the document through which the others are
// reached, and keeps the new value.

// freeingTime is how long the servers of a full cluster may take to notice that a purge has freed space.
const freeingTime = 3 * time.Second

// Delete replaces a document with a permanent deletion marker, and then purges the older documents that match dependents, a pattern as for
// [Journal.Forget]. Like [Bucket.Replace], it returns ErrChanged unless the document has that revision.
//
// A crash can leave dependents behind. Reach them only through the deleted document, and call Delete again on finding some.
func (b *Bucket) Delete(ctx context.Context, owner, name string, revision uint64, dependents string) error {
	key, errKey := documentKey(owner, name)
	keys, errKeys := documentKeys(owner, dependents)
	if err := errors.Join(errKey, errKeys); err != nil {
		return err
	}
	marker := b.message(key, nil)
	marker.Header.Set(operationHeader, "DEL")
	return b.supersede(ctx, marker, revision, func(upTo uint64) error { return b.purge(ctx, keys, upTo) })
}

// Retire is a [Journal.Purge] that survives a crash. It leaves one document, whose text should say that the room is gone. Like
// [Journal.Replace], it returns ErrChanged unless that document has the given revision.
func (j *Journal) Retire(ctx context.Context, room, name string, text []byte, revision uint64) error {
	key, err := documentKey(room, name)
	if err != nil {
		return err
	}
	return j.beside.supersede(ctx, j.beside.message(key, text), revision, func(upTo uint64) error { return j.purgeRoom(ctx, room, upTo) })
}

// supersede stores a message, and then purges what came before it. Full external servers need the opposite order.
func (b *Bucket) supersede(ctx context.Context, m *nats.Msg, revision uint64, purge func(upTo uint64) error) error {
	written, err := b.write(ctx, m, jetstream.WithExpectLastSequencePerSubject(revision))
	switch {
	case wrongRevision(err):
		return ErrChanged
	case err == nil:
		return purge(written - 1)
	case !errors.Is(err, ErrStoreFull), b.journal.server != nil: // a full disk has no space for a purge either
		return err
	}
	if err := purge(everything); err != nil {
		return err
	}
	for began := time.Now(); time.Since(began) < freeingTime && pause(ctx, 100*time.Millisecond) == nil; {
		_, err = b.write(ctx, m, jetstream.WithExpectLastSequencePerSubject(0))
		if err == nil || wrongRevision(err) {
			return nil
		}
	}
	b.journal.Log.Warn("journal: the store is too full to record a deletion, so a crash of NATS could undo it", slog.Any("error", err))
	return nil
}

// everything is the limit of a purge that has none.
const everything = ^uint64(0)

func (b *Bucket) purge(ctx context.Context, keys string, upTo uint64) error {
	return b.inTurn(ctx, func() error { return b.journal.purge(ctx, b.stream(), b.subject(keys), upTo) })
}

// purge removes the messages that match a subject, up to and including a sequence. It works on a full store.
func (j *Journal) purge(ctx context.Context, stream, subject string, upTo uint64) error {
	once := func(ctx context.Context, inventory *filestore.Inventory) error {
		s, err := j.stream.Stream(ctx, stream)
		if err != nil {
			return err
		}
		if inventory != nil {
			upTo = min(upTo, s.CachedInfo().State.LastSeq)
			j.server.noteInventory(inventory.Purging(stream, subject, upTo))
		}
		if upTo == everything {
			return s.Purge(ctx, jetstream.WithPurgeSubject(subject))
		}
		return s.Purge(ctx, jetstream.WithPurgeSubject(subject), jetstream.WithPurgeSequence(upTo+1))
	}
	_, err := insist(ctx, j, purgeTime, func(ctx context.Context) (any, error) { return nil, j.change(ctx, once) })
	return err
}

// DropOnceCodes deletes the codes of [Journal.OnceCode] that were made or redeemed longer ago than age.
func (j *Journal) DropOnceCodes(ctx context.Context, age time.Duration) error {
	var upTo uint64
	for m, err := range j.messages(ctx, bucketStream, j.beside.subject(onceKey("*"))) {
		if err != nil {
			return fmt.Errorf("journal: listing one-time codes: %w", err)
		}
		if time.Since(m.at).Abs() <= age { // a code from the future was made under a wrong clock
			break
		}
		upTo = m.revision
	}
	if upTo == 0 {
		return nil
	}
	return j.beside.purge(ctx, onceKey("*"), upTo)
}
