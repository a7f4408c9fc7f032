package classes

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/google/uuid"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/rooms/journal"
)

// Upgrade brings imported coursework up to date, and can be repeated. Each assignment without a class becomes the joinable homework of a
// new one, with the same IDs, keys, receipts and dates. It also deletes the homework of deleted classes, and copies each
// lockout to its row. ctx should be that of the import's transaction.
func Upgrade(ctx context.Context, j *journal.Journal) error {
	s := Store{Journal: j.Coursework(), Codes: j, Now: time.Now}
	s.Assignments = assignments.Store{Journal: s.Journal, Courses: s.Course, Now: s.Now}
	taught, errTaught := s.IDs(ctx)
	assigned, errAssigned := s.Assignments.IDs(ctx)
	if err := errors.Join(errTaught, errAssigned); err != nil {
		return err
	}
	for _, id := range taught {
		c, err := s.stored(id)(ctx)
		if err == nil {
			err = c.copyLockouts(ctx)
		}
		if err := ignore(err, ErrGone, ErrDamaged); err != nil {
			return fmt.Errorf("upgrading class %s: %w", id, err)
		}
	}
	for _, id := range assigned {
		err := s.adopt(ctx, id)
		if err == nil {
			err = s.dropIfOrphaned(ctx, id)
		}
		if err != nil {
			return fmt.Errorf("upgrading assignment %s: %w", id, err)
		}
	}
	return nil
}

// adopt makes a class for an assignment that has none.
func (s Store) adopt(ctx context.Context, id string) error {
	c := &class{store: s, id: uuid.NewString()}
	return s.Journal.Update(ctx, Owner(c.id), func(ctx context.Context) error {
		lone, err := s.Assignments.Adopt(ctx, id, c.id)
		if lone == nil || err != nil {
			return err
		}
		c.settings = settings{Name: nameAfter(lone.Title), KeyHash: lone.KeyHash, Created: lone.Created, TermEnds: lone.Due,
			Deletes: lone.Deletes, Open: new(!lone.Locked), Joinable: id, Nameless: lone.Lost, Mark: lone.Mark}
		for student, l := range lone.Students {
			joined := row{Name: l.Name, Joined: l.Joined, KeyHash: l.KeyHash, Digits: newDigits(), State: Admitted}
			if err := c.keepKeyedRow(ctx, student, joined); err != nil {
				return err
			}
		}
		if err := c.keepHomework(ctx, id); err != nil {
			return err
		}
		return c.create(ctx)
	})
}

// dropIfOrphaned deletes homework that a crash has left of a deleted class.
func (s Store) dropIfOrphaned(ctx context.Context, id string) error {
	_, err := s.Assignments.About(ctx, assignments.Request{ID: id})
	if errors.Is(err, assignments.ErrGone) {
		return s.Journal.Forget(ctx, id, ">")
	}
	return ignore(err, assignments.ErrDamaged, assignments.ErrExpired)
}

// copyLockouts locks out every admitted row if the merges are lost, because any of them may be a lost phone.
func (c *class) copyLockouts(ctx context.Context) error {
	lost, errLost := c.lost(ctx, mergesName)
	ids, errRoster := c.readRows(ctx)
	if err := errors.Join(errLost, errRoster); err != nil {
		return err
	}
	var locked []string
	for _, id := range ids {
		isUnknown := len(lost) > 0 && c.rows[id].State == Admitted
		if c.rows[id].Lockout == "" && (isUnknown || c.merges.isLost(id)) {
			locked = append(locked, id)
		}
	}
	return c.setLockout(ctx, locked, byMerge)
}
