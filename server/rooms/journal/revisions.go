package journal

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/nats-io/nats.go/jetstream"
)

// ErrChanged is returned by [Journal.Replace] if the document doesn't have the expected revision.
var ErrChanged = errors.New("journal: the document has changed")

// Revision is like [Journal.Latest], and also returns the revision to pass to [Journal.Replace].
func (j *Journal) Revision(ctx context.Context, room, name string) (text []byte, revision uint64, err error) {
	return j.beside.Revision(ctx, room, name)
}

// Revision is [Journal.Revision] for this bucket. For a deleted document, it returns the marker's revision with ErrNothing.
func (b *Bucket) Revision(ctx context.Context, room, name string) (text []byte, revision uint64, err error) {
	text, err = find(ctx, room, name, func(ctx context.Context, key string) (value, error) {
		v, err := b.latest(ctx, key)
		revision = v.revision
		return v, err
	})
	return text, revision, err
}

// Replace stores a document if it still has that revision, where 0 means that it doesn't exist. It returns once the document is on disk.
// A write whose acknowledgement is lost is repeated, so ErrChanged can be the result of the caller's own write: read the document again.
func (j *Journal) Replace(ctx context.Context, room, name string, text []byte, revision uint64) error {
	return j.beside.Replace(ctx, room, name, text, revision)
}

// Replace is [Journal.Replace] for this bucket.
func (b *Bucket) Replace(ctx context.Context, room, name string, text []byte, revision uint64) error {
	key, err := documentKey(room, name)
	if err != nil {
		return err
	}
	_, err = b.write(ctx, b.message(key, text), jetstream.WithExpectLastSequencePerSubject(revision))
	if wrongRevision(err) {
		return ErrChanged
	}
	if err != nil {
		return fmt.Errorf("journal: storing %s of room %s: %w", name, room, err)
	}
	return nil
}

func wrongRevision(err error) bool {
	answer, ok := errors.AsType[*jetstream.APIError](err)
	return ok && (answer.ErrorCode == jetstream.JSErrCodeStreamWrongLastSequence || answer.ErrorCode == jetstream.JSErrCodeStreamWrongLastSequenceConstant)
}

// Forget deletes a room's documents in one step, even if the store is full. In names, "*" stands for any word, and a final ">" for any
// words: "try.*.3", "student.7.>".
func (j *Journal) Forget(ctx context.Context, room, names string) error {
	return j.beside.Forget(ctx, room, names)
}

// Forget is [Journal.Forget] for this bucket. A crash can undo it for a document that was overwritten: see [Bucket.Delete].
func (b *Bucket) Forget(ctx context.Context, room, names string) error {
	keys, err := documentKeys(room, names)
	if err == nil {
		err = b.purge(ctx, keys, everything)
	}
	if err != nil {
		return fmt.Errorf("journal: deleting %s of room %s: %w", names, room, err)
	}
	return nil
}

// AllLatest is like [Journal.Latest] for all of a room's documents that match names, as for [Journal.Forget]. It reads them at one moment,
// and sorts them by name. NATS allows at most 1,023 to match.
func (j *Journal) AllLatest(ctx context.Context, room, names string) (all []Document, err error) {
	return j.beside.AllLatest(ctx, room, names)
}

// AllLatest is [Journal.AllLatest] for this bucket. Deletion markers count toward the limit, but are not returned.
func (b *Bucket) AllLatest(ctx context.Context, room, names string) (all []Document, err error) {
	keys, err := documentKeys(room, names)
	if err != nil {
		return nil, err
	}
	values, err := b.current(ctx, keys)
	if err != nil {
		return nil, fmt.Errorf("journal: reading %s of room %s: %w", names, room, err)
	}
	maps.DeleteFunc(values, func(_ string, v value) bool { return v.deleted() })
	for _, key := range slices.Sorted(maps.Keys(values)) {
		all = append(all, Document{room, strings.TrimPrefix(key, "room."+room+"."), values[key].text})
	}
	return all, nil
}

func documentKeys(room, names string) (string, error) {
	if _, err := documentKey(room, strings.NewReplacer("*", "_", ">", "_").Replace(names)); err != nil {
		return "", err
	}
	return "room." + room + "." + names, nil
}
