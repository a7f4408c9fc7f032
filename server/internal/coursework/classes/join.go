package classes

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/rooms/journal"
)

// Join adds a row for a key, unless it has one. The caller looks up the class by the request's code, and sets its ID.
func (s Store) Join(ctx context.Context, r Request) (Status, error) {
	_, _, err := s.settled(ctx, s.byCode(r.ID, r.Code)) // the end of the first meeting closes joining
	name, errName := assignments.CleanName(r.Name)
	if err := cmp.Or(err, errName, assignments.CheckNewKey(r.Key)); err != nil {
		return Status{}, err
	}
	var status Status
	err = s.update(ctx, r.ID, s.byCode(r.ID, r.Code), func(ctx context.Context, c *class) error {
		err := c.join(ctx, name, r.Key)
		if err == nil {
			status, err = c.status(ctx, r.Key)
		}
		return err
	})
	return status, err
}

func (c *class) join(ctx context.Context, name, key string) error {
	if _, _, err := c.findRow(ctx, key, ""); !errors.Is(err, errNoStudent) { // a repeated request
		return err
	}
	id := c.rowOf(key)
	_, err := read[row](ctx, c, rowName(id))
	if errors.Is(err, journal.ErrDeleted) { // a deleted student's key stays locked out
		return errStudentKey
	}
	if !errors.Is(err, journal.ErrNothing) {
		return err
	}
	joining := row{Name: name, Joined: c.now(), KeyHash: hash(key), Digits: newDigits(), State: Waiting}
	if c.isOpen() {
		joining.State = Admitted
	}
	joining.State, err = c.placeFor(ctx, joining.State)
	if err := cmp.Or(c.store.Space.SpaceForNew(), err); err != nil {
		return err
	}
	return c.keepRow(ctx, id, joining)
}

func newDigits() string { return fmt.Sprintf("%04d", rand.N(10_000)) }

// hasPlaceFor returns why no row in that state can be added. While joining is open it reads no rows, until the class is nearly full.
func (c *class) hasPlaceFor(ctx context.Context, state State) error {
	if state == Admitted {
		names, err := c.names(ctx, rowName("*"))
		if err != nil || len(names) < StudentsMax {
			return err
		}
		return c.hasPlaces(ctx, 1)
	}
	ids, err := c.readRows(ctx)
	waiting := 0
	for _, id := range ids {
		if c.waits(id) {
			waiting++
		}
	}
	if waiting >= WaitingMax {
		return errWaiting
	}
	return err
}

// waits reports whether a row of c.rows is waiting to be admitted.
func (c *class) waits(id string) bool {
	return c.rows[id].State == Waiting && c.merges.studentOf(id) == id
}

// Status tells a student whether they are admitted, and whether the class is meeting.
func (s Store) Status(ctx context.Context, r Request) (Status, error) {
	return viewAsStudent(ctx, s, r, func(_ *class, _ context.Context, status Status) (Status, error) { return status, nil })
}

// viewAsStudent is like view, with the status of the request's key. If the class's meeting has ended, it records that first.
func viewAsStudent[T any](ctx context.Context, s Store, r Request, read func(*class, context.Context, Status) (T, error)) (result T, _ error) {
	if _, _, err := s.settled(ctx, s.current(r.ID)); err != nil {
		return result, err
	}
	return view(ctx, s, s.current(r.ID), func(c *class, ctx context.Context) (T, error) {
		status, err := c.status(ctx, r.Key)
		if err != nil {
			return result, err
		}
		return read(c, ctx, status)
	})
}

func (c *class) status(ctx context.Context, key string) (Status, error) {
	who, err := c.identify(ctx, key, "")
	if err != nil {
		return Status{}, err
	}
	status := Status{ID: c.id, ClassName: c.Name, State: who.student.State, Name: who.student.Name, Digits: who.own.Digits}
	if status.State != Admitted {
		return status, nil
	}
	status.Student = c.merges.studentOf(who.id)
	status.About = new(c.about())
	return status, nil
}
