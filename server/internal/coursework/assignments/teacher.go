package assignments

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"slices"

	"quorumlab/server/rooms/journal"
)

// taught reads the assignment that the request's key opens as its teacher's.
func (s Store) taught(ctx context.Context, r Request) (assignment, error) {
	a, err := s.assignment(ctx, r.ID)
	if err == nil && !a.taughtWith(r.Key) {
		return assignment{}, errTeacherKey
	}
	return a, err
}

// standalone is like taught, but refuses a class's homework.
func (s Store) standalone(ctx context.Context, r Request) (assignment, error) {
	a, err := s.taught(ctx, r)
	if err == nil && a.course != nil {
		return assignment{}, errClassDecides
	}
	return a, err
}

// Roster lists the students and their receipts.
func (s Store) Roster(ctx context.Context, r Request) (Roster, error) {
	a, err := s.taught(ctx, r)
	if err != nil {
		return Roster{}, err
	}
	return s.roster(ctx, a)
}

func (s Store) roster(ctx context.Context, a assignment) (Roster, error) {
	return s.checkedRoster(ctx, a, false)
}

// checkedRoster takes a text to be present if the journal lists it, unless it is to read them all.
func (s Store) checkedRoster(ctx context.Context, a assignment, readAll bool) (Roster, error) {
	records, errRecords := readRecords(ctx, s.Journal, a)
	if errRecords == nil && a.course != nil {
		records, errRecords = memberRecords(ctx, a.course, records)
	}
	listed, errListed := s.listing(ctx, a.id)
	if err := errors.Join(errRecords, errListed); err != nil {
		return Roster{}, err
	}
	all := Roster{About: s.about(a), Class: a.Class, Secret: a.Secret, Students: []Student{},
		DeletesMax: s.deletesMax(a), LostStudents: listed.lostStudents(), SpecHash: s.specHash(a)}
	for _, rec := range records {
		present := func(v *version) bool { return !readAll && listed[textName(v.Row, v.Text)] }
		if err := s.markLost(ctx, a, &rec, present); err != nil {
			return Roster{}, err
		}
		all.Students = append(all.Students, rec.row())
	}
	slices.SortStableFunc(all.Students, func(a, b Student) int { return cmp.Compare(a.Joined, b.Joined) })
	return all, nil
}

func (s Store) specHash(a assignment) string {
	if a.Course == "" || s.Materials == nil {
		return ""
	}
	m, ok := s.Materials(a.Work)
	if !ok {
		return ""
	}
	return fmt.Sprintf("%x", sha256.Sum256([]byte(m.Spec)))
}

// Read returns a student's on-time or late submission.
func (s Store) Read(ctx context.Context, r Request) (Submission, error) {
	a, err := s.taught(ctx, r)
	if err != nil {
		return Submission{}, err
	}
	work, err := s.submission(ctx, a, r.Student, r.Late)
	if work.Damaged {
		return Submission{}, errLostText
	}
	return work, err
}

// submission returns a lost submission with Damaged set, and no error.
func (s Store) submission(ctx context.Context, a assignment, student string, late bool) (Submission, error) {
	pick := func(rec record) *version {
		if late {
			return rec.Late
		}
		return rec.OnTime
	}
	load := func() (record, error) {
		if a.course == nil {
			return s.record(ctx, a, student)
		}
		rec, err := s.memberRecord(ctx, a, Member{Rows: a.course.RowsOf(student)}, student)
		return rec.combined(), err
	}
	rec, text, err := s.readText(ctx, a.id, load, pick)
	if errors.Is(err, errLostText) {
		pick(rec).Damaged = true
	} else if err != nil {
		return Submission{}, err
	}
	if pick(rec) == nil {
		return Submission{}, errNoVersion
	}
	return Submission{pick(rec).Receipt, text}, nil
}

// Archive writes the assignment and its submissions as a zip.
func (s Store) Archive(ctx context.Context, r Request, w io.Writer) error {
	a, err := s.taught(ctx, r)
	if err != nil {
		return err
	}
	all, err := s.roster(ctx, a)
	if err != nil {
		return err
	}
	m, ok := s.Materials(a.Work)
	if !ok {
		m = Material{Work: a.Work, Title: a.Title, Page: a.Page}
	}
	return WriteArchive(w, m, all, func(student string, late bool) (Submission, error) {
		work, err := s.submission(ctx, a, student, late)
		if errors.Is(err, errNoStudent) || errors.Is(err, errNoVersion) {
			err = ErrNoWork
		}
		return work, err
	})
}

// Change sets the deadline, postpones the deletion, or locks or unlocks the assignment.
func (s Store) Change(ctx context.Context, r Request) (Roster, error) {
	a, err := s.update(ctx, r.ID, s.assignment, func(a *assignment) error {
		if !a.taughtWith(r.Key) {
			return errTeacherKey
		}
		if a.course != nil && (r.Locked != nil || r.Deletes != 0) {
			return errClassDecides
		}
		a.Locked = *cmp.Or(r.Locked, &a.Locked)
		if r.Due != 0 && r.Due != a.Due {
			if err := s.setDeadline(a, r.Due); err != nil {
				return err
			}
		}
		if r.Deletes > s.deletesMax(*a) {
			return errKeptLong
		}
		return s.postpone(a, cmp.Or(r.Deletes, a.Deletes))
	})
	if err != nil {
		return Roster{}, err
	}
	return s.roster(ctx, a)
}

// Relink gives a student a new key in place of the old one.
func (s Store) Relink(ctx context.Context, r Request) (Link, error) {
	for key := rand.Text(); ; {
		a, err := s.standalone(ctx, r)
		if err != nil {
			return Link{}, err
		}
		rec, err := s.record(ctx, a, r.Student)
		if err != nil {
			return Link{}, err
		}
		rec.KeyHash = hash(key)
		if err := s.replace(ctx, a.id, recordName(rec.student), rec, rec.revision); err == nil {
			s.forget(ctx, r, rec.texts, rec.named())
			return Link{a.id, rec.student, key}, nil
		} else if !errors.Is(err, journal.ErrChanged) {
			return Link{}, err
		}
	}
}

// Remove deletes a student's name, key, submissions and draft.
func (s Store) Remove(ctx context.Context, r Request) (Roster, error) {
	a, err := s.standalone(ctx, r)
	if err != nil {
		return Roster{}, err
	}
	if !studentID.MatchString(r.Student) {
		return Roster{}, errNoStudent
	}
	rec, err := s.record(ctx, a, r.Student)
	if rec.revision != 0 { // someone who never joined needs no marker
		err = s.delete(ctx, a.id, recordName(r.Student), allNames(r.Student))
	}
	if err := ignore(err, errNoStudent); err != nil {
		return Roster{}, err
	}
	return s.roster(ctx, a)
}

// Delete deletes the assignment with all of its students.
func (s Store) Delete(ctx context.Context, r Request) (struct{}, error) {
	a, err := s.taught(ctx, r)
	if err == nil {
		err = s.discard(ctx, a.id, a.course)
	}
	return struct{}{}, err
}

// discard deletes an assignment, and its grades if it has a class.
func (s Store) discard(ctx context.Context, id string, course Course) error {
	if err := s.delete(ctx, id, RecordName, ">"); err != nil || course == nil {
		return err
	}
	return course.DropHomework(ctx, id)
}
