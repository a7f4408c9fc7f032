package classes

import (
	"context"
	"errors"
	"slices"

	"quorumlab/server/internal/coursework/assignments"
)

// Remove deletes a student with all of their rows, work, grades and answers.
func (s Store) Remove(ctx context.Context, r Request) (Roster, error) {
	return s.changeRoster(ctx, r, func(c *class) error {
		err := c.editMerges(ctx, func() error {
			if c.merges.studentOf(r.Student) != r.Student { // an out-of-date page must not delete the student it was merged into
				return errNoStudent
			}
			_, err := c.row(ctx, r.Student)
			if errors.Is(err, errNoStudent) {
				return errUnchanged
			}
			for _, row := range c.RowsOf(r.Student) {
				delete(c.merges.Rows, row)
				c.merges.Deleting = append(c.merges.Deleting, row)
			}
			return err
		})
		if err != nil {
			return err
		}
		return c.finishRemovals(ctx)
	})
}

// finishRemovals erases the rows that are being deleted. It can stop anywhere, and be repeated.
func (c *class) finishRemovals(ctx context.Context) error {
	rows := c.merges.Deleting
	if len(rows) == 0 {
		return nil
	}
	if err := c.eraseWork(ctx, rows); err != nil {
		return err
	}
	if err := c.eraseAnswers(ctx, rows); err != nil {
		return err
	}
	return c.editMerges(ctx, func() error {
		c.merges.Deleting = slices.DeleteFunc(c.merges.Deleting, func(row string) bool { return slices.Contains(rows, row) })
		return nil
	})
}

func (c *class) eraseWork(ctx context.Context, rows []string) error {
	homework, err := c.homeworkIDs(ctx)
	for _, row := range rows {
		if err := c.delete(ctx, rowName(row), gradeName(row, "*")); err != nil {
			return err
		}
		for _, id := range homework {
			if err := c.assignments().Erase(ctx, id, row); err != nil {
				return err
			}
		}
	}
	return err
}

func (c *class) eraseAnswers(ctx context.Context, rows []string) error {
	meetings, err := c.meetings(ctx)
	for _, m := range meetings {
		err := ignore(c.store.Rooms.Forget(ctx, m.ID, participantIDs(m.ID, rows)), ErrRoomGone)
		if err == nil && m.Ended != 0 {
			err = c.eraseFromResults(ctx, m.ID)
		}
		if err != nil {
			return err
		}
	}
	return err
}

// Delete deletes a class with its homework and its meetings' rooms.
func (s Store) Delete(ctx context.Context, r Request) (done struct{}, _ error) {
	c, err := s.taught(ctx, r)
	if err != nil {
		return done, err
	}
	return done, c.discard(ctx)
}

// discard writes the marker first. Homework and rooms that a crash leaves behind open for nobody, and their own sweeps purge them.
func (c *class) discard(ctx context.Context) error {
	homework, errAssigned := c.homeworkIDs(ctx)
	meetings, errHeld := c.meetings(ctx)
	if err := errors.Join(errAssigned, errHeld); err != nil {
		return err
	}
	if err := c.delete(ctx, settingsName, ">"); err != nil {
		return err
	}
	var failed error
	if c.Code != "" {
		failed = c.store.Codes.DropCode(ctx, c.Code)
	}
	for _, m := range meetings {
		failed = errors.Join(failed, c.store.Rooms.Remove(ctx, m.ID))
	}
	for _, id := range homework {
		failed = errors.Join(failed, ignore(c.assignments().Discard(ctx, id), assignments.ErrGone))
	}
	return failed
}
