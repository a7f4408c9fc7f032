package classes

import (
	"context"
	"crypto/rand"
	"errors"
	"maps"
	"slices"
	"strings"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/internal/storage/retention"
	"quorumlab/server/rooms/journal"
)

// These methods are for the sweep and the site's administrator. They need no key, and also work on a class that has expired.

// IDs lists the classes, including those that are hidden, damaged or deleted.
func (s Store) IDs(ctx context.Context) (ids []string, _ error) {
	owners, err := s.Journal.Names(ctx, "*", ">")
	for _, owner := range slices.Sorted(maps.Keys(owners)) {
		if id, isClass := IDOf(owner); isClass {
			ids = append(ids, id)
		}
	}
	return ids, err
}

// Sweep ends an abandoned meeting, finishes deleting students, and hides, restores or purges a class according to its deletion date.
func (s Store) Sweep(ctx context.Context, id string, up retention.Uptime) (retention.Step, error) {
	c, err := s.stored(ctx, id)
	if err != nil {
		return retention.None, ignore(err, ErrGone, ErrDamaged)
	}
	step := c.Advance(c.expired(), up)
	switch {
	case step == retention.Purge:
		err = s.Journal.Delete(ctx, Owner(id), settingsName, c.revision, ">")
	case step != retention.None || c.Deletes != c.DeletionDate():
		c.Deletes = c.DeletionDate()
		err = c.replace(ctx, settingsName, c.settings, c.revision)
	}
	if err != nil {
		return retention.None, ignore(err, journal.ErrChanged) // the next sweep looks again
	}
	if step == retention.Purge {
		return step, s.Codes.DropCode(ctx, c.Code)
	}
	_, err = c.settle(ctx)
	return step, errors.Join(err, c.finishRemovals(ctx))
}

// FinishDeletions purges what a crash has left or brought back of a deleted class, or of the grades of deleted students and homework.
func (s Store) FinishDeletions(ctx context.Context, id string) error {
	listed, err := s.Journal.Names(ctx, Owner(id), ">")
	if err != nil || len(listed[Owner(id)]) <= 1 {
		return err
	}
	c, err := s.stored(ctx, id)
	if errors.Is(err, ErrGone) {
		return (&class{store: s, id: id}).delete(ctx, settingsName, ">")
	}
	if err == nil {
		_, err = c.readRows(ctx)
	}
	if err != nil {
		return ignore(err, ErrDamaged)
	}
	deleted := map[string]bool{} // by assignment
	for _, name := range listed[Owner(id)] {
		words := strings.Split(name, ".")
		if words[0] != "grade" {
			continue
		}
		row, homework := words[1], words[2]
		if _, known := deleted[homework]; !known {
			_, err := c.assignments().About(ctx, assignments.Request{ID: homework})
			deleted[homework] = errors.Is(err, assignments.ErrGone)
		}
		if _, exists := c.rows[row]; !exists || deleted[homework] {
			err = errors.Join(err, c.forget(ctx, name))
		}
	}
	return err
}

// NeedsRoom returns until when a class needs one of its rooms: its own deletion date while the room has the only copy of a meeting's
// results, and otherwise 0.
func (s Store) NeedsRoom(ctx context.Context, id, room string) (int64, error) {
	c, err := s.stored(ctx, id)
	if err != nil {
		return 0, err
	}
	m, err := c.meeting(ctx, room)
	if err != nil || c.isSaved(m) {
		return 0, ignore(err, errNoMeeting)
	}
	return c.DeletionDate(), nil
}

// Inspect returns a class's roster, and a sentence for each kind of loss.
func (s Store) Inspect(ctx context.Context, id string) (Roster, []string, error) {
	c, err := s.stored(ctx, id)
	if err != nil {
		return Roster{}, nil, err
	}
	roster, err := c.roster(ctx)
	return roster, c.damage(), err
}

// Extend keeps a class until at least a date.
func (s Store) Extend(ctx context.Context, id string, deletes int64) error {
	c, err := s.stored(ctx, id)
	if err != nil {
		return err
	}
	return c.edit(ctx, func() error {
		c.Deletes, c.Mark = max(c.Deletes, deletes), retention.Mark{}
		return nil
	})
}

// ReplaceTeacherKey returns a new key for the teacher. It also ends the meeting in progress, where the old key may have given out rights.
func (s Store) ReplaceTeacherKey(ctx context.Context, id string) (string, error) {
	c, err := s.stored(ctx, id)
	if err != nil {
		return "", err
	}
	key := rand.Text()
	err = c.edit(ctx, func() error {
		c.KeyHash = hash(key)
		return nil
	})
	if err == nil && c.Live != "" {
		err = ignore(s.Rooms.End(ctx, c.Live), ErrRoomGone)
	}
	return key, err
}

// Discard deletes a class, even a damaged one.
func (s Store) Discard(ctx context.Context, id string) error {
	c, err := s.stored(ctx, id)
	if errors.Is(err, ErrDamaged) {
		c, err = &class{store: s, id: id}, nil
	}
	if err != nil {
		return err
	}
	return c.discard(ctx)
}
