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
	// Deleting are rows that count as deleted, and whose data may not all be erased yet. Invariant: none is in a merge.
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

// editMerges reads the merges into c again, calls change, and stores them. Keys that lose their place in the meeting are disconnected.
func (c *class) editMerges(ctx context.Context, change func() error) error {
	_, err := update(ctx, c, mergesName, func(d *document[merges]) error {
		c.merges, c.rows = d.value, nil
		if c.merges.Rows == nil {
			c.merges.Rows = map[string]merge{}
		}
		err := change()
		d.value = c.merges
		return err
	})
	if err == nil && c.Live != "" {
		c.store.Rooms.Recheck(c.Live)
	}
	return err
}

// Merge makes a request or a student part of another student.
func (s Store) Merge(ctx context.Context, r Request) (Roster, error) {
	return s.changeRoster(ctx, r, func(c *class) error {
		return c.editMerges(ctx, func() error { return c.merge(ctx, r) })
	})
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
		return errUnchanged
	case student != r.Student, from.State == Refused:
		return errNoStudent
	case len(into.Rows)+len(c.RowsOf(student)) > devicesMax:
		return errDevices
	}
	m := merge{Into: r.Into}
	if r.Lost {
		m.Lost = into.Rows
	}
	c.merges.Rows[r.Student] = m
	return nil
}

// Unmerge separates a row again, with any that had been merged into it.
func (s Store) Unmerge(ctx context.Context, r Request) (Roster, error) {
	return s.changeRoster(ctx, r, func(c *class) error {
		return c.editMerges(ctx, func() error {
			separated, err := c.row(ctx, r.Student)
			if err != nil {
				return err
			}
			delete(c.merges.Rows, r.Student)
			if separated.State != Admitted {
				return nil
			}
			return c.hasPlaces(ctx, 0)
		})
	})
}
