package classes

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"slices"
	"strings"

	"github.com/google/uuid"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/rooms/journal"
)

// These methods handle the requests of package assignments that change a class. A joinable assignment is one that its class was made
// with. Its link admits students by name, and its teacher can manage them without the class's page.

func (c *class) Joining(assignment string) (joinable, locked bool) {
	joinable = assignment == c.Joinable
	return joinable, joinable && !c.isOpen()
}

// nameAfter returns the name of a class that is made for one assignment.
func nameAfter(title string) string {
	name, err := assignments.CleanName(shorten(title, assignments.NameMax))
	if err != nil {
		return "Homework"
	}
	return name
}

// CreateAssignment stores a new class with one joinable assignment, whose deadline is the end of its term.
func (s Store) CreateAssignment(ctx context.Context, r assignments.Request) (assignments.Created, error) {
	created := assignments.Created{Key: rand.Text()}
	m, _ := s.Assignments.Materials(r.Work) // Create refuses other work
	c := &class{store: s, id: uuid.NewString()}
	c.settings = settings{Name: nameAfter(m.Title), KeyHash: hash(created.Key), Created: c.now(), TermEnds: r.Due, Open: new(true),
		Joinable: uuid.NewString()}
	err := s.Journal.Update(ctx, Owner(c.id), func(ctx context.Context) (err error) {
		created.About, err = c.assignments().Create(ctx, c.id, c.Joinable, r)
		if err == nil {
			err = c.create(ctx)
		}
		if err != nil {
			return err
		}
		return c.keepHomework(ctx, c.Joinable)
	})
	return created, err
}

// updateAssignment is like update for the class of an assignment that hasn't expired.
func (s Store) updateAssignment(ctx context.Context, id string, change func(context.Context, *class) error) error {
	classID, err := s.Assignments.ClassOf(ctx, id)
	if err != nil {
		return err
	}
	return asAssignments(s.update(ctx, classID, s.stored(classID), func(ctx context.Context, c *class) error {
		if _, err := c.assignments().About(ctx, assignments.Request{ID: id}); err != nil {
			return err
		}
		return change(ctx, c)
	}))
}

// teachAssignment is like updateAssignment for a request that needs the teacher's key.
func (s Store) teachAssignment(ctx context.Context, r assignments.Request, change func(context.Context, *class) error) error {
	return s.updateAssignment(ctx, r.ID, func(ctx context.Context, c *class) error {
		if !c.TaughtWith(r.Key) {
			return assignments.ErrTeacherKey
		}
		return change(ctx, c)
	})
}

// JoinAssignment admits a student to the class of a joinable assignment. With the same name and key, it returns the existing one.
func (s Store) JoinAssignment(ctx context.Context, r assignments.Request) (own assignments.Own, _ error) {
	name, errName := assignments.CleanName(r.Name)
	if err := cmp.Or(errName, assignments.CheckNewKey(r.Key)); err != nil {
		return own, err
	}
	err := s.updateAssignment(ctx, r.ID, func(ctx context.Context, c *class) error {
		if r.ID != c.Joinable {
			return errJoinClass
		}
		id, err := c.joinByName(ctx, name, r.Key)
		if err != nil {
			return err
		}
		m, _, err := c.MemberWith(ctx, r.Key, id)
		if err == nil {
			own, err = c.assignments().Receipts(ctx, r.ID, m)
		}
		return err
	})
	return own, err
}

// joinByName returns the ID of the key's row. A new one is derived from the name, which makes names unique.
func (c *class) joinByName(ctx context.Context, name, key string) (string, error) {
	if _, err := c.row(ctx, c.rowOf(key)); !errors.Is(err, errNoStudent) { // it has joined with the code
		return c.rowOf(key), err
	}
	id := hex.EncodeToString(hash(c.Joinable + " " + c.store.Skeleton(name))[:12])
	existing, err := read[row](ctx, c, rowName(id))
	switch {
	case err == nil && opens(key, existing.KeyHash):
		return id, nil
	case err == nil && strings.EqualFold(existing.Name, name):
		return "", errTaken
	case err == nil:
		return "", errLookalike
	case errors.Is(err, journal.ErrLost): // its work and grades remain, so only its own key gets it back
		if keyed, err := c.keyedRow(ctx, key); keyed != id {
			return "", cmp.Or(err, errTaken)
		}
	case !errors.Is(err, journal.ErrNothing):
		return "", err
	case !c.isOpen():
		return "", errLocked
	}
	if err := cmp.Or(c.store.Space.SpaceForNew(), c.hasPlaceFor(ctx, Admitted)); err != nil {
		return "", err
	}
	joining := row{Name: name, Joined: c.now(), KeyHash: hash(key), Digits: newDigits(), State: Admitted}
	if err := c.keepKeyedRow(ctx, id, joining); err != nil || !slices.Contains(c.Nameless, id) {
		return id, err
	}
	c.Nameless = slices.DeleteFunc(c.Nameless, func(other string) bool { return other == id })
	return id, c.keepSettings(ctx)
}

// ChangeAssignment sets the deadline. For a joinable assignment, it also postpones the deletion, and locks or unlocks it.
func (s Store) ChangeAssignment(ctx context.Context, r assignments.Request) (assignments.Roster, error) {
	err := s.teachAssignment(ctx, r, func(ctx context.Context, c *class) error {
		if r.Due != 0 || r.Close {
			if err := c.addNews(ctx); err != nil {
				return err
			}
		}
		switch {
		case r.ID == c.Joinable:
			return c.changeJoinable(ctx, r)
		case r.Locked != nil, r.Deletes != 0:
			return errClassDecides
		}
		return c.assignments().Reschedule(ctx, r)
	})
	if err != nil {
		return assignments.Roster{}, err
	}
	return s.Assignments.Roster(ctx, r)
}

func (c *class) changeJoinable(ctx context.Context, r assignments.Request) error {
	c.TermEnds = max(c.TermEnds, r.Due)
	if err := c.assignments().Reschedule(ctx, r); err != nil {
		return err
	}
	c.Deletes = max(c.Deletes, r.Deletes)
	if r.Locked != nil {
		c.Open = new(!*r.Locked)
	}
	return c.keepSettings(ctx)
}

// Relink gives a student of a joinable assignment a new key. All of their old ones stop working.
func (s Store) Relink(ctx context.Context, r assignments.Request) (assignments.Link, error) {
	link := assignments.Link{ID: r.ID, Student: r.Student, Key: rand.Text()}
	return link, s.teachAssignment(ctx, r, func(ctx context.Context, c *class) error {
		if r.ID != c.Joinable {
			return errClassDecides
		}
		m, err := c.member(ctx, r.Student)
		if err != nil {
			return cmp.Or(ignore(err, errNoStudent), errNotAssigned)
		}
		return c.replaceKeys(ctx, m, link.Key)
	})
}

func (c *class) replaceKeys(ctx context.Context, m assignments.Member, key string) error {
	for _, id := range m.Rows {
		r, err := c.row(ctx, id)
		if errors.Is(err, errNoStudent) { // it is lost
			continue
		}
		if err := cmp.Or(err, c.forgetKey(ctx, id)); err != nil {
			return err
		}
		if id == m.Student {
			r.KeyHash, r.Lockout = hash(key), ""
			err = c.keepKeyedRow(ctx, id, r)
		} else {
			r.KeyHash = nil
			err = c.keepRow(ctx, id, r)
			c.merges.Rows[id] = merge{Into: c.merges.Rows[id].Into} // or it might lock out the new key
		}
		if err != nil {
			return err
		}
	}
	return c.keepMerges(ctx)
}

// RemoveFromAssignment deletes a student from the class of a joinable assignment.
func (s Store) RemoveFromAssignment(ctx context.Context, r assignments.Request) (assignments.Roster, error) {
	err := s.teachAssignment(ctx, r, func(ctx context.Context, c *class) error {
		switch {
		case r.ID != c.Joinable:
			return errClassDecides
		case !rowID.MatchString(r.Student):
			return errNotAssigned
		}
		return c.remove(ctx, r.Student)
	})
	if err != nil {
		return assignments.Roster{}, err
	}
	return s.Assignments.Roster(ctx, r)
}

// DeleteAssignment deletes an assignment with its work and grades.
func (s Store) DeleteAssignment(ctx context.Context, r assignments.Request) (done struct{}, _ error) {
	return done, s.teachAssignment(ctx, r, func(ctx context.Context, c *class) error { return c.deleteAssignment(ctx, r.ID) })
}

// deleteAssignment also deletes a class that was made for the assignment and has nothing else, so that no student's name remains.
func (c *class) deleteAssignment(ctx context.Context, id string) error {
	homework, errAssigned := c.homeworkIDs(ctx)
	meetings, errHeld := c.meetingIDs(ctx)
	if err := errors.Join(errAssigned, errHeld); err != nil {
		return err
	}
	if id == c.Joinable && len(homework) == 1 && len(meetings) == 0 {
		return c.discard(ctx)
	}
	return c.dropHomework(ctx, id)
}
