package journal

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"regexp"
	"strings"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

// Beside its log a room has documents: what only the last state of matters, each under a name of its own. They mean
// nothing here either.

// ErrNothing is returned for a document that is not kept.
var ErrNothing = errors.New("journal: document not found")

var documentName = regexp.MustCompile(`^[A-Za-z0-9_-]{1,64}(\.[A-Za-z0-9_-]{1,64}){0,3}$`)

func documentKey(room, name string) (string, error) {
	if err := checkRoom(room); err != nil {
		return "", err
	}
	if !documentName.MatchString(name) {
		return "", fmt.Errorf("journal: invalid document name %q: expected dot-separated words of letters, digits, - and _", name)
	}
	return "room." + room + "." + name, nil
}

// Keep saves a document of a room, in place of what was there.
func (j *Journal) Keep(ctx context.Context, room, name string, text []byte) error {
	return j.beside.Keep(ctx, room, name, text)
}

// Keep is [Journal.Keep] for this bucket.
func (b *Bucket) Keep(ctx context.Context, room, name string, text []byte) error {
	key, err := documentKey(room, name)
	if err != nil {
		return err
	}
	if _, err := b.put(ctx, key, text); err != nil {
		return fmt.Errorf("journal: storing %s of room %s: %w", name, room, err)
	}
	return nil
}

func (b *Bucket) put(ctx context.Context, key string, text []byte) (revision uint64, err error) {
	return b.write(ctx, b.message(key, text))
}

// A value is what is kept under a key.
type value struct {
	text     []byte
	revision uint64
	at       time.Time
	header   nats.Header
}

// deleted reports whether the value is the marker that a deletion leaves.
func (v value) deleted() bool { return v.header.Get(operationHeader) != "" }

// get returns what the nearest server has under a key. That may be behind the others, so a miss is confirmed with latest.
func (j *Journal) get(ctx context.Context, key string) (value, error) {
	v, err := insist(ctx, j, j.readTime(), func(ctx context.Context) (value, error) {
		found, err := j.beside.kv.Get(ctx, key)
		if err != nil {
			return value{}, err
		}
		return value{text: found.Value(), revision: found.Revision(), at: found.Created()}, nil
	})
	if errors.Is(err, jetstream.ErrKeyNotFound) {
		return j.beside.latest(ctx, key)
	}
	return v, err
}

// latest returns a key's value with a linearizable read. For a deleted key, it returns the marker with the error.
func (b *Bucket) latest(ctx context.Context, key string) (value, error) {
	values, err := b.current(ctx, key)
	if err != nil {
		return value{}, err
	}
	if v, ok := values[key]; ok && !v.deleted() {
		return v, nil
	}
	return values[key], jetstream.ErrKeyNotFound
}

// Kept returns a document of a room, or ErrNothing. It may be one that another server has just replaced.
func (j *Journal) Kept(ctx context.Context, room, name string) ([]byte, error) {
	return find(ctx, room, name, j.get)
}

// Latest is like [Journal.Kept], but reflects every write that was acknowledged before the call. In a cluster it needs a majority.
func (j *Journal) Latest(ctx context.Context, room, name string) ([]byte, error) {
	return find(ctx, room, name, j.beside.latest)
}

func find(ctx context.Context, room, name string, get func(context.Context, string) (value, error)) ([]byte, error) {
	key, err := documentKey(room, name)
	if err != nil {
		return nil, err
	}
	found, err := get(ctx, key)
	if errors.Is(err, jetstream.ErrKeyNotFound) {
		return nil, ErrNothing
	}
	if err != nil {
		return nil, fmt.Errorf("journal: reading %s of room %s: %w", name, room, err)
	}
	return found.text, nil
}

// A Document is one that is kept.
type Document struct {
	Room, Name string
	Text       []byte
}

// AllKept gives the documents that there are now. "*" stands for any room, and in names for any word: "try.*.3".
func (j *Journal) AllKept(ctx context.Context, room, names string) iter.Seq2[Document, error] {
	return func(yield func(Document, error) bool) {
		watch := func() (jetstream.KeyWatcher, error) {
			return j.beside.kv.Watch(ctx, "room."+room+"."+names, jetstream.IgnoreDeletes())
		}
		w, err := watch()
		for unanswered(err) && pause(ctx, 50*time.Millisecond) == nil { // not insist: ctx is that of all that comes
			w, err = watch()
		}
		if err != nil {
			yield(Document{}, fmt.Errorf("journal: listing %s of room %s: %w", names, room, err))
			return
		}
		defer w.Stop()
		for {
			select {
			case found := <-w.Updates():
				if found == nil { // that was all
					return
				}
				room, name, _ := strings.Cut(strings.TrimPrefix(found.Key(), "room."), ".")
				if !yield(Document{room, name, found.Value()}, nil) {
					return
				}
			case <-ctx.Done():
				yield(Document{}, context.Cause(ctx))
				return
			}
		}
	}
}
