package classes

import (
	"context"
	"slices"
)

const mergesName = "merges"

// merges is the document that says which rows are one student. Only the teacher changes it.
type merges struct {
	// Rows are the merged rows. Invariant: following Into never returns to a row, because only a student is merged, into another.
	Rows map[string]merge `json:"rows,omitempty"`
	// InRooms are deleted rows that the meetings' rooms may not have forgotten yet.
	InRooms []string `json:"inRooms,omitempty"`
	// Deleting are rows that a release without transactions had begun to delete. They count as deleted, and none is in a merge.
	Deleting []string `json:"deleting,omitempty"`
}

type merge struct {
	Into string   `json:"into"`
	Lost []string `json:"lost,omitempty"` // rows whose keys don't work while this merge stands
}

func (m merges) studentOf(id string) string {
	for m.Rows[id].Into != "" {
		id = m.Rows[id].Into
	}
	return id
}

// rowsOf returns a student's own row, and then the merged ones.
func (m merges) rowsOf(student string) []string {
	rows := []string{student}
	for id := range m.Rows {
		if m.studentOf(id) == student {
			rows = append(rows, id)
		}
	}
	slices.Sort(rows[1:])
	return rows
}

func (m merges) isLost(id string) bool {
	for _, other := range m.rowsOf(m.studentOf(id)) {
		if slices.Contains(m.Rows[other].Lost, id) {
			return true
		}
	}
	return false
}

// A lockout says why a row's key doesn't work.
type lockout string

const (
	byMerge   lockout = "merge"   // of the student's new phone
	byTeacher lockout = "teacher" // who has refused to lift a lockout whose merge was lost
)

// hasUnexplainedLockout reports whether a row of c.rows is locked out by a merge that the store has lost.
func (c *class) hasUnexplainedLockout(id string) bool {
	return c.rows[id].Lockout == byMerge && !c.merges.isLost(id)
}

// lostRows returns a student's rows whose keys the merges lock out.
func (c *class) lostRows(student string) []string {
	return slices.DeleteFunc(c.RowsOf(student), func(id string) bool { return !c.merges.isLost(id) })
}

// setLockout skips the rows that are lost.
func (c *class) setLockout(ctx context.Context, rows []string, why lockout) error {
	for _, id := range rows {
		err := c.editRow(ctx, id, func(r *row) error {
			r.Lockout = why
			return nil
		})
		if err := ignore(err, errNoStudent); err != nil {
			return err
		}
	}
	return nil
}

// keepMerges stores the merges. Keys that lose their place in the meeting are disconnected.
func (c *class) keepMerges(ctx context.Context) error {
	c.tellMeeting(func(room string) { c.store.Rooms.Recheck(room) })
	return c.put(ctx, mergesName, c.merges)
}

// Merge makes a request or a student part of another student.
func (s Store) Merge(ctx context.Context, r Request) (Roster, error) {
	return s.changeRoster(ctx, r, func(ctx context.Context, c *class) error { return c.merge(ctx, r) })
}

func (c *class) merge(ctx context.Context, r Request) error {
	into, err := c.member(ctx, r.Into)
	if err != nil {
		return err
	}
	from, err := c.row(ctx, r.Student)
	switch student := c.merges.studentOf(r.Student); {
	case err != nil:
		return err
	case r.Student == r.Into:
		return errSelfMerge
	case student == r.Into:
		return nil
	case student != r.Student, from.State == Refused:
		return errNoStudent
	case len(into.Rows)+len(c.RowsOf(student)) > devicesMax:
		return errDevices
	}
	m := merge{Into: r.Into}
	if r.Lost {
		m.Lost = into.Rows
	}
	if c.merges.Rows == nil {
		c.merges.Rows = map[string]merge{}
	}
	c.merges.Rows[r.Student] = m
	if err := c.setLockout(ctx, c.lostRows(r.Into), byMerge); err != nil {
		return err
	}
	return c.keepMerges(ctx)
}

// Unmerge separates a row again, with any that had been merged into it.
func (s Store) Unmerge(ctx context.Context, r Request) (Roster, error) {
	return s.changeRoster(ctx, r, func(ctx context.Context, c *class) error {
		separated, err := c.row(ctx, r.Student)
		if err != nil {
			return err
		}
		lost := c.lostRows(c.merges.studentOf(r.Student))
		delete(c.merges.Rows, r.Student)
		if err := c.setLockout(ctx, slices.DeleteFunc(lost, c.merges.isLost), ""); err != nil {
			return err
		}
		if err := c.keepMerges(ctx); err != nil || separated.State != Admitted {
			return err
		}
		return c.hasPlaces(ctx, 0)
	})
}
