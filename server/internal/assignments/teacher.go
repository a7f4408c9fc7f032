package assignments

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"io"
	"slices"
	"strings"

	"quorumlab/server/journal"
)

// taught reads the assignment that the request's key opens as its teacher's.
func (s Store) taught(ctx context.Context, r Request) (assignment, error) {
	a, err := s.assignment(ctx, r.ID)
	if err == nil && !opens(r.Key, a.KeyHash) {
		return assignment{}, errTeacherKey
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
	records, err := s.Journal.AllLatest(ctx, a.id, recordName("*"))
	if err != nil {
		return Roster{}, err
	}
	all := Roster{About: s.about(a), Class: a.Class, Secret: a.Secret, Students: []Student{}}
	for _, d := range records {
		rec, err := parseRecord(a, strings.Split(d.Name, ".")[1], d.Text)
		if err != nil {
			return Roster{}, err
		}
		all.Students = append(all.Students, rec.row())
	}
	slices.SortStableFunc(all.Students, func(a, b Student) int { return cmp.Compare(a.Joined, b.Joined) })
	return all, nil
}

// Read returns a student's on-time or late submission.
func (s Store) Read(ctx context.Context, r Request) (Submission, error) {
	a, err := s.taught(ctx, r)
	if err != nil {
		return Submission{}, err
	}
	return s.submission(ctx, a, r.Student, r.Late)
}

func (s Store) submission(ctx context.Context, a assignment, student string, late bool) (Submission, error) {
	pick := func(rec record) *version {
		if late {
			return rec.Late
		}
		return rec.OnTime
	}
	rec, text, err := s.readText(ctx, a.id, func() (record, error) { return s.record(ctx, a, student) }, pick)
	if err != nil {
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

// Change sets the deadline, or locks or unlocks the assignment.
func (s Store) Change(ctx context.Context, r Request) (Roster, error) {
	for {
		a, err := s.taught(ctx, r)
		if err == nil && r.Due != 0 && r.Due != a.Due {
			err = s.setDeadline(&a, r.Due)
		}
		if err != nil {
			return Roster{}, err
		}
		a.Locked = *cmp.Or(r.Locked, &a.Locked)
		if err := s.replace(ctx, a.id, RecordName, a, a.revision); err == nil {
			return s.roster(ctx, a)
		} else if !errors.Is(err, journal.ErrChanged) {
			return Roster{}, err
		}
	}
}

// Relink gives a student a new key in place of the old one.
func (s Store) Relink(ctx context.Context, r Request) (Link, error) {
	for key := rand.Text(); ; {
		a, err := s.taught(ctx, r)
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
	a, err := s.taught(ctx, r)
	if err != nil {
		return Roster{}, err
	}
	if !studentID.MatchString(r.Student) {
		return Roster{}, errNoStudent
	}
	if err := s.Journal.Forget(ctx, a.id, allNames(r.Student)); err != nil {
		return Roster{}, err
	}
	return s.roster(ctx, a)
}

// Delete deletes the assignment with all of its students.
func (s Store) Delete(ctx context.Context, r Request) (struct{}, error) {
	a, err := s.taught(ctx, r)
	if err == nil {
		err = s.Journal.Forget(ctx, a.id, ">")
	}
	return struct{}{}, err
}
