package classes

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"quorumlab/server/internal/coursework/assignments"
)

// A flood is many joins by one person who has the code. With made-up names it looks just like a lecture hall behind one address, so the
// server doesn't refuse it. Instead it keeps places in the queue for other addresses, and the teacher can undo the joins.

// ReservedMax is how many people can wait beyond WaitingMax, or wait for a place in a full class. See [Store.MayUseReserve].
const ReservedMax = 50

var errNoSince = malformed("Choose the first join to undo.")

// placeFor returns the state in which a new row fits.
func (c *class) placeFor(ctx context.Context, wanted State) (State, error) {
	full := c.hasPlaceFor(ctx, wanted)
	if _, isFull := errors.AsType[assignments.Refusal](full); !isFull || !c.store.MayUseReserve {
		return wanted, full
	}
	ids, err := c.readRows(ctx)
	waiting := slices.DeleteFunc(slices.Clone(ids), func(id string) bool { return !c.waits(id) })
	if len(waiting) >= WaitingMax+ReservedMax {
		return wanted, full
	}
	return Waiting, err
}

// Idle are the students and requests that undo-joins would remove, in the order in which they joined.
type Idle struct {
	Rows []Row `json:"rows"`
}

// IdleJoins lists those whom UndoJoins would remove now.
func (s Store) IdleJoins(ctx context.Context, r Request) (Idle, error) {
	_, live, err := s.settled(ctx, s.taught(r))
	if err != nil {
		return Idle{}, err
	}
	rows, err := view(ctx, s, s.taught(r), func(c *class, ctx context.Context) ([]Row, error) { return c.idleBetween(ctx, r.Since, r.Until, live) })
	return Idle{rows}, err
}

// UndoJoins closes joining, and removes everyone who has joined or asked to between two times and is idle. Unlike Remove, it leaves
// no markers, so a real student among them can ask again with the same key.
func (s Store) UndoJoins(ctx context.Context, r Request) (Roster, error) {
	_, live, err := s.settled(ctx, s.taught(r))
	if err != nil {
		return Roster{}, err
	}
	return s.changeRoster(ctx, r, func(ctx context.Context, c *class) error {
		idle, err := c.idleBetween(ctx, r.Since, r.Until, live)
		if err != nil {
			return err
		}
		for _, row := range idle {
			if err := c.forgetKey(ctx, row.Student); err != nil {
				return err
			}
			if err := c.forget(ctx, rowName(row.Student)); err != nil {
				return err
			}
		}
		c.tellMeeting(s.Rooms.Recheck) // one of them may have entered after the room was inspected
		c.Open = new(false)
		return c.keepSettings(ctx)
	})
}

// idleBetween lists the students and requests whose row is all that the class has of them. Both times are inclusive, and an until of 0
// sets no limit.
func (c *class) idleBetween(ctx context.Context, since, until int64, live Room) ([]Row, error) {
	if since <= 0 {
		return nil, errNoSince
	}
	active, errActive := c.activeRows(ctx, live)
	ids, errRows := c.readRows(ctx)
	idle := []Row{}
	for _, id := range ids {
		r := c.rows[id]
		decided := r.Checked || r.State == Refused || r.Lockout != ""
		if r.Joined >= since && (until == 0 || r.Joined <= until) && !decided && !active[id] {
			idle = append(idle, Row{Student: id, Name: r.Name, Joined: r.Joined})
		}
	}
	return idle, errors.Join(errActive, errRows)
}

// activeRows returns the rows that have attended a meeting, have work, a comment or a grade, or are part of a merge.
func (c *class) activeRows(ctx context.Context, live Room) (map[string]bool, error) {
	here, errHere := c.rowsByNumber(ctx, c.Live, live)
	meetings, errHeld := c.meetings(ctx)
	grades, errGraded := c.names(ctx, gradeName("*", "*"))
	homework, errAssigned := c.homeworkIDs(ctx)
	if err := errors.Join(errHere, errHeld, errGraded, errAssigned); err != nil {
		return nil, err
	}
	active := map[string]bool{}
	add := func(rows ...string) {
		for _, id := range rows {
			active[id] = true
		}
	}
	add(slices.Collect(maps.Values(here))...)
	for _, m := range meetings {
		add(m.Present...)
	}
	for _, name := range grades {
		add(strings.Split(name, ".")[1])
	}
	for id, m := range c.merges.Rows {
		add(id, m.Into)
	}
	for _, id := range homework {
		rows, err := c.store.Assignments.RowsWithWork(ctx, id)
		if err != nil {
			return nil, err
		}
		add(rows...)
	}
	return active, nil
}
