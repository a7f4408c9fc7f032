package classes

import (
	"context"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/json"
	"errors"
	"strings"
	"time"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/rooms/journal"
)

// Codes is the part of [journal.Journal] that gives out join codes. Classes and rooms share them, so they can't collide.
type Codes interface {
	NewCode(ctx context.Context, owner string) (string, error)
	DropCode(ctx context.Context, code string) error
}

// A Store reads and writes classes.
type Store struct {
	Journal     *journal.Bucket
	Space       assignments.Space
	Codes       Codes
	Rooms       Rooms
	Assignments assignments.Store
	Summaries   *Summaries
	Retention   time.Duration // from the end of a term to the deletion
	// Skeleton returns the form of a name that names which look alike share.
	Skeleton func(name string) string
	Now      func() time.Time

	MayUseReserve bool // the request comes from an address that has seldom joined this class; see [ReservedMax]
}

// Owner returns the name under which the journal has a class's documents and code.
func Owner(id string) string { return assignments.ClassPrefix + id }

// IDOf is the reverse of Owner.
func IDOf(owner string) (id string, isClass bool) {
	return strings.CutPrefix(owner, assignments.ClassPrefix)
}

// A loader reads a class, and may refuse it.
type loader func(context.Context) (*class, error)

// update runs change in one transaction that holds a class's lock, on the class as load reads it there. It then tells the class's rooms
// what they need to know, because no call to a room belongs in a transaction.
func (s Store) update(ctx context.Context, id string, load loader, change func(context.Context, *class) error) error {
	if !assignments.IsID(id) {
		return ErrGone
	}
	var c *class
	err := s.Journal.Update(ctx, Owner(id), func(ctx context.Context) (err error) {
		c, err = load(ctx)
		if err != nil {
			return err
		}
		return change(ctx, c)
	})
	if err != nil {
		return err
	}
	for _, tell := range c.afterCommit {
		err = errors.Join(err, tell(ctx))
	}
	return err
}

func (c *class) onCommit(do func(context.Context) error) { c.afterCommit = append(c.afterCommit, do) }

// view reads a class at one moment.
func view[T any](ctx context.Context, s Store, load loader, read func(*class, context.Context) (T, error)) (result T, _ error) {
	err := s.Journal.View(ctx, func(ctx context.Context) error {
		c, err := load(ctx)
		if err == nil {
			result, err = read(c, ctx)
		}
		return err
	})
	return result, err
}

// read decodes a document. One that is missing has the zero value, and an error that wraps journal.ErrNothing.
func read[T any](ctx context.Context, c *class, name string) (value T, _ error) {
	text, err := c.store.Journal.Get(ctx, Owner(c.id), name)
	if err == nil {
		err = json.Unmarshal(text, &value)
	}
	return value, err
}

// readAll returns the documents that match a pattern with one "*", by the word in its place.
func readAll[T any](ctx context.Context, c *class, pattern string) (map[string]T, error) {
	documents, err := c.store.Journal.All(ctx, Owner(c.id), pattern)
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

func (c *class) put(ctx context.Context, name string, value any) error {
	text, err := json.Marshal(value)
	if err != nil {
		return err
	}
	if len(text) > documentMax {
		return ErrTooLarge
	}
	return c.store.Journal.Put(ctx, Owner(c.id), name, text)
}

// names lists the documents that match a pattern, including deleted and lost ones.
func (c *class) names(ctx context.Context, pattern string) ([]string, error) {
	return c.store.Journal.Names(ctx, Owner(c.id), pattern)
}

// ids is like names for the documents of one kind, and returns what each was named after.
func (c *class) ids(ctx context.Context, nameOf func(id string) string) ([]string, error) {
	ids, err := c.names(ctx, nameOf("*"))
	for i, name := range ids {
		ids[i] = strings.TrimPrefix(name, nameOf(""))
	}
	return ids, err
}

// lost lists the lost documents that match a pattern.
func (c *class) lost(ctx context.Context, pattern string) ([]string, error) {
	return c.store.Journal.Lost(ctx, Owner(c.id), pattern)
}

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
