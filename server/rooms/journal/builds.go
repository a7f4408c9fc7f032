package journal

import (
	"context"
	"fmt"
	"slices"
	"time"
)

// Beside the logs lie the builds with which they are computed: large, few, and the same for many rooms.

// partBytes keeps rows small: a SQLite connection's heap grows to hold its largest row, and never shrinks.
const partBytes = 256 << 10

// builtName is an empty record whose stamp says when its build was last kept.
const builtName = "kept"

// KeepBuild saves a build in place of what was under its name.
func (j *Journal) KeepBuild(ctx context.Context, name string, data []byte) error {
	return j.transact(ctx, writing, func(t *transaction) error {
		if err := t.forget(buildsBucket, name, ">"); err != nil {
			return err
		}
		for i, part := range slices.Collect(slices.Chunk(data, partBytes)) {
			if err := t.put(Record{Bucket: buildsBucket, Owner: name, Name: fmt.Sprintf("part.%06d", i), Body: part}); err != nil {
				return err
			}
		}
		return t.put(Record{Bucket: buildsBucket, Owner: name, Name: builtName})
	})
}

// RenewBuild notes that a build that is kept whole is still in use.
func (j *Journal) RenewBuild(ctx context.Context, name string) error {
	return j.transact(ctx, writing, func(t *transaction) error {
		if _, err := t.own(buildsBucket, name); err != nil {
			return err
		}
		if _, err := t.builtAt(name); err != nil {
			return err
		}
		return t.put(Record{Bucket: buildsBucket, Owner: name, Name: builtName})
	})
}

// builtAt returns ErrNothing unless a build is whole.
func (t *transaction) builtAt(name string) (time.Time, error) {
	if checkRoom(name) != nil {
		return time.Time{}, ErrNothing
	}
	if gaps, _ := t.names(lost(buildsBucket, name, ">")); len(gaps) > 0 {
		return time.Time{}, ErrLost
	}
	r, err := t.get(buildsBucket, name, builtName)
	return time.UnixMicro(r.Stamp), err
}

// Build returns a build as it was kept, or ErrNothing.
func (j *Journal) Build(ctx context.Context, name string) ([]byte, error) {
	return read(ctx, j, func(t *transaction) (data []byte, _ error) {
		if _, err := t.builtAt(name); err != nil {
			return nil, err
		}
		err := t.each(matching(buildsBucket, name, "part.>").then(`ORDER BY w2`), func(r Record) error {
			data = append(data, r.Body...)
			return nil
		})
		return data, err
	})
}

// Builds are the names of those that are kept, and when each was saved or renewed last. One that is not whole has the zero time.
func (j *Journal) Builds(ctx context.Context) (map[string]time.Time, error) {
	return read(ctx, j, func(t *transaction) (map[string]time.Time, error) {
		all, err := j.summaries(j.joining(ctx, t), `bucket = $1`, buildsBucket)
		saved := map[string]time.Time{}
		for _, s := range all {
			saved[s.owner] = time.Time{}
			if at, err := t.builtAt(s.owner); err == nil {
				saved[s.owner] = at
			}
		}
		return saved, err
	})
}

// DropBuild forgets a build.
func (j *Journal) DropBuild(ctx context.Context, name string) error {
	return j.transact(ctx, writing, func(t *transaction) error { return t.forget(buildsBucket, name, ">") })
}
