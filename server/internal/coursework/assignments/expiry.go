package assignments

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"quorumlab/server/internal/storage/retention"
	"quorumlab/server/rooms/journal"
)

// DefaultRetention is the usual time from a deadline to the deletion.
const DefaultRetention = 180 * 24 * time.Hour

// yearAfter takes and returns milliseconds since 1970.
func yearAfter(ms int64) int64 { return utc(ms).AddDate(1, 0, 0).UnixMilli() }

// deletes returns the deletion date. A longer retention postpones it, but a shorter one doesn't bring a promised date forward.
func (s Store) deletes(a assignment) int64 {
	if a.course != nil {
		return a.course.DeletionDate()
	}
	return max(a.Deletes, a.Due+s.Retention.Milliseconds())
}

// deletesMax returns the latest deletion date that the teacher can choose now.
func (s Store) deletesMax(a assignment) int64 {
	return max(a.Deletes, yearAfter(max(s.Now().UnixMilli(), a.Due+s.Retention.Milliseconds())))
}

func (s Store) expired(a assignment) bool { return s.Now().UnixMilli() > s.deletes(a) }

// setDeadline accepts only a time to come, so work that was on time never becomes late. It never brings the deletion forward.
func (s Store) setDeadline(a *assignment, due int64) error {
	switch now := s.Now().UnixMilli(); {
	case due <= now:
		return errPast
	case due > yearAfter(now):
		return errFar
	case a.course != nil && due > a.course.DeletionDate():
		return errAfterClass
	}
	a.Due = due
	a.Deletes = s.deletes(*a)
	return nil
}

// postpone sets a later deletion date.
func (s Store) postpone(a *assignment, deletes int64) error {
	if deletes < s.deletes(*a) {
		return errSooner
	}
	a.Deletes, a.Mark = deletes, retention.Mark{}
	return nil
}

// IDs lists the assignments, including those that are hidden, damaged, deleted or not yet migrated.
func (s Store) IDs(ctx context.Context) ([]string, error) {
	legacy, err := s.Legacy.Names(ctx, "*", ">") // first, in case one is being migrated
	if err != nil {
		return nil, err
	}
	maps.DeleteFunc(legacy, func(_ string, names []string) bool { return !slices.ContainsFunc(names, IsDocument) })
	all, err := s.Journal.Names(ctx, "*", ">")
	if err != nil {
		return nil, err
	}
	maps.Copy(all, legacy)
	return slices.DeleteFunc(slices.Sorted(maps.Keys(all)), func(id string) bool { return !IsID(id) }), nil
}

// Sweep migrates an assignment if necessary, and hides, restores or purges it according to its deletion date.
func (s Store) Sweep(ctx context.Context, id string, up retention.Uptime) (retention.Step, error) {
	if err := s.migrate(ctx, id); err != nil {
		return retention.None, err
	}
	a, err := s.stored(ctx, id)
	if a.Course != "" { // homework lasts as long as its class
		if errors.Is(err, ErrGone) {
			err = s.delete(ctx, id, RecordName, ">")
		}
		return retention.None, ignore(err, ErrDamaged)
	}
	if errors.Is(err, ErrGone) || errors.Is(err, ErrDamaged) { // only an administrator deletes the remains of a damaged one
		return retention.None, nil
	}
	if err != nil {
		return retention.None, err
	}
	step := a.Advance(s.expired(a), up)
	switch {
	case step == retention.Purge:
		err = s.Journal.Delete(ctx, id, RecordName, a.revision, ">")
	case step != retention.None || a.Deletes != s.deletes(a):
		a.Deletes = s.deletes(a)
		err = s.replace(ctx, id, RecordName, a, a.revision)
	}
	if err != nil {
		return retention.None, ignore(err, journal.ErrChanged) // the next sweep looks again
	}
	return step, nil
}

// FinishDeletions purges what a crash has left of a deleted assignment, of its deleted students, or of its migration.
func (s Store) FinishDeletions(ctx context.Context, id string) error {
	if err := s.finishMigration(ctx, id); err != nil {
		return err
	}
	listed, err := s.listing(ctx, id)
	if err != nil || len(listed) == 0 {
		return err
	}
	records, err := readRecords(ctx, s.Journal, assignment{id: id})
	if err != nil {
		return err
	}
	absent := listed.authors()
	for _, rec := range records {
		delete(absent, rec.student)
	}
	for student := range absent {
		if err := s.finishDeletion(ctx, id, recordName(student), allNames(student)); err != nil {
			return err
		}
	}
	return s.finishDeletion(ctx, id, RecordName, ">")
}

// finishDeletion purges the dependents of a document if it has a deletion marker.
func (s Store) finishDeletion(ctx context.Context, id, name, dependents string) error {
	_, marker, err := s.Journal.Revision(ctx, id, name)
	if !errors.Is(err, journal.ErrNothing) || marker == 0 {
		return ignore(err, journal.ErrNothing)
	}
	return ignore(s.Journal.Delete(ctx, id, name, marker, dependents), journal.ErrChanged)
}

// delete deletes a document and its dependents for good, whatever its revision.
func (s Store) delete(ctx context.Context, id, name, dependents string) error {
	for {
		_, revision, err := s.Journal.Revision(ctx, id, name)
		if err := ignore(err, journal.ErrNothing); err != nil {
			return err
		}
		if err := s.Journal.Delete(ctx, id, name, revision, dependents); !errors.Is(err, journal.ErrChanged) {
			return err
		}
	}
}
