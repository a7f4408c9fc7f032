package classes

import (
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"maps"
	"regexp"
	"slices"
	"strings"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/rooms/journal"
)

// A row is the document of a name that was entered on one device.
type row struct {
	Name    string `json:"name"`
	Joined  int64  `json:"joined"`
	KeyHash []byte `json:"keyHash"`
	Digits  string `json:"digits"`
	State   State  `json:"state"`             // a merged row has its student's state instead
	Checked bool   `json:"checked,omitempty"` // the teacher has said that it is a student of its own
	// Lockout is set while the key must not work. The merges say so too, but losing them must not let a lost phone back in.
	Lockout lockout `json:"lockout,omitempty"`
}

var rowID = regexp.MustCompile(`^[0-9a-f]{24}$`)

func rowName(id string) string { return "student." + id }

// rowOf returns the ID of the row that a key gets when it joins with the code.
func (c *class) rowOf(key string) string { return hex.EncodeToString(hash(c.id + " " + key)[:12]) }

// row returns errNoStudent for a row that doesn't exist or is being deleted.
func (c *class) row(ctx context.Context, id string) (row, error) {
	if r, ok := c.rows[id]; ok {
		return r, nil
	}
	if !rowID.MatchString(id) || slices.Contains(c.merges.Deleting, id) {
		return row{}, errNoStudent
	}
	r, err := read[row](ctx, c, rowName(id))
	if errors.Is(err, journal.ErrNothing) {
		err = errNoStudent
	}
	return r, err
}

// readRows sets c.rows, and returns their IDs in the order in which they joined.
func (c *class) readRows(ctx context.Context) ([]string, error) {
	if c.rows != nil {
		return c.order, nil
	}
	rows, err := readAll[row](ctx, c, rowName("*"))
	if err != nil {
		return nil, err
	}
	for _, id := range c.merges.Deleting {
		delete(rows, id)
	}
	c.rows = rows
	c.order = slices.SortedFunc(maps.Keys(rows), func(a, b string) int {
		return cmp.Or(cmp.Compare(rows[a].Joined, rows[b].Joined), cmp.Compare(a, b))
	})
	return c.order, nil
}

func (c *class) keepRow(ctx context.Context, id string, r row) error {
	c.rows = nil
	return c.put(ctx, rowName(id), r)
}

func (c *class) editRow(ctx context.Context, id string, edit func(*row) error) error {
	r, err := c.row(ctx, id)
	if err == nil {
		err = edit(&r)
	}
	if err != nil {
		return err
	}
	return c.keepRow(ctx, id, r)
}

// An identity is the row of a student's key, and that of their student.
type identity struct {
	id           string // of own
	own, student row
}

// identify refuses a key that has no row, or is locked out. hint is the student's ID, if the request has one.
func (c *class) identify(ctx context.Context, key, hint string) (who identity, err error) {
	who.id, who.own, err = c.findRow(ctx, key, hint)
	who.student = who.own
	if student := c.merges.studentOf(who.id); err == nil && student != who.id {
		who.student, err = c.row(ctx, student)
	}
	if err != nil || !opens(key, who.own.KeyHash) || who.own.Lockout != "" || c.merges.isLost(who.id) {
		return identity{}, cmp.Or(ignore(err, errNoStudent), errStudentKey)
	}
	return who, nil
}

func (c *class) MemberWith(ctx context.Context, key, hint string) (assignments.Member, string, error) {
	who, err := c.identify(ctx, key, hint)
	if who.student.State != Admitted {
		return assignments.Member{}, "", cmp.Or(err, errNotAdmitted)
	}
	return c.asMember(c.merges.studentOf(who.id), who.student), who.id, nil
}

func (c *class) LostRows(ctx context.Context) ([]string, error) {
	ids, err := c.lost(ctx, rowName("*"))
	for i, name := range ids {
		ids[i] = strings.TrimPrefix(name, rowName(""))
	}
	return ids, err
}

// member returns an admitted student by their ID.
func (c *class) member(ctx context.Context, id string) (assignments.Member, error) {
	r, err := c.row(ctx, id)
	if !c.isStudent(id, r) {
		return assignments.Member{}, cmp.Or(err, errNoStudent)
	}
	return c.asMember(id, r), nil
}

func (c *class) Members(ctx context.Context) (all []assignments.Member, _ error) {
	ids, err := c.readRows(ctx)
	for _, id := range ids {
		if c.isStudent(id, c.rows[id]) {
			all = append(all, c.asMember(id, c.rows[id]))
		}
	}
	return all, err
}

func (c *class) RowsOf(student string) []string { return c.merges.rowsOf(student) }

func (c *class) isStudent(id string, r row) bool {
	return r.State == Admitted && c.merges.studentOf(id) == id
}

func (c *class) asMember(id string, r row) assignments.Member {
	return assignments.Member{Student: id, Name: r.Name, Joined: r.Joined, Rows: c.RowsOf(id)}
}

// studentsByRow returns the student that each admitted row belongs to.
func (c *class) studentsByRow(ctx context.Context) (map[string]string, error) {
	members, err := c.Members(ctx)
	students := map[string]string{}
	for _, m := range members {
		for _, id := range m.Rows {
			students[id] = m.Student
		}
	}
	return students, err
}
