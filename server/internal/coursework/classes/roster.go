package classes

import (
	"cmp"
	"context"
	"slices"

	"quorumlab/server/internal/coursework/assignments"
)

// Roster lists the students, and those whom the teacher has to decide about.
func (s Store) Roster(ctx context.Context, r Request) (Roster, error) {
	if _, _, err := s.settled(ctx, s.taught(r)); err != nil {
		return Roster{}, err
	}
	return view(ctx, s, s.taught(r), (*class).roster)
}

// changeRoster does something as the teacher, in one transaction, and returns the roster afterward.
func (s Store) changeRoster(ctx context.Context, r Request, change func(context.Context, *class) error) (Roster, error) {
	_, _, err := s.settled(ctx, s.taught(r))
	if err == nil {
		err = s.update(ctx, r.ID, s.taught(r), change)
	}
	if err != nil {
		return Roster{}, err
	}
	return view(ctx, s, s.taught(r), (*class).roster)
}

func (c *class) roster(ctx context.Context) (Roster, error) {
	all := Roster{About: c.about(), Open: c.isOpen(), DeletesMax: c.deletesMax(), Students: []Student{}, Requests: []JoinRequest{}}
	ids, err := c.readRows(ctx)
	listed := func(id string) Row { return Row{Student: id, Name: c.rows[id].Name, Joined: c.rows[id].Joined} }
	bySpelling := map[string][]string{} // the first two students who have used each, which is enough to tell one from several
	for _, id := range ids {
		if !c.isStudent(id, c.rows[id]) {
			continue
		}
		student := Student{Row: listed(id)}
		for _, other := range c.RowsOf(id) {
			if other != id {
				student.Merged = append(student.Merged, listed(other))
			}
			r, ok := c.rows[other]
			if !ok { // it is lost
				continue
			}
			student.Devices = append(student.Devices, r.Digits)
			for _, spelling := range c.store.spellings(r.Name) {
				if known := bySpelling[spelling]; len(known) < 2 && !slices.Contains(known, id) {
					bySpelling[spelling] = append(known, id)
				}
			}
		}
		all.Students = append(all.Students, student)
	}
	for _, id := range ids {
		r := c.rows[id]
		waits, unchecked := c.waits(id) || c.hasUnexplainedLockout(id), c.isStudent(id, r) && !r.Checked
		if !waits && !unchecked {
			continue
		}
		namesakes := c.earlierNamesakes(id, bySpelling)
		request := JoinRequest{Row: listed(id), Digits: r.Digits, Admitted: !waits}
		if len(namesakes) == 1 {
			request.Namesake = namesakes[0]
		}
		if waits || len(namesakes) > 0 {
			all.Requests = append(all.Requests, request)
		}
	}
	return all, err
}

// earlierNamesakes returns some students who have a row's name. If the row is a student's, they are only those who joined before it.
func (c *class) earlierNamesakes(id string, bySpelling map[string][]string) (namesakes []string) {
	for _, spelling := range c.store.spellings(c.rows[id].Name) {
		students := bySpelling[spelling]
		if own := slices.Index(students, c.merges.studentOf(id)); own >= 0 {
			students = students[:own]
		}
		namesakes = append(namesakes, students...)
	}
	slices.Sort(namesakes)
	return slices.Compact(namesakes)
}

// HandIns lists what a student has handed in, which helps the teacher tell namesakes apart.
func (s Store) HandIns(ctx context.Context, r Request) (HandIns, error) {
	return view(ctx, s, s.taught(r), func(c *class, ctx context.Context) (HandIns, error) {
		if _, err := c.member(ctx, r.Student); err != nil {
			return HandIns{}, err
		}
		handIns := []HandIn{}
		all, err := c.allHomework(ctx)
		for _, h := range all {
			work, err := c.receipts(ctx, h.ID, r.Student)
			if err != nil {
				return HandIns{}, err
			}
			if last := cmp.Or(work.Late, work.OnTime); last != nil {
				handIns = append(handIns, HandIn{Title: h.Title, At: last.At})
			}
		}
		return HandIns{handIns}, err
	})
}

// studentsMax allows for all who can join by an assignment's link, although a meeting has a seat fewer.
func (c *class) studentsMax() int {
	if c.Joinable != "" {
		return assignments.StudentsMax
	}
	return StudentsMax
}

// hasPlaces returns errStudents unless that many more students fit.
func (c *class) hasPlaces(ctx context.Context, more int) error {
	members, err := c.Members(ctx)
	if len(members)+more > c.studentsMax() {
		return limit("This class has reached its limit of %d students. The teacher can delete or merge some.", c.studentsMax())
	}
	return err
}

// Admit makes a row a separate student. It also lifts a lockout whose merge was lost.
func (s Store) Admit(ctx context.Context, r Request) (Roster, error) {
	return s.changeRoster(ctx, r, func(ctx context.Context, c *class) error {
		return c.editRow(ctx, r.Student, func(asking *row) error {
			wasAdmitted := asking.State == Admitted
			asking.State, asking.Checked = Admitted, true
			if !c.merges.isLost(r.Student) {
				asking.Lockout = ""
			}
			if wasAdmitted {
				return nil
			}
			return c.hasPlaces(ctx, 1)
		})
	})
}

// Refuse turns down someone who is waiting, or confirms a lockout whose merge was lost.
func (s Store) Refuse(ctx context.Context, r Request) (Roster, error) {
	return s.changeRoster(ctx, r, func(ctx context.Context, c *class) error {
		if err := c.dropOldRefusals(ctx); err != nil {
			return err
		}
		return c.editRow(ctx, r.Student, func(asking *row) error {
			if asking.Lockout != "" && !c.merges.isLost(r.Student) {
				asking.Lockout = byTeacher
				return nil
			}
			if asking.State == Admitted || c.merges.studentOf(r.Student) != r.Student {
				return errNotWaiting
			}
			asking.State = Refused
			return nil
		})
	})
}

// dropOldRefusals deletes the oldest refused rows to make room for one more among refusedMax, so that strangers can't make the roster slow.
func (c *class) dropOldRefusals(ctx context.Context) error {
	ids, err := c.readRows(ctx)
	refused := slices.DeleteFunc(slices.Clone(ids), func(id string) bool { return c.rows[id].State != Refused })
	for _, id := range refused[:max(0, len(refused)+1-refusedMax)] {
		c.rows = nil
		if err := c.forget(ctx, rowName(id)); err != nil {
			return err
		}
	}
	return err
}

// Rename changes a student's name. Rooms that they have already entered keep the old one.
func (s Store) Rename(ctx context.Context, r Request) (Roster, error) {
	return s.changeRoster(ctx, r, func(ctx context.Context, c *class) error {
		return c.editRow(ctx, r.Student, func(student *row) (err error) {
			student.Name, err = assignments.CleanName(r.Name)
			return err
		})
	})
}
