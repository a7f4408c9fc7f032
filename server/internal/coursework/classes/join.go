package classes

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"

	"quorumlab/server/internal/coursework/assignments"
)

// Join adds a row for a key, unless it has one. The caller looks up the class by the request's code, and sets its ID.
func (s Store) Join(ctx context.Context, r Request) (Status, error) {
	c, err := s.byCode(ctx, r.ID, r.Code)
	name, errName := assignments.CleanName(r.Name)
	if err := cmp.Or(err, errName, assignments.CheckNewKey(r.Key)); err != nil {
		return Status{}, err
	}
	if _, err := c.settle(ctx); err != nil { // the end of the first meeting closes joining
		return Status{}, err
	}
	joining := row{Name: name, Joined: c.now(), KeyHash: hash(r.Key), Digits: fmt.Sprintf("%04d", rand.N(10_000)), State: Waiting}
	if c.isOpen() {
		joining.State = Admitted
	}
	if err := c.addRow(ctx, c.rowOf(r.Key), joining); err != nil {
		return Status{}, err
	}
	return c.status(ctx, r.Key)
}

func (c *class) addRow(ctx context.Context, id string, joining row) error {
	defer c.store.Locks.lock(c.id)()
	_, err := update(ctx, c, rowName(id), func(d *document[row]) error {
		if d.revision != 0 { // a repeated request, or a deleted student's key
			return errUnchanged
		}
		d.value = joining
		return cmp.Or(c.store.Space.SpaceForNew(), c.makePlace(ctx, joining.State))
	})
	return err
}

// makePlace returns why no row in that state can be added. While joining is open it reads no rows, until the class is nearly full.
func (c *class) makePlace(ctx context.Context, state State) error {
	rows, err := c.store.Journal.Count(ctx, Owner(c.id), rowName("*"))
	surelyFits := state == Admitted && rows < StudentsMax
	if err != nil || surelyFits {
		return err
	}
	all, err := c.roster(ctx)
	waiting := 0
	for _, request := range all.Requests {
		if !request.Admitted {
			waiting++
		}
	}
	switch {
	case err != nil:
		return err
	case state == Admitted && len(all.Students) >= StudentsMax:
		return errStudents
	case state == Waiting && waiting >= WaitingMax:
		return errWaiting
	case rows < rowsMax:
		return nil
	}
	for id, r := range c.rows { // strangers must not use up the class's rows
		if r.State == Refused {
			return c.forget(ctx, rowName(id))
		}
	}
	return errRows
}

// Status tells a student whether they are admitted, and whether the class is meeting.
func (s Store) Status(ctx context.Context, r Request) (Status, error) {
	c, err := s.current(ctx, r.ID)
	if err != nil {
		return Status{}, err
	}
	return c.status(ctx, r.Key)
}

func (c *class) status(ctx context.Context, key string) (Status, error) {
	own, student, err := c.identify(ctx, key)
	if err != nil {
		return Status{}, err
	}
	status := Status{ID: c.id, ClassName: c.Name, State: student.State, Name: student.Name, Digits: own.Digits}
	if status.State != Admitted {
		return status, nil
	}
	_, err = c.settle(ctx)
	status.Student = c.merges.studentOf(c.rowOf(key))
	status.About = new(c.about())
	return status, err
}
