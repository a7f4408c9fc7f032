package classes

import (
	"context"

	"quorumlab/server/internal/coursework/assignments"
)

// Roster lists the students, and those whom the teacher has to decide about.
func (s Store) Roster(ctx context.Context, r Request) (Roster, error) {
	return s.changeRoster(ctx, r, func(*class) error { return nil })
}

// changeRoster does something as the teacher, and returns the roster afterward.
func (s Store) changeRoster(ctx context.Context, r Request, change func(*class) error) (Roster, error) {
	c, err := s.taught(ctx, r)
	if err == nil {
		_, err = c.settle(ctx)
	}
	if err == nil {
		err = change(c)
	}
	if err != nil {
		return Roster{}, err
	}
	return c.roster(ctx)
}

func (c *class) roster(ctx context.Context) (Roster, error) {
	all := Roster{About: c.about(), Open: c.isOpen(), DeletesMax: c.deletesMax(), Students: []Student{}, Requests: []JoinRequest{}}
	ids, err := c.readRows(ctx)
	listed := func(id string) Row { return Row{Student: id, Name: c.rows[id].Name, Joined: c.rows[id].Joined} }
	skeleton := func(id string) string { return c.store.Assignments.Skeleton(c.rows[id].Name) }
	first := map[string]string{} // the first student who has used each name
	for _, id := range ids {
		if !c.isStudent(id, c.rows[id]) {
			continue
		}
		student := Student{Row: listed(id)}
		for _, other := range c.RowsOf(id) {
			if name := skeleton(other); first[name] == "" {
				first[name] = id
			}
			if other != id {
				student.Merged = append(student.Merged, listed(other))
			}
		}
		all.Students = append(all.Students, student)
	}
	for _, id := range ids {
		r, namesake := c.rows[id], first[skeleton(id)]
		waits := r.State == Waiting && c.merges.studentOf(id) == id
		mayBeDuplicate := c.isStudent(id, r) && !r.Checked && namesake != id
		if waits || mayBeDuplicate {
			all.Requests = append(all.Requests, JoinRequest{Row: listed(id), Digits: r.Digits, Namesake: namesake, Admitted: !waits})
		}
	}
	return all, err
}

// hasPlaces returns errStudents unless that many more students fit.
func (c *class) hasPlaces(ctx context.Context, more int) error {
	members, err := c.Members(ctx)
	if len(members)+more > StudentsMax {
		return errStudents
	}
	return err
}

// Admit makes a row a student of its own.
func (s Store) Admit(ctx context.Context, r Request) (Roster, error) {
	return s.changeRoster(ctx, r, func(c *class) error {
		defer s.Locks.lock(c.id)()
		return c.editRow(ctx, r.Student, func(asking *row) error {
			wasAdmitted := asking.State == Admitted
			asking.State, asking.Checked = Admitted, true
			if wasAdmitted {
				return nil
			}
			return c.hasPlaces(ctx, 1)
		})
	})
}

// Refuse turns down someone who is waiting.
func (s Store) Refuse(ctx context.Context, r Request) (Roster, error) {
	return s.changeRoster(ctx, r, func(c *class) error {
		return c.editRow(ctx, r.Student, func(asking *row) error {
			if asking.State == Admitted || c.merges.studentOf(r.Student) != r.Student {
				return errNotWaiting
			}
			asking.State = Refused
			return nil
		})
	})
}

// Rename changes a student's name. Rooms that they have already entered keep the old one.
func (s Store) Rename(ctx context.Context, r Request) (Roster, error) {
	return s.changeRoster(ctx, r, func(c *class) error {
		return c.editRow(ctx, r.Student, func(student *row) (err error) {
			student.Name, err = assignments.CleanName(r.Name)
			return err
		})
	})
}
