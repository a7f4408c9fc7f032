package assignments

import (
	"context"
	"errors"
	"slices"
	"time"

	"quorumlab/server/internal/storage/retention"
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

// IDs lists the assignments, including those that are hidden or damaged.
func (s Store) IDs(ctx context.Context) ([]string, error) {
	owners, err := s.Journal.Owners(ctx)
	return slices.DeleteFunc(owners, func(id string) bool { return !IsID(id) }), err
}

// Sweep hides, restores or purges an assignment according to its deletion date. Homework lasts as long as its class.
func (s Store) Sweep(ctx context.Context, id string, up retention.Uptime) (retention.Step, error) {
	a, err := s.stored(ctx, id)
	if a.Course != "" && errors.Is(err, ErrGone) {
		return retention.None, s.Journal.Forget(ctx, id, ">")
	}
	if err != nil || a.Course != "" { // only an administrator deletes the remains of a damaged one
		return retention.None, ignore(ignore(err, ErrGone), ErrDamaged)
	}
	if a.Advance(s.expired(a), up) == retention.None && a.Deletes == s.deletes(a) {
		return retention.None, nil
	}
	step, err := update(ctx, s, id, s.stored, func(ctx context.Context, a assignment) (retention.Step, error) {
		step := a.Advance(s.expired(a), up)
		if step == retention.Purge {
			return step, s.Journal.Forget(ctx, id, ">")
		}
		a.Deletes = s.deletes(a)
		return step, s.keep(ctx, a)
	})
	if err != nil {
		return retention.None, ignore(err, ErrGone)
	}
	return step, nil
}
