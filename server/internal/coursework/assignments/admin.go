package assignments

import (
	"context"
	"crypto/rand"
	"errors"
)

// These methods are for the site's administrator. They need no key, and also work on an assignment that has expired.

// Inspect returns an assignment's roster.
func (s Store) Inspect(ctx context.Context, id string) (Roster, error) {
	return view(ctx, s, id, s.stored, s.roster)
}

// Extend keeps an assignment until at least a date.
func (s Store) Extend(ctx context.Context, id string, deletes int64) error {
	return s.edit(ctx, id, s.stored, func(a *assignment) error { return s.postpone(a, max(deletes, a.Deletes)) })
}

// ReplaceTeacherKey returns a new key for the teacher. The old one stops working.
func (s Store) ReplaceTeacherKey(ctx context.Context, id string) (string, error) {
	key := rand.Text()
	err := s.edit(ctx, id, s.stored, func(a *assignment) error {
		a.KeyHash = hash(key)
		return nil
	})
	return key, err
}

// Discard deletes an assignment, even a damaged one.
func (s Store) Discard(ctx context.Context, id string) error {
	_, err := update(ctx, s, id, s.stored, s.discard)
	if errors.Is(err, ErrDamaged) {
		return s.Journal.Forget(ctx, id, ">")
	}
	return err
}
