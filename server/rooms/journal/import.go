package journal

import (
	"context"
	"errors"
	"strconv"
)

// Why Import refuses.
var (
	ErrImported = errors.New("this database has already had an import")
	ErrNotEmpty = errors.New("this database already has classes or rooms of its own")
)

// The record in siteBucket that an import leaves.
const (
	importOwner = "import"
	importName  = "done"
)

// Import fills a new database in one transaction, so a crash leaves all of the data or none. Calls of the journal with fill's context join
// it, and fill may run again as in [Bucket.Update].
func (j *Journal) Import(ctx context.Context, fill func(ctx context.Context, put func(Record) error) error) error {
	done := Record{Bucket: siteBucket, Owner: importOwner, Name: importName, attempt: randomNumber()}
	return j.transact(ctx, importing, func(t *transaction) error {
		ctx := j.joining(ctx, t)
		if _, err := t.own(siteBucket, importOwner); err != nil {
			return err
		}
		switch earlier, err := t.get(siteBucket, importOwner, importName); {
		case earlier.attempt == done.attempt:
			return nil
		case err != ErrNothing:
			return ErrImported
		}
		// A server that has run on an empty database has stored its engines and its uptime.
		if others, _ := j.summaries(ctx, `bucket <> $1 AND owner <> $2`, buildsBucket, SiteOwner); len(others) > 0 {
			return ErrNotEmpty
		}
		if err := fill(ctx, t.put); err != nil {
			return err
		}
		return t.put(done)
	})
}

// notesOwner has a record in siteBucket for each sentence of [Journal.NoteLoss].
const notesOwner = "losses"

// NoteLoss stores a sentence about a loss that no lost record stands for. Verify reports it until an administrator accepts the loss.
func (j *Journal) NoteLoss(ctx context.Context, sentence string) error {
	return j.transact(ctx, writing, func(t *transaction) error { return t.put(note(sentence)) })
}

func note(sentence string) Record {
	r := Record{Bucket: siteBucket, Owner: notesOwner, Body: []byte(sentence)}
	r.Name = strconv.FormatInt(r.sum(), 16) // so that a repeated note is stored once
	return r
}
