package classes

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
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
func (m meeting) isSaved() bool { return m.Saved && !m.lostColumn }

// taughtMeeting reads the request's class and meeting for the teacher, outside any transaction.
func (s Store) taughtMeeting(ctx context.Context, r Request) (meeting, error) {
	c, _, err := s.settled(ctx, s.taught(r))
	if err != nil {
		return meeting{}, err
	}
	return c.meeting(ctx, r.Meeting)
}

// SaveColumn stores one column of a meeting that has ended.
func (s Store) SaveColumn(ctx context.Context, r Request) (done struct{}, _ error) {
	m, err := s.taughtMeeting(ctx, r)
	switch {
	case err != nil, m.isSaved():
		return done, err
	case m.Ended == 0:
		return done, errNotEnded
	case r.Index < 0 || r.Index >= columnsMax:
		return done, errColumns
	}
	if err := s.Rooms.End(ctx, m.ID); err != nil { // so that no participant is missing
		return done, err
	}
	room, err := s.Rooms.Inspect(ctx, m.ID)
	if err != nil {
		return done, err
	}
	return done, s.update(ctx, r.ID, s.taught(r), func(ctx context.Context, c *class) error { return c.saveColumn(ctx, r, room) })
}

func (c *class) saveColumn(ctx context.Context, r Request, room Room) error {
	rows, err := c.rowsByNumber(ctx, r.Meeting, room)
	if err != nil {
		return err
	}
	column := r.Column
	column.Cells, column.Later = map[string]Cell{}, nil
	for p, row := range rows {
		if cell, ok := r.Column.Cells[strconv.Itoa(p)]; ok {
			column.Cells[row] = cell
		}
	}
	packed, err := pack(column)
	if err := cmp.Or(err, c.store.Space.SpaceInReserve(len(packed))); err != nil {
		return err
	}
	return c.put(ctx, columnName(r.Meeting, strconv.Itoa(r.Index)), packed)
}

// SaveMeeting notes that all of a meeting's columns are stored.
func (s Store) SaveMeeting(ctx context.Context, r Request) (done struct{}, _ error) {
	if _, err := s.taughtMeeting(ctx, r); err != nil {
		return done, err
	}
	return done, s.update(ctx, r.ID, s.taught(r), func(ctx context.Context, c *class) error {
		m, err := c.meeting(ctx, r.Meeting)
		switch {
		case err != nil, m.Saved:
			return err
		case m.Ended == 0:
			return errNotEnded
		case r.Columns < 0 || r.Columns > columnsMax:
			return errColumns
		}
		columns, err := c.columns(ctx, m.ID, r.Columns)
		if err != nil || len(columns) < r.Columns {
			return cmp.Or(err, errUnsaved)
		}
		m.Saved, m.Columns, m.Headline = true, r.Columns, shorten(r.Headline, titleMax)
		return c.put(ctx, meetingName(m.ID), m)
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
	m, err := s.taughtMeeting(ctx, r)
	var room Room
	if err == nil && (!m.isSaved() || r.Participants) {
		room, err = s.Rooms.Inspect(ctx, m.ID)
	}
	if err := ignore(err, ErrRoomGone); err != nil {
		return Results{}, err
	}
	return view(ctx, s, s.taught(r), func(c *class, ctx context.Context) (Results, error) {
		students, errRoster := c.studentsByRow(ctx)
		columns, errRead := c.columns(ctx, m.ID, m.Columns)
		rows, errRows := c.rowsByNumber(ctx, m.ID, room)
		for i, column := range columns {
			columns[i] = m.byStudent(column, students)
		}
		all := Results{Columns: columns, Participants: map[int]string{}}
		for p, row := range rows {
			if students[row] != "" {
				all.Participants[p] = students[row]
			}
		}
		return all, errors.Join(errRoster, errRead, errRows)
	})
}

// byStudent gives each student the cell of the device that entered first. A merged student's other cells go to Later.
func (m meeting) byStudent(column Column, students map[string]string) Column {
	byRow := column.Cells
	column.Cells, column.Later = make(map[string]Cell, len(byRow)), map[string][]Cell{}
	for _, row := range m.Present {
		cell, ok := byRow[row]
		student := students[row]
		if !ok || student == "" {
			continue
		}
		if _, hasCell := column.Cells[student]; !hasCell {
			column.Cells[student] = cell
		} else if column.Scoring != nil {
			column.Later[student] = append(column.Later[student], cell)
		}
	}
	return column
}

// eraseFromResults removes rows from a meeting's columns and attendance.
func (c *class) eraseFromResults(ctx context.Context, id string, rows []string) error {
	stored, err := readAll[packedColumn](ctx, c, columnName(id, "*"))
	if err != nil {
		return err
	}
	for index, packed := range stored {
		if err := c.eraseFromColumn(ctx, columnName(id, index), packed, rows); err != nil {
			return err
		}
	}
	return ignore(c.editMeeting(ctx, id, func(m *meeting) {
		m.Present = slices.DeleteFunc(m.Present, func(row string) bool { return slices.Contains(rows, row) })
	}), errNoMeeting)
}

func (c *class) eraseFromColumn(ctx context.Context, name string, packed packedColumn, rows []string) error {
	column, err := packed.unpack()
	cells := len(column.Cells)
	for _, row := range rows {
		delete(column.Cells, row)
	}
	if err != nil || len(column.Cells) == cells {
		return err
	}
	packed, err = pack(column)
	if err != nil {
		return err
	}
	return c.put(ctx, name, packed)
}
