package classes

import (
	"context"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/json"
	"errors"
	"strings"
	"sync"
	"time"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/rooms/journal"
)

// A Journal is the part of [journal.Bucket] that a Store uses.
type Journal interface {
	assignments.Journal
	Lost(owner, names string) bool
}

// Codes is the part of [journal.Journal] that gives out join codes. Classes and rooms share them, so they can't collide.
type Codes interface {
	NewCode(ctx context.Context, owner string) (string, error)
	DropCode(ctx context.Context, code string) error
}

// A Store reads and writes classes. It caches nothing.
type Store struct {
	Journal     Journal
	Space       assignments.Space
	Codes       Codes
	Rooms       Rooms
	Assignments assignments.Store
	Locks       *Locks
	Retention   time.Duration // from the end of a term to the deletion
	Now         func() time.Time
}

// Locks lets one request of a process at a time check a class's limits and add to it. Requests at different servers can together exceed
// a limit by one each. The zero value is ready to use.
type Locks struct{ stripes [256]sync.Mutex }

func (l *Locks) lock(id string) (unlock func()) {
	stripe := &l.stripes[hash(id)[0]]
	stripe.Lock()
	return stripe.Unlock
}

const ownerPrefix = "class-"

// Owner returns the name under which the journal has a class's documents and code.
func Owner(id string) string { return ownerPrefix + id }

// IDOf is the reverse of Owner.
func IDOf(owner string) (id string, isClass bool) { return strings.CutPrefix(owner, ownerPrefix) }

// A document is a decoded value with its revision. One that is missing has the zero value, and the revision of its marker if it has one.
type document[T any] struct {
	value    T
	revision uint64
	found    bool
}

func read[T any](ctx context.Context, c *class, name string) (d document[T], _ error) {
	text, revision, err := c.store.Journal.Revision(ctx, Owner(c.id), name)
	d.revision = revision
	if err != nil {
		return d, ignore(err, journal.ErrNothing)
	}
	d.found = true
	err = json.Unmarshal(text, &d.value)
	return d, err
}

// readAll returns the documents that match a pattern with one "*", by the word in its place.
func readAll[T any](ctx context.Context, c *class, pattern string) (map[string]T, error) {
	documents, err := c.store.Journal.AllLatest(ctx, Owner(c.id), pattern)
	before, after, _ := strings.Cut(pattern, "*")
	all := make(map[string]T, len(documents))
	for _, d := range documents {
		var value T
		if err := json.Unmarshal(d.Text, &value); err != nil {
			return nil, err
		}
		all[d.Name[len(before):len(d.Name)-len(after)]] = value
	}
	return all, err
}

// errUnchanged is returned by an edit that has nothing to store.
var errUnchanged = errors.New("nothing to change")

// update edits a document and stores it, until no other request gets in between. The edit may be given its own earlier result.
func update[T any](ctx context.Context, c *class, name string, edit func(*document[T]) error) (T, error) {
	for {
		d, err := read[T](ctx, c, name)
		if err == nil {
			err = edit(&d)
		}
		if err == nil {
			err = c.replace(ctx, name, d.value, d.revision)
		}
		if !errors.Is(err, journal.ErrChanged) {
			return d.value, ignore(err, errUnchanged)
		}
	}
}

// put stores a document, whatever was there.
func put[T any](ctx context.Context, c *class, name string, value T) error {
	_, err := update(ctx, c, name, func(d *document[T]) error {
		d.value = value
		return nil
	})
	return err
}

func encode(value any) ([]byte, error) {
	text, err := json.Marshal(value)
	if len(text) > documentMax {
		return nil, ErrTooLarge
	}
	return text, err
}

func (c *class) replace(ctx context.Context, name string, value any, revision uint64) error {
	text, err := encode(value)
	if err != nil {
		return err
	}
	return c.store.Journal.Replace(ctx, Owner(c.id), name, text, revision)
}

// delete leaves a permanent marker in place of a document, and purges its dependents.
func (c *class) delete(ctx context.Context, name, dependents string) error {
	for {
		d, err := read[struct{}](ctx, c, name)
		if err == nil {
			err = c.store.Journal.Delete(ctx, Owner(c.id), name, d.revision, dependents)
		}
		if !errors.Is(err, journal.ErrChanged) {
			return err
		}
	}
}

// forget purges documents that do no harm if a crash brings them back.
func (c *class) forget(ctx context.Context, names string) error {
	return c.store.Journal.Forget(ctx, Owner(c.id), names)
}

func ignore(err error, harmless ...error) error {
	for _, target := range harmless {
		if errors.Is(err, target) {
			return nil
		}
	}
	return err
}

func hash(text string) []byte {
	sum := sha256.Sum256([]byte(text))
	return sum[:]
}

func opens(key string, keyHash []byte) bool {
	return subtle.ConstantTimeCompare(hash(key), keyHash) == 1
}
