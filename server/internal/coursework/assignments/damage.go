package assignments

import (
	"cmp"
	"context"
	"errors"
	"strings"
)

// Damage is never stored. It is derived from what the documents lack, so it ends when a text is stored again or a backup is restored.

// isLost reports whether the text of a version is missing.
func (s Store) isLost(ctx context.Context, a assignment, v *version) (bool, error) {
	_, err := s.readText(ctx, a, v)
	return errors.Is(err, errLostText), ignore(err, errLostText)
}

// markLost sets Damaged in the receipts whose texts are lost, and drops a lost draft. It skips the texts that are known to be present.
// The record is combined with any merged ones, and must not be stored afterward.
func (s Store) markLost(ctx context.Context, a assignment, rec *record, present func(*version) bool) (err error) {
	*rec = rec.combined()
	for _, v := range rec.versions() {
		if present(v) {
			continue
		}
		v.Damaged, err = s.isLost(ctx, a, v)
		if err != nil {
			return err
		}
	}
	if rec.Draft != nil && rec.Draft.Damaged {
		rec.lostDraft = rec.Draft.SHA256
		rec.Draft = nil
	}
	return nil
}

// A listing has the names of an assignment's documents, and is false for the lost ones.
type listing map[string]bool

func (s Store) listing(ctx context.Context, id, pattern string) (listing, error) {
	names, errNames := s.Journal.Names(ctx, id, pattern)
	lost, errLost := s.Journal.Lost(ctx, id, pattern)
	listed := make(listing, len(names))
	for _, name := range names {
		listed[name] = true
	}
	for _, name := range lost {
		listed[name] = false
	}
	return listed, errors.Join(errNames, errLost)
}

func studentOf(name string) string { return strings.Split(name, ".")[1] }

// lostRecords returns the set of the students who have documents, but no record.
func (l listing) lostRecords() map[string]bool {
	students := map[string]bool{}
	for name := range l {
		if student := studentOf(name); !l[recordName(student)] {
			students[student] = true
		}
	}
	return students
}

// whyMissing explains a missing document: it is damaged if any trace of it, or of what depends on it, remains.
func (s Store) whyMissing(ctx context.Context, id, traces string, damaged, unknown error) error {
	names, err := s.Journal.Names(ctx, id, traces)
	if len(names) > 0 {
		return damaged
	}
	return cmp.Or(err, unknown)
}
