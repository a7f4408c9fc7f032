package journal

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
)

// Why a document can't be read. The last two are also ErrNothing.
var (
	ErrNothing = errors.New("journal: document not found")
	ErrDeleted = fmt.Errorf("%w: it was deleted", ErrNothing)
	ErrLost    = fmt.Errorf("%w: a storage failure destroyed it", ErrNothing)
)

// A Bucket holds documents, each under the ID of its room or other owner, and a name of up to four words. Only a document's last state
// is kept. In a pattern of names, "*" stands for any word, and a final ">" for any words: "try.*.3", "student.7.>".
type Bucket struct {
	journal *Journal
	name    string
}

// A Document is a live one.
type Document struct {
	Name string
	Text []byte
}

// Rooms returns the bucket of the documents that are purged with their room.
func (j *Journal) Rooms() *Bucket { return &Bucket{j, RoomsBucket} }

// Coursework returns the bucket of the documents that outlive rooms.
func (j *Journal) Coursework() *Bucket { return &Bucket{j, CourseworkBucket} }

// Update runs change in one transaction, which holds an owner's lock. Every call of the journal with change's context joins it, except
// for Append, Send and Follow. An error rolls it back.
//
// change may run again, even after its commit, if the acknowledgement is lost. SQLite has one writer, so change must be short, and must not
// wait for anything that uses the journal with another context.
func (b *Bucket) Update(ctx context.Context, owner string, change func(context.Context) error) error {
	return b.journal.transact(ctx, writing, func(t *transaction) error {
		if _, err := t.own(b.name, owner); err != nil {
			return err
		}
		return change(b.journal.joining(ctx, t))
	})
}

// View is like [Bucket.Update] for a function that only reads. It sees one snapshot, and takes no lock.
func (b *Bucket) View(ctx context.Context, read func(context.Context) error) error {
	return b.journal.transact(ctx, reading, func(t *transaction) error { return read(b.journal.joining(ctx, t)) })
}

// Get returns a document, or ErrNothing, ErrDeleted or ErrLost.
func (b *Bucket) Get(ctx context.Context, owner, name string) ([]byte, error) {
	r, err := read(ctx, b.journal, func(t *transaction) (Record, error) { return t.get(b.name, owner, name) })
	if err != nil {
		return nil, err
	}
	return r.Body, nil
}

// All returns the live documents that match, sorted by name.
func (b *Bucket) All(ctx context.Context, owner, names string) (all []Document, _ error) {
	found, err := read(ctx, b.journal, func(t *transaction) ([]Record, error) { return t.records(matching(b.name, owner, names)) })
	if err != nil {
		return nil, err
	}
	for _, r := range found {
		if r.State == Live {
			all = append(all, Document{r.Name, r.Body})
		}
	}
	slices.SortFunc(all, func(a, b Document) int { return strings.Compare(a.Name, b.Name) })
	return all, nil
}

// Names returns the sorted names that match, including those of markers and lost documents. It reads no document.
func (b *Bucket) Names(ctx context.Context, owner, names string) ([]string, error) {
	return b.names(ctx, matching(b.name, owner, names))
}

// Lost is like [Bucket.Names] for the lost documents alone. It is as cheap when there are many others.
func (b *Bucket) Lost(ctx context.Context, owner, names string) ([]string, error) {
	return b.names(ctx, lost(b.name, owner, names))
}

// lost is a selection that the index of lost records covers.
func lost(bucket, owner, names string) selection {
	return matching(bucket, owner, names).then(`AND state = 2`)
}

func (b *Bucket) names(ctx context.Context, s selection) ([]string, error) {
	all, err := read(ctx, b.journal, func(t *transaction) ([]string, error) { return t.names(s) })
	slices.Sort(all)
	return all, err
}

// Put stores a document in place of whatever has its name.
func (b *Bucket) Put(ctx context.Context, owner, name string, text []byte) error {
	return b.journal.transact(ctx, writing, func(t *transaction) error {
		return t.put(Record{Bucket: b.name, Owner: owner, Name: name, Body: text})
	})
}

// Forget deletes the documents, markers and lost documents that match.
func (b *Bucket) Forget(ctx context.Context, owner, names string) error {
	return b.journal.transact(ctx, writing, func(t *transaction) error { return t.forget(b.name, owner, names) })
}

// Delete deletes the documents that match dependents, and leaves a marker under a name.
func (b *Bucket) Delete(ctx context.Context, owner, name, dependents string) error {
	return b.journal.transact(ctx, writing, func(t *transaction) error {
		if err := t.forget(b.name, owner, dependents); err != nil {
			return err
		}
		return t.put(Record{Bucket: b.name, Owner: owner, Name: name, State: Deleted})
	})
}

// Owners returns the sorted owners that have anything in the bucket.
func (b *Bucket) Owners(ctx context.Context) (owners []string, _ error) {
	all, err := b.journal.summaries(ctx, `bucket = $1`, b.name)
	for _, s := range all {
		owners = append(owners, s.owner)
	}
	slices.Sort(owners)
	return owners, err
}

// Version returns a random number that changes with every write to an owner's documents, or 0 if it has none.
func (b *Bucket) Version(ctx context.Context, owner string) (int64, error) {
	found, err := b.journal.summaries(ctx, `bucket = $1 AND owner = $2`, b.name, owner)
	if len(found) == 0 {
		return 0, err
	}
	return found[0].version, err
}
