package assignments

import (
	"context"
	"errors"
	"slices"
	"strings"

	"quorumlab/server/rooms/journal"
)

// errMigrated says that another server has finished a migration.
var errMigrated = errors.New("the assignment has been migrated")

// migrate moves an assignment out of the rooms' bucket, where the first release with assignments stored it, if it is there.
//
// Invariant: the old documents are the assignment until the new bucket has its RecordName, or a marker in its place, and are garbage from
// then on. That document is copied last, and nothing is served before it exists. So a migration can stop anywhere, and be repeated.
func (s Store) migrate(ctx context.Context, id string) error {
	if _, _, err := s.Legacy.Revision(ctx, id, RecordName); err != nil {
		return ignore(err, journal.ErrNothing)
	}
	turn := &s.Locks.of(id).migrating
	turn.Lock()
	defer turn.Unlock()
	names, err := s.namesToMigrate(ctx, id)
	for _, name := range append(names, RecordName) {
		if err == nil {
			err = s.migrateDocument(ctx, id, name)
		}
	}
	if err := ignore(err, errMigrated); err != nil {
		return err
	}
	return s.Legacy.Forget(ctx, id, ">")
}

// finishMigration purges the old documents of a migrated assignment that NATS has revived after a crash.
func (s Store) finishMigration(ctx context.Context, id string) error {
	if n, err := s.Legacy.Count(ctx, id, ">"); n == 0 {
		return err
	}
	if _, finished, err := s.Journal.Revision(ctx, id, RecordName); finished == 0 {
		return ignore(err, journal.ErrNothing)
	}
	return s.Legacy.Forget(ctx, id, ">")
}

// IsDocument reports whether a name in the rooms' bucket belongs to an assignment.
func IsDocument(name string) bool { return name == RecordName || strings.HasPrefix(name, "student.") }

// namesToMigrate lists the students' documents in both buckets. The records are read, because a cluster's listing can be out of date.
func (s Store) namesToMigrate(ctx context.Context, id string) (names []string, err error) {
	records, err := readRecords(ctx, s.Legacy, assignment{id: id})
	if err != nil {
		return nil, err
	}
	for _, rec := range records {
		names = append(names, recordName(rec.student))
		for _, text := range rec.texts {
			names = append(names, textName(rec.student, text))
		}
	}
	for _, bucket := range []Journal{s.Legacy, s.Journal} {
		listed, err := bucket.Names(ctx, id, "student.>")
		if err != nil {
			return nil, err
		}
		names = append(names, listed[id]...)
	}
	slices.Sort(names)
	return slices.Compact(names), nil
}

// migrateDocument makes the new bucket agree with the old one, which an earlier release may have changed since an interrupted migration.
func (s Store) migrateDocument(ctx context.Context, id, name string) error {
	for {
		original, _, errOriginal := s.Legacy.Revision(ctx, id, name)
		copied, revision, errCopied := s.Journal.Revision(ctx, id, name)
		_, finished, errFinished := s.Journal.Revision(ctx, id, RecordName) // last, so that it vouches for both reads
		err := errors.Join(ignore(errOriginal, journal.ErrNothing), ignore(errCopied, journal.ErrNothing), ignore(errFinished, journal.ErrNothing))
		switch {
		case err != nil:
			return err
		case finished != 0:
			return errMigrated
		case errOriginal != nil && errCopied == nil:
			err = s.Journal.Delete(ctx, id, name, revision, name)
		case errOriginal == nil && (errCopied != nil || !slices.Equal(original, copied)):
			err = s.Space.SpaceInReserve(len(original))
			if err == nil {
				err = s.Journal.Replace(ctx, id, name, original, revision)
			}
		}
		if !errors.Is(err, journal.ErrChanged) {
			return err
		}
	}
}

func ignore(err, harmless error) error {
	if errors.Is(err, harmless) {
		return nil
	}
	return err
}
