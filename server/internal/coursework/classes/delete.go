package classes

import (
	"context"
	"errors"
	"slices"
)

// Remove deletes a student with all of their rows, work, grades and answers.
func (s Store) Remove(ctx context.Context, r Request) (Roster, error) {
	return s.changeRoster(ctx, r, func(ctx context.Context, c *class) error { return c.remove(ctx, r.Student) })
}

// remove deletes students, or people who wait to join, and skips those who are deleted already. It belongs in [Store.update].
func (c *class) remove(ctx context.Context, students ...string) error {
	var rows []string
	for _, student := range students {
		if c.merges.studentOf(student) != student { // an out-of-date page must not delete the student it was merged into
			return errNoStudent
		}
		if _, err := c.row(ctx, student); err == nil {
			rows = append(rows, c.RowsOf(student)...)
		} else if !errors.Is(err, errNoStudent) {
			return err
		}
	}
	c.onCommit(c.finishRemovals)
	if len(rows) == 0 {
		return nil
	}
	return c.erase(ctx, rows)
}

// erase deletes rows with all that the class has of them, and leaves the rooms to finishRemovals.
func (c *class) erase(ctx context.Context, rows []string) error {
	homework, errAssigned := c.homeworkIDs(ctx)
	meetings, errHeld := c.meetingIDs(ctx)
	if err := errors.Join(errAssigned, errHeld); err != nil {
		return err
	}
	for _, row := range rows {
		if err := c.eraseRow(ctx, row, homework); err != nil {
			return err
		}
	}
	for _, id := range meetings {
		if err := c.eraseFromResults(ctx, id, rows); err != nil {
			return err
		}
	}
	if len(meetings) > 0 {
		c.merges.InRooms = append(c.merges.InRooms, rows...)
	}
	return c.keepMerges(ctx)
}

// eraseRow leaves a marker, which keeps the row's key from joining again.
func (c *class) eraseRow(ctx context.Context, row string, homework []string) error {
	for _, id := range homework {
		if err := c.store.Assignments.Erase(ctx, id, row); err != nil {
			return err
		}
	}
	if err := c.forgetKey(ctx, row); err != nil {
		return err
	}
	if err := c.forget(ctx, regradeName(row, "*")); err != nil {
		return err
	}
	c.rows = nil
	delete(c.merges.Rows, row)
	return c.store.Journal.Delete(ctx, Owner(c.id), rowName(row), gradeName(row, "*"))
}

// finishRemovals has the meetings' rooms forget the deleted rows. No transaction can include that, so the sweep repeats it after a crash.
func (c *class) finishRemovals(ctx context.Context) error {
	s, rows := c.store, slices.Concat(c.merges.InRooms, c.merges.Deleting)
	if len(rows) == 0 {
		return nil
	}
	meetings, err := c.meetingIDs(ctx)
	if err != nil {
		return err
	}
	for _, id := range meetings {
		if err := ignore(s.Rooms.Forget(ctx, id, participantIDs(id, rows)), ErrRoomGone); err != nil {
			return err
		}
	}
	return s.update(ctx, c.id, s.stored(c.id), func(ctx context.Context, c *class) error {
		if unerased := c.merges.Deleting; len(unerased) > 0 {
			c.merges.Deleting = nil
			if err := c.erase(ctx, unerased); err != nil {
				return err
			}
		}
		c.merges.InRooms = slices.DeleteFunc(c.merges.InRooms, func(row string) bool { return slices.Contains(rows, row) })
		return c.put(ctx, mergesName, c.merges)
	})
}

// Delete deletes a class with its homework and its meetings' rooms.
func (s Store) Delete(ctx context.Context, r Request) (done struct{}, _ error) {
	return done, s.update(ctx, r.ID, s.taught(r), func(ctx context.Context, c *class) error { return c.discard(ctx) })
}

// discard belongs in [Store.update]. A room that a crash leaves behind opens for nobody, and its own sweep purges it.
func (c *class) discard(ctx context.Context) error {
	homework, errAssigned := c.homeworkIDs(ctx)
	meetings, errHeld := c.meetingIDs(ctx)
	if err := errors.Join(errAssigned, errHeld); err != nil {
		return err
	}
	for _, id := range meetings {
		c.onCommit(func(ctx context.Context) error { return c.store.Rooms.Remove(ctx, id) })
	}
	for _, owner := range append(homework, Owner(c.id)) {
		if err := c.store.Journal.Forget(ctx, owner, ">"); err != nil {
			return err
		}
	}
	if c.Code == "" { // its settings are lost
		return nil
	}
	return c.store.Codes.DropCode(ctx, c.Code)
}
