package assignments

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
)

// taught loads an assignment if the request's key is its teacher's.
func (s Store) taught(r Request) loader {
	return func(ctx context.Context, id string) (assignment, error) {
		a, err := s.assignment(ctx, id)
		if err == nil && !a.taughtWith(r.Key) {
			return assignment{}, errTeacherKey
		}
		return a, err
	}
}

// Roster lists the students and their receipts.
func (s Store) Roster(ctx context.Context, r Request) (Roster, error) {
	return view(ctx, s, r.ID, s.taught(r), s.roster)
}

// roster takes a text to be present if the journal lists it.
func (s Store) roster(ctx context.Context, a assignment) (Roster, error) {
	records, errRecords := s.readRecords(ctx, a)
	if errRecords == nil && a.course != nil {
		records, errRecords = memberRecords(ctx, a.course, records)
	}
	listed, errListed := s.listing(ctx, a.id, "student.>")
	if err := errors.Join(errRecords, errListed); err != nil {
		return Roster{}, err
	}
	all := Roster{About: s.about(a), Class: a.Class, Secret: a.Secret, Students: []Student{},
		DeletesMax: s.deletesMax(a), LostStudents: len(listed.lostRecords()), SpecHash: s.specHash(a)}
	for _, rec := range records {
		present := func(v *version) bool { return listed[textName(v.Row, v.Text)] }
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
	return view(ctx, s, r.ID, s.taught(r), func(ctx context.Context, a assignment) (Submission, error) {
		work, err := s.submission(ctx, a, r.Student, r.Late)
		if work.Damaged {
			return Submission{}, errLostText
		}
		return work, err
	})
}

// submission returns a lost submission with Damaged set, and no error.
func (s Store) submission(ctx context.Context, a assignment, student string, late bool) (_ Submission, err error) {
	var rec record
	if a.course == nil {
		rec, err = s.record(ctx, a, student)
	} else {
		rec, err = s.memberRecord(ctx, a, Member{Rows: a.course.RowsOf(student)}, student)
	}
	rec = rec.combined()
	v := rec.OnTime
	if late {
		v = rec.Late
	}
	if err != nil || v == nil {
		return Submission{}, cmp.Or(err, error(errNoVersion))
	}
	text, err := s.readText(ctx, a, v)
	v.Damaged = errors.Is(err, errLostText)
	return Submission{v.Receipt, text}, ignore(err, errLostText)
}

// Archive returns the assignment and its submissions as a zip.
func (s Store) Archive(ctx context.Context, r Request) ([]byte, error) {
	return view(ctx, s, r.ID, s.taught(r), func(ctx context.Context, a assignment) ([]byte, error) {
		all, err := s.roster(ctx, a)
		if err != nil {
			return nil, err
		}
		m, ok := s.Materials(a.Work)
		if !ok {
			m = Material{Work: a.Work, Title: a.Title, Page: a.Page}
		}
		var zip bytes.Buffer
		err = WriteArchive(&zip, m, all, func(student string, late bool) (Submission, error) {
			return s.submission(ctx, a, student, late)
		})
		return zip.Bytes(), err
	})
}

// Change sets the deadline, postpones the deletion, or locks or unlocks the assignment.
func (s Store) Change(ctx context.Context, r Request) (Roster, error) {
	err := s.edit(ctx, r.ID, s.taught(r), func(a *assignment) error {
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
	return s.Roster(ctx, r)
}

// Relink gives a student a new key in place of the old one.
func (s Store) Relink(ctx context.Context, r Request) (Link, error) {
	key := rand.Text()
	return update(ctx, s, r.ID, s.taught(r), func(ctx context.Context, a assignment) (Link, error) {
		if a.course != nil {
			return Link{}, errClassDecides
		}
		rec, err := s.record(ctx, a, r.Student)
		if err != nil {
			return Link{}, err
		}
		rec.KeyHash = hash(key)
		return Link{a.id, rec.student, key}, s.keepRecord(ctx, a, rec)
	})
}

// Remove deletes a student's name, key, submissions and draft.
func (s Store) Remove(ctx context.Context, r Request) (Roster, error) {
	return update(ctx, s, r.ID, s.taught(r), func(ctx context.Context, a assignment) (Roster, error) {
		if a.course != nil {
			return Roster{}, errClassDecides
		}
		if !studentID.MatchString(r.Student) {
			return Roster{}, errNoStudent
		}
		if err := s.Erase(ctx, a.id, r.Student); err != nil {
			return Roster{}, err
		}
		return s.roster(ctx, a)
	})
}

// Delete deletes the assignment with all of its students.
func (s Store) Delete(ctx context.Context, r Request) (struct{}, error) {
	return update(ctx, s, r.ID, s.taught(r), s.discard)
}

// discard deletes an assignment, and its grades if it has a class.
func (s Store) discard(ctx context.Context, a assignment) (done struct{}, _ error) {
	if err := s.Journal.Forget(ctx, a.id, ">"); err != nil || a.course == nil {
		return done, err
	}
	return done, a.course.DropHomework(ctx, a.id)
}
