package classes

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"slices"

	"github.com/google/uuid"

	"quorumlab/server/internal/coursework/assignments"
)

func homeworkName(id string) string { return "homework." + id }

// A listedHomework is the document that says that an assignment belongs to the class.
type listedHomework struct {
	Reviews string `json:"reviews,omitempty"` // random; changes with the assignment's comments and grades
}

// keepHomework lists an assignment, and notes that its reviews have changed.
func (c *class) keepHomework(ctx context.Context, id string) error {
	return c.put(ctx, homeworkName(id), listedHomework{rand.Text()})
}

// Course is the [assignments.Courses] of this store.
func (s Store) Course(ctx context.Context, id string) (assignments.Course, error) {
	c, err := s.stored(id)(ctx)
	if err != nil {
		return nil, asAssignments(err)
	}
	return c, nil
}

// asAssignments rewords a refusal for someone who has asked for an assignment.
func asAssignments(err error) error {
	switch {
	case errors.Is(err, ErrGone):
		return assignments.ErrGone
	case errors.Is(err, ErrDamaged):
		return assignments.ErrDamaged
	}
	return err
}

// assignments returns a store that doesn't read the class again, and to which no other class's homework exists.
func (c *class) assignments() assignments.Store {
	store := c.store.Assignments
	store.Courses = func(_ context.Context, id string) (assignments.Course, error) {
		if id != c.id {
			return nil, errNoHomework
		}
		return c, nil
	}
	return store
}

// homeworkIDs includes damaged assignments. A lost homework document costs nothing, because its name says all.
func (c *class) homeworkIDs(ctx context.Context) ([]string, error) {
	return c.ids(ctx, homeworkName)
}

func (c *class) homework(ctx context.Context, id string) (Homework, error) {
	about, err := c.assignments().About(ctx, assignments.Request{ID: id})
	if err != nil || about.Course != c.id {
		return Homework{}, cmp.Or(ignore(err, assignments.ErrGone, assignments.ErrDamaged), errNoHomework)
	}
	return asHomework(about), nil
}

func asHomework(a assignments.About) Homework {
	return Homework{ID: a.ID, Work: a.Work, Title: a.Title, Created: a.Created, Due: a.Due}
}

// allHomework lists the homework, oldest first.
func (c *class) allHomework(ctx context.Context) (all []Homework, _ error) {
	ids, err := c.homeworkIDs(ctx)
	for _, id := range ids {
		h, err := c.homework(ctx, id)
		if err == nil {
			all = append(all, h)
		} else if !errors.Is(err, errNoHomework) {
			return nil, err
		}
	}
	slices.SortStableFunc(all, func(a, b Homework) int { return cmp.Compare(a.Created, b.Created) })
	return all, err
}

// Assign adds homework, unless the class has the same work with the same deadline.
func (s Store) Assign(ctx context.Context, r Request) (h Homework, _ error) {
	err := s.update(ctx, r.ID, s.taught(r), func(ctx context.Context, c *class) (err error) {
		h, err = c.assign(ctx, r.Work, r.Due)
		return err
	})
	return h, err
}

func (c *class) assign(ctx context.Context, work string, due int64) (Homework, error) {
	all, err := c.allHomework(ctx)
	if i := slices.IndexFunc(all, func(h Homework) bool { return h.Work == work && h.Due == due }); i >= 0 {
		return all[i], nil
	}
	if err != nil || len(all) >= HomeworkMax {
		return Homework{}, cmp.Or(err, errHomework)
	}
	about, err := c.assignments().Create(ctx, c.id, uuid.NewString(), assignments.Request{Work: work, Due: due})
	if err == nil {
		err = c.keepHomework(ctx, about.ID)
	}
	if err != nil {
		return Homework{}, err
	}
	return asHomework(about), c.addNews(ctx)
}

// addNews makes the students' open pages fetch their homework again.
func (c *class) addNews(ctx context.Context) error {
	c.News++
	return c.keepSettings(ctx)
}

// dropHomework deletes an assignment with its grades.
func (c *class) dropHomework(ctx context.Context, id string) error {
	if err := c.store.Journal.Forget(ctx, id, ">"); err != nil {
		return err
	}
	for _, names := range []string{gradeName("*", id), regradeName("*", id), homeworkName(id)} {
		if err := c.forget(ctx, names); err != nil {
			return err
		}
	}
	return nil
}

// Home returns a student's homework and released grades.
func (s Store) Home(ctx context.Context, r Request) (Home, error) {
	return viewAsStudent(ctx, s, r, (*class).home)
}

func (c *class) home(ctx context.Context, status Status) (Home, error) {
	home := Home{Status: status, Homework: []OwnHomework{}}
	if home.State != Admitted {
		return home, nil
	}
	all, err := c.allHomework(ctx)
	for _, h := range all {
		own, err := c.ownHomework(ctx, h, home.Student)
		if err != nil {
			return Home{}, err
		}
		home.Homework = append(home.Homework, own)
	}
	return home, err
}

func (c *class) ownHomework(ctx context.Context, h Homework, student string) (OwnHomework, error) {
	work, errWork := c.receipts(ctx, h.ID, student)
	review, errReview := c.review(ctx, h.ID, student)
	if err := errors.Join(errWork, errReview); err != nil {
		return OwnHomework{}, err
	}
	at := func(r *assignments.Receipt) int64 { return cmp.Or(r, &assignments.Receipt{}).At }
	own := OwnHomework{Homework: h, Drafted: at(work.Draft), OnTime: at(work.OnTime), Late: at(work.Late), Grade: review.grade(),
		Comments: review.Comments.forStudent()}
	for _, r := range []*assignments.Receipt{work.OnTime, work.Late} {
		if r != nil {
			own.Submissions = append(own.Submissions, Submission{SHA256: r.SHA256, Attempt: r.Attempt, At: r.At, Late: r == work.Late})
		}
	}
	if own.Grade == nil {
		return own, nil
	}
	if graded := submissionWith(work.Student, own.Grade.SHA256); graded != nil {
		own.GradedAttempt = graded.Attempt
	}
	if c.now() <= h.Due { // decided on reading, so that it follows a change of the deadline
		own.Grade.Score = Score{SHA256: own.Grade.SHA256, Points: own.Grade.Points, Of: own.Grade.Of}
		own.Grade.Withheld = true
	}
	return own, nil
}

func (c *class) receipts(ctx context.Context, homework, student string) (assignments.Own, error) {
	return c.assignments().Receipts(ctx, homework, assignments.Member{Student: student, Rows: c.RowsOf(student)})
}

// countedHash returns the hash of the submission that is graded, or "" if there is none.
func countedHash(work assignments.Student) string {
	return cmp.Or(work.OnTime, work.Late, &assignments.Receipt{}).SHA256
}

// submissionWith returns a student's submission with that hash, or nil.
func submissionWith(work assignments.Student, sha256 string) *assignments.Receipt {
	for _, r := range []*assignments.Receipt{work.OnTime, work.Late} {
		if r != nil && r.SHA256 == sha256 {
			return r
		}
	}
	return nil
}
