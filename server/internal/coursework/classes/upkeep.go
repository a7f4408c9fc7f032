package classes

import (
	"context"
	"crypto/rand"
	"errors"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/internal/storage/retention"
)

// These methods are for the sweep and the site's administrator. They need no key, and also work on a class that has expired.

// IDs lists the classes, including those that are hidden or damaged.
func (s Store) IDs(ctx context.Context) (ids []string, _ error) {
	owners, err := s.Journal.Owners(ctx)
	for _, owner := range owners {
		if id, isClass := IDOf(owner); isClass {
			ids = append(ids, id)
		}
	}
	return ids, err
}

// Sweep ends an abandoned meeting, finishes deleting students, and hides, restores or purges a class according to its deletion date.
func (s Store) Sweep(ctx context.Context, id string, up retention.Uptime) (retention.Step, error) {
	c, err := s.stored(id)(ctx)
	if err != nil {
		return retention.None, ignore(err, ErrGone, ErrDamaged)
	}
	step := c.Advance(c.expired(), up)
	if step != retention.None || c.Deletes != c.DeletionDate() { // most sweeps take no lock
		err = s.update(ctx, id, s.stored(id), func(ctx context.Context, c *class) error {
			step = c.Advance(c.expired(), up)
			if step == retention.Purge {
				return c.discard(ctx)
			}
			return c.keepSettings(ctx)
		})
	}
	if err != nil {
		return retention.None, ignore(err, ErrGone)
	}
	if step == retention.Purge {
		return step, nil
	}
	return step, ignore(errors.Join(s.Settle(ctx, id), c.finishRemovals(ctx), c.restoreDerived(ctx)), ErrGone)
}

// NeedsRoom returns until when a class needs one of its rooms: its own deletion date while the room has the only copy of a meeting's
// results, and otherwise 0.
func (s Store) NeedsRoom(ctx context.Context, id, room string) (int64, error) {
	return view(ctx, s, s.stored(id), func(c *class, ctx context.Context) (int64, error) {
		m, err := c.meeting(ctx, room)
		if err != nil || m.isSaved() {
			return 0, ignore(err, errNoMeeting)
		}
		return c.DeletionDate(), nil
	})
}

// Inspect returns a class's roster, and a sentence for each kind of loss.
func (s Store) Inspect(ctx context.Context, id string) (_ Roster, damage []string, _ error) {
	roster, err := view(ctx, s, s.stored(id), func(c *class, ctx context.Context) (_ Roster, err error) {
		damage, err = c.damage(ctx)
		if err != nil {
			return Roster{}, err
		}
		return c.roster(ctx)
	})
	return roster, damage, err
}

// Extend keeps a class until at least a date.
func (s Store) Extend(ctx context.Context, id string, deletes int64) error {
	return s.update(ctx, id, s.stored(id), func(ctx context.Context, c *class) error {
		c.Deletes, c.Mark = max(c.Deletes, deletes), retention.Mark{}
		return c.keepSettings(ctx)
	})
}

// ReplaceTeacherKey returns a new key for the teacher. It also ends the meeting in progress, where the old key may have given out rights.
func (s Store) ReplaceTeacherKey(ctx context.Context, id string) (string, error) {
	key := rand.Text()
	return key, s.update(ctx, id, s.stored(id), func(ctx context.Context, c *class) error {
		if c.Live != "" {
			c.onCommit(func(ctx context.Context) error { return ignore(s.Rooms.End(ctx, c.Live), ErrRoomGone) })
		}
		c.KeyHash = hash(key)
		return c.keepSettings(ctx)
	})
}

// Discard deletes a class, even a damaged one.
func (s Store) Discard(ctx context.Context, id string) error {
	load := func(ctx context.Context) (*class, error) {
		c, err := s.stored(id)(ctx)
		if errors.Is(err, ErrDamaged) {
			return &class{store: s, id: id}, nil
		}
		return c, err
	}
	return s.update(ctx, id, load, func(ctx context.Context, c *class) error { return c.discard(ctx) })
}

// DiscardAssignment deletes an assignment, even a damaged one.
func (s Store) DiscardAssignment(ctx context.Context, id string) error {
	classID, err := s.Assignments.ClassOf(ctx, id)
	if err == nil {
		err = asAssignments(s.update(ctx, classID, s.stored(classID), func(ctx context.Context, c *class) error {
			return c.deleteAssignment(ctx, id)
		}))
	}
	if errors.Is(err, assignments.ErrDamaged) {
		return s.Journal.Forget(ctx, id, ">")
	}
	return err
}
