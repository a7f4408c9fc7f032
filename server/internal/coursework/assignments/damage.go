package assignments

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
)

// Damage is derived from what the documents lack, so it ends when the work is handed in again or a backup is restored.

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

// lostRecords returns the set of the students who have documents, but no record, or only one that has replaced a lost one.
func (l listing) lostRecords() map[string]bool {
	students := map[string]bool{}
	for name := range l {
		if student := studentOf(name); !l[recordName(student)] || name == lossName(student) {
			students[student] = true
		}
	}
	return students
}

// lossName is an empty document that says that a student's record was lost. It lasts from the draft that replaces that record until
// the next hand-in.
func lossName(student string) string { return "student." + student + ".lost" }

// noteLoss stores or deletes that document, for a student whose record was lost.
func (s Store) noteLoss(ctx context.Context, a assignment, rec record) error {
	if rec.Lost {
		return s.Journal.Put(ctx, a.id, lossName(rec.student), nil)
	}
	return s.Journal.Forget(ctx, a.id, lossName(rec.student))
}

// whyMissing tells a deleted or unknown assignment from one whose own document the store has lost.
func (s Store) whyMissing(ctx context.Context, id string) error {
	traces, err := s.Journal.Names(ctx, id, ">")
	if len(traces) > 0 {
		return ErrDamaged
	}
	return cmp.Or(err, error(ErrGone))
}

// losses has a sentence for each lost record and submission. Without a loss, it reads only the journal's indexes.
func (s Store) losses(ctx context.Context, a assignment) (losses []string, _ error) {
	marked, errMarked := s.Journal.Lost(ctx, a.id, "student.>")
	noted, errNoted := s.Journal.Names(ctx, a.id, lossName("*"))
	if err := errors.Join(errMarked, errNoted); err != nil || len(marked)+len(noted) == 0 {
		return nil, err
	}
	all, errRoster := s.roster(ctx, a)
	listed, errListed := s.listing(ctx, a.id, "student.>")
	lost := listed.lostRecords()
	for _, student := range all.Students {
		for _, r := range []*Receipt{student.OnTime, student.Late} {
			if r != nil && r.Damaged {
				losses = append(losses, fmt.Sprintf("The text of attempt %d by %s is lost.", r.Attempt, student.Name))
			}
		}
		if lost[student.Student] {
			delete(lost, student.Student)
			losses = append(losses, fmt.Sprintf("The receipts of %s are lost.", student.Name))
		}
	}
	return append(losses, slices.Repeat([]string{"A student's name and receipts are lost."}, len(lost))...), errors.Join(errRoster, errListed)
}
