package assignments

import (
	"context"
	"slices"
)

// These methods are for the site's administrator. They need no key, and also work on an assignment that has expired.

// Inspect returns an assignment's settings, and a sentence for each loss.
func (s Store) Inspect(ctx context.Context, id string) (_ About, damage []string, _ error) {
	about, err := view(ctx, s, id, s.stored, func(ctx context.Context, a assignment) (_ About, err error) {
		damage, err = s.losses(ctx, a)
		return s.about(a), err
	})
	return about, damage, err
}

// IDs lists the assignments, including those that are hidden or damaged.
func (s Store) IDs(ctx context.Context) ([]string, error) {
	owners, err := s.Journal.Owners(ctx)
	return slices.DeleteFunc(owners, func(id string) bool { return !IsID(id) }), err
}
