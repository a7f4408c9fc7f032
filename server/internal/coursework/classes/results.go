package classes

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strconv"
)

func columnName(meeting, index string) string { return "column." + meeting + "." + index }

// A packedColumn is a Column as gzipped JSON. Its cells repeat each other, and a full class's cells might not fit otherwise.
type packedColumn []byte

func pack(column Column) (packedColumn, error) {
	var packed bytes.Buffer
	w := gzip.NewWriter(&packed)
	err := json.NewEncoder(w).Encode(column)
	err = errors.Join(err, w.Close())
	return packed.Bytes(), err
}

func (p packedColumn) unpack() (column Column, _ error) {
	r, err := gzip.NewReader(bytes.NewReader(p))
	if err == nil {
		err = json.NewDecoder(r).Decode(&column)
	}
	return column, err
}

// isSaved is false again if the store loses a column, so that the teacher's page saves it again while the room lasts.
func (c *class) isSaved(m meeting) bool {
	return m.Saved && !c.store.Journal.Lost(Owner(c.id), columnName(m.ID, "*"))
}

// taughtMeeting reads the request's class and meeting for the teacher.
func (s Store) taughtMeeting(ctx context.Context, r Request) (*class, meeting, error) {
	c, err := s.taught(ctx, r)
	if err == nil {
		_, err = c.settle(ctx)
	}
	if err != nil {
		return nil, meeting{}, err
	}
	m, err := c.meeting(ctx, r.Meeting)
	return c, m, err
}

// participants returns the rows in a meeting's room, by participant number.
func (c *class) participants(ctx context.Context, meeting string) (map[int]string, error) {
	room, err := c.store.Rooms.Inspect(ctx, meeting)
	if err != nil {
		return nil, err
	}
	return c.rowsByNumber(ctx, meeting, room)
}

// SaveColumn stores one column of a meeting that has ended.
func (s Store) SaveColumn(ctx context.Context, r Request) (done struct{}, _ error) {
	c, m, err := s.taughtMeeting(ctx, r)
	switch {
	case err != nil, c.isSaved(m):
		return done, err
	case m.Ended == 0:
		return done, errNotEnded
	case r.Index < 0 || r.Index >= columnsMax:
		return done, errColumns
	}
	if err := s.Rooms.End(ctx, m.ID); err != nil { // so that no participant is missing
		return done, err
	}
	rows, err := c.participants(ctx, m.ID)
	if err != nil {
		return done, err
	}
	column := r.Column
	column.Cells = map[string]Cell{}
	for p, row := range rows {
		if cell, ok := r.Column.Cells[strconv.Itoa(p)]; ok {
			column.Cells[row] = cell
		}
	}
	packed, err := pack(column)
	if err := cmp.Or(err, s.Space.SpaceInReserve(len(packed))); err != nil {
		return done, err
	}
	return done, put(ctx, c, columnName(m.ID, strconv.Itoa(r.Index)), packed)
}

// SaveMeeting notes that all of a meeting's columns are stored.
func (s Store) SaveMeeting(ctx context.Context, r Request) (done struct{}, _ error) {
	c, m, err := s.taughtMeeting(ctx, r)
	switch {
	case err != nil, m.Saved:
		return done, err
	case m.Ended == 0:
		return done, errNotEnded
	case r.Columns < 0 || r.Columns > columnsMax:
		return done, errColumns
	}
	columns, err := c.columns(ctx, m.ID, r.Columns)
	if err != nil || len(columns) < r.Columns {
		return done, cmp.Or(err, errUnsaved)
	}
	if err := c.eraseFromResults(ctx, m.ID); err != nil { // a student may have been deleted while a column was in flight
		return done, err
	}
	return done, c.editMeeting(ctx, m.ID, func(m *meeting) error {
		m.Saved, m.Columns, m.Headline = true, r.Columns, shorten(r.Headline)
		return nil
	})
}

// columns returns a meeting's first n columns, without any that are missing.
func (c *class) columns(ctx context.Context, meeting string, n int) ([]Column, error) {
	stored, err := readAll[packedColumn](ctx, c, columnName(meeting, "*"))
	columns := []Column{}
	for i := range n {
		if packed, ok := stored[strconv.Itoa(i)]; ok {
			column, errColumn := packed.unpack()
			err = errors.Join(err, errColumn)
			columns = append(columns, column)
		}
	}
	return columns, err
}

// Results returns a meeting's results by student.
func (s Store) Results(ctx context.Context, r Request) (Results, error) {
	c, m, err := s.taughtMeeting(ctx, r)
	if err != nil {
		return Results{}, err
	}
	students, errRoster := c.studentsByRow(ctx)
	columns, errRead := c.columns(ctx, m.ID, m.Columns)
	if err := errors.Join(errRoster, errRead); err != nil {
		return Results{}, err
	}
	for i, column := range columns {
		columns[i].Cells = m.byStudent(column.Cells, students)
	}
	all := Results{Columns: columns, Participants: map[int]string{}}
	if c.isSaved(m) && !r.Participants {
		return all, nil
	}
	rows, err := c.participants(ctx, m.ID)
	for p, row := range rows {
		if students[row] != "" {
			all.Participants[p] = students[row]
		}
	}
	return all, ignore(err, ErrRoomGone)
}

// byStudent gives each student one cell. If they answered on two devices before a merge, the one that entered first counts.
func (m meeting) byStudent(cells map[string]Cell, students map[string]string) map[string]Cell {
	chosen := make(map[string]Cell, len(cells))
	for _, row := range slices.Backward(m.Present) {
		if cell, ok := cells[row]; ok && students[row] != "" {
			chosen[students[row]] = cell
		}
	}
	return chosen
}

// eraseFromResults removes the rows that no longer exist from the attendance and the columns of a meeting that has ended.
func (c *class) eraseFromResults(ctx context.Context, id string) error {
	_, errRoster := c.readRows(ctx)
	stored, errRead := readAll[packedColumn](ctx, c, columnName(id, "*"))
	if err := errors.Join(errRoster, errRead); err != nil {
		return err
	}
	isDeleted := func(row string) bool { return c.rows[row].State == "" }
	for index := range stored {
		_, err := update(ctx, c, columnName(id, index), func(d *document[packedColumn]) error {
			column, err := d.value.unpack()
			cells := len(column.Cells)
			maps.DeleteFunc(column.Cells, func(row string, _ Cell) bool { return isDeleted(row) })
			if err != nil || len(column.Cells) == cells {
				return cmp.Or(err, errUnchanged)
			}
			d.value, err = pack(column)
			return err
		})
		if err != nil {
			return err
		}
	}
	return c.editMeeting(ctx, id, func(m *meeting) error {
		if !slices.ContainsFunc(m.Present, isDeleted) {
			return errUnchanged
		}
		m.Present = slices.DeleteFunc(m.Present, isDeleted)
		return nil
	})
}
