package assignments

import (
	"context"
	"crypto/rand"
	"errors"

	"quorumlab/server/rooms/journal"
)

// These methods are for the site's administrator. They need no key, and also work on an assignment that has expired.

// Inspect returns an assignment's roster.
func (s Store) Inspect(ctx context.Context, id string) (Roster, error) {
	a, err := s.stored(ctx, id)
	if err != nil {
		return Roster{}, err
	}
	return s.roster(ctx, a)
}

// Verify is like Inspect, but reads every text.
func (s Store) Verify(ctx context.Context, id string) (Roster, error) {
	a, err := s.stored(ctx, id)
	if err != nil {
		return Roster{}, err
	}
	return s.checkedRoster(ctx, a, true)
}

// Extend keeps an assignment until at least a date.
func (s Store) Extend(ctx context.Context, id string, deletes int64) error {
	_, err := s.update(ctx, id, s.stored, func(a *assignment) error { return s.postpone(a, max(deletes, a.Deletes)) })
	return err
}

// ReplaceTeacherKey returns a new key for the teacher. The old one stops working.
func (s Store) ReplaceTeacherKey(ctx context.Context, id string) (string, error) {
	key := rand.Text()
	_, err := s.update(ctx, id, s.stored, func(a *assignment) error {
		a.KeyHash = hash(key)
		return nil
	})
	return key, err
}

// Discard deletes an assignment, even one that is damaged or that there is no space to migrate.
func (s Store) Discard(ctx context.Context, id string) error {
	a, err := s.stored(ctx, id)
	maybeUnmigrated := errors.Is(err, journal.ErrStoreFull) || errors.Is(err, ErrDamaged)
	if maybeUnmigrated {
		err = s.Legacy.Forget(ctx, id, ">")
	}
	if err != nil {
		return err
	}
	return s.discard(ctx, id, a.course)
}
