package assignments

import (
	"context"
	"errors"
	"slices"
	"strings"

	"quorumlab/server/rooms/journal"
)

// Damage is never stored. It is derived from what the documents lack, so it ends when a text is stored again or a backup is restored.

// isLost reports whether a text is missing although the student's record still names it.
func (s Store) isLost(ctx context.Context, a assignment, v *version) (bool, error) {
	_, _, err := s.Journal.Revision(ctx, a.id, textName(v.Row, v.Text))
	if !errors.Is(err, journal.ErrNothing) {
		return false, err
	}
	rec, err := s.record(ctx, a, v.Row)
	return slices.Contains(rec.texts, v.Text), ignore(err, errNoStudent)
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

// restore stores a text again wherever a record names it and it is lost, so that its receipt stands. It returns those versions.
func (s Store) restore(ctx context.Context, a assignment, rec record, text string) (restored []*version, _ error) {
	sum := digest(text)
	for _, v := range rec.versions() {
		if v.SHA256 != sum {
			continue
		}
		lost, err := s.isLost(ctx, a, v)
		if err != nil {
			return nil, err
		}
		if !lost {
			continue
		}
		if err := s.Space.SpaceInReserve(len(text)); err != nil {
			return nil, err
		}
		if err := s.Journal.Keep(ctx, a.id, textName(v.Row, v.Text), []byte(text)); err != nil {
			return nil, err
		}
		restored = append(restored, v)
	}
	return restored, nil
}

// A listing is the set of the names of an assignment's student documents, including the markers of deleted students.
type listing map[string]bool

func (s Store) listing(ctx context.Context, id string) (listing, error) {
	names, err := s.Journal.Names(ctx, id, "student.>")
	listed := listing{}
	for _, name := range names[id] {
		listed[name] = true
	}
	return listed, err
}

func studentOf(name string) string { return strings.Split(name, ".")[1] }

// authors returns the set of students who have a text.
func (l listing) authors() map[string]bool {
	students := map[string]bool{}
	for name := range l {
		if strings.Contains(name, ".text.") {
			students[studentOf(name)] = true
		}
	}
	return students
}

// lostStudents counts the students who have a text, but neither a record nor a deletion marker.
func (l listing) lostStudents() (n int) {
	for student := range l.authors() {
		if !l[recordName(student)] {
			n++
		}
	}
	return n
}

// whyMissing explains a document that has neither a value nor a marker: it is damaged if documents that depend on it exist.
func (s Store) whyMissing(ctx context.Context, id, dependents string, damaged, unknown error) error {
	for _, bucket := range []Journal{s.Journal, s.Legacy} {
		n, err := bucket.Count(ctx, id, dependents)
		if err != nil {
			return err
		}
		if n > 0 {
			return damaged
		}
	}
	return unknown
}
