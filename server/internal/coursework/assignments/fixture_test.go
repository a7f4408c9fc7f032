package assignments_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"time"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/internal/coursework/classes"
	"quorumlab/server/rooms/journal"
)

const day = 24 * time.Hour

// A course is a store with one joinable assignment, due in an hour.
type course struct {
	assignments.Store
	t       *testing.T
	journal *journal.Journal
	now     time.Time
	full    bool
	onSpace func() // runs before each write
	joined  int
	teacher assignments.Request
	class   string
}

func newCourse(t *testing.T) *course {
	c := &course{t: t, now: time.Date(2026, 10, 5, 9, 0, 0, 0, time.UTC)}
	c.Store = assignments.Store{
		Space: c, ClassCache: new(assignments.ClassCache), Retention: assignments.DefaultRetention, Now: func() time.Time { return c.now },
		Courses: func(ctx context.Context, id string) (assignments.Course, error) { return c.classes().Course(ctx, id) },
		Materials: func(work string) (assignments.Material, bool) {
			return assignments.Material{Work: work, Title: "Echo"}, work == "lab/echo"
		},
	}
	c.openJournal()
	made, err := c.classes().CreateAssignment(t.Context(), assignments.Request{Work: "lab/echo", Due: c.in(time.Hour)})
	c.must(err)
	c.teacher, c.class = assignments.Request{ID: made.ID, Key: made.Key}, made.Course
	return c
}

func (c *course) openJournal() {
	j, err := journal.Open(c.t.Context(), journal.Config{Dir: c.t.TempDir(), Log: slog.New(slog.NewTextHandler(c.t.Output(), nil))})
	c.must(err)
	c.t.Cleanup(j.Close)
	c.journal, c.Journal = j, j.Coursework()
}

func (c *course) classes() classes.Store {
	return classes.Store{Journal: c.Journal, Space: c, Codes: c.journal, Assignments: c.Store, Retention: c.Retention, Now: c.Now,
		Skeleton: strings.ToLower}
}

func (c *course) SpaceInReserve(int) error { return c.SpaceForNew() }

func (c *course) SpaceForNew() error {
	if c.onSpace != nil {
		c.onSpace()
	}
	if c.full {
		return journal.ErrStoreFull
	}
	return nil
}

// records returns the live documents of the assignment and its class.
func (c *course) records() (all []journal.Record) {
	for _, owner := range []string{c.teacher.ID, classes.Owner(c.class)} {
		documents, err := c.Journal.All(c.t.Context(), owner, ">")
		c.must(err)
		for _, d := range documents {
			all = append(all, journal.Record{Bucket: journal.CourseworkBucket, Owner: owner, Name: d.Name, Body: d.Text})
		}
	}
	return all
}

func (c *course) documents() (all string) {
	for _, r := range c.records() {
		all += r.Name + " " + string(r.Body) + "\n"
	}
	return all
}

func (c *course) holds(text string) bool { return strings.Contains(c.documents(), text) }

// lose moves to a journal in which the documents that contain a text are lost, as after a repair.
func (c *course) lose(text string) {
	records := c.records()
	c.openJournal()
	c.must(c.journal.Import(c.t.Context(), func(_ context.Context, put func(journal.Record) error) (err error) {
		for _, r := range records {
			if bytes.Contains(r.Body, []byte(text)) {
				r.State, r.Body = journal.Lost, nil
			}
			err = errors.Join(err, put(r))
		}
		return err
	}))
}

// refusedAs checks a refusal's code.
func (c *course) refusedAs(what string, got error, code string) {
	c.t.Helper()
	if no, _ := errors.AsType[assignments.Refusal](got); no.Code != code {
		c.t.Errorf("%s: got %v, want the code %q", what, got, code)
	}
}

func (c *course) refused(what string, got, want error) {
	c.t.Helper()
	if !errors.Is(got, want) {
		c.t.Errorf("%s: got %v, want %v", what, got, want)
	}
}

func (c *course) in(d time.Duration) int64 { return c.now.Add(d).UnixMilli() }

func (c *course) must(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

func keyOf(n int) string { return fmt.Sprintf("%026d", n) }

func (c *course) join(name string) assignments.Request {
	c.t.Helper()
	c.joined++
	r := assignments.Request{ID: c.teacher.ID, Name: name, Key: keyOf(1000 + c.joined)}
	own, err := c.classes().JoinAssignment(c.t.Context(), r)
	c.must(err)
	r.Student = own.Student.Student
	return r
}

func (c *course) handIn(r assignments.Request, text string) assignments.Receipt {
	c.t.Helper()
	r.Text = text
	own, err := c.HandIn(c.t.Context(), r)
	c.must(err)
	return *own.Receipt
}

// about is the teacher's request about a student.
func (c *course) about(student assignments.Request) assignments.Request {
	r := c.teacher
	r.Student = student.Student
	return r
}

// versions returns a student's on-time and late texts, as the teacher reads them.
func (c *course) versions(student assignments.Request) (texts [2]string) {
	c.t.Helper()
	for i, r := 0, c.about(student); i < 2; i, r.Late = i+1, true {
		work, err := c.Read(c.t.Context(), r)
		if !errors.Is(err, assignments.ErrNoVersion) {
			c.must(err)
		}
		texts[i] = work.Text
	}
	return texts
}

func (c *course) setDue(due int64) (assignments.Roster, error) {
	r := c.teacher
	r.Due = due
	return c.classes().ChangeAssignment(c.t.Context(), r)
}
