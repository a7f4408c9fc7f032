package assignments

import (
	"context"
	"time"
)

// DefaultRetention is the usual time from the end of a term to the deletion.
const DefaultRetention = 180 * 24 * time.Hour

// yearAfter takes and returns milliseconds since 1970.
func yearAfter(ms int64) int64 { return utc(ms).AddDate(1, 0, 0).UnixMilli() }

// deletesMax returns the latest deletion date that the teacher can choose now.
func (s Store) deletesMax(a assignment) int64 {
	return max(a.course.DeletionDate(), yearAfter(max(s.Now().UnixMilli(), a.Due+s.Retention.Milliseconds())))
}

// setDeadline accepts only a time to come, so work that was on time never becomes late.
func (s Store) setDeadline(a *assignment, due int64) error {
	switch now := s.Now().UnixMilli(); {
	case due <= now:
		return errPast
	case due > yearAfter(now):
		return errFar
	case due > a.course.DeletionDate():
		return errAfterClass
	}
	a.Due = due
	return nil
}

// Reschedule stores a request's deadline, and checks its deletion date, which is the class's to store. The caller holds the class's lock.
func (s Store) Reschedule(ctx context.Context, r Request) error {
	a, err := s.assignment(ctx, r.ID)
	if r.Close {
		a.Due = min(a.Due, s.Now().UnixMilli()-1) // a deadline includes its own millisecond
	} else if err == nil && r.Due != 0 && r.Due != a.Due {
		err = s.setDeadline(&a, r.Due)
	}
	switch {
	case err != nil:
		return err
	case r.Deletes > s.deletesMax(a):
		return errKeptLong
	case r.Deletes != 0 && r.Deletes < a.course.DeletionDate():
		return errSooner
	}
	return s.keep(ctx, a)
}
