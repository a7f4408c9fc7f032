package classes

import (
	"cmp"
	"context"
	"errors"
	"reflect"
	"unicode/utf8"

	"quorumlab/server/internal/coursework/assignments"
)

func gradeName(row, homework string) string { return "grade." + row + "." + homework }

// A review is the document of a Review. It belongs to the row that handed in the work, so that undoing a wrong merge never shows one
// student's program to another.
type review struct {
	Review
	Commented int64 `json:"commented,omitempty"` // when Comment was written
}

// with combines the reviews of two of a student's rows: the later comment, and the later release.
func (r review) with(other review) review {
	if other.Commented > r.Commented {
		r.Comment, r.Commented = other.Comment, other.Commented
	}
	if other.releasedAt() > r.releasedAt() {
		r.Released = other.Released
	}
	return r
}

func (r Review) releasedAt() int64 { return cmp.Or(r.Released, &Grade{}).At }

func (c *class) review(ctx context.Context, homework, student string) (all review, _ error) {
	for _, row := range c.RowsOf(student) {
		d, err := read[review](ctx, c, gradeName(row, homework))
		if err != nil {
			return review{}, err
		}
		all = all.with(d.value)
	}
	return all, nil
}

// reviews returns the members' reviews without their replays, each of which contains a whole program.
func (c *class) reviews(ctx context.Context, homework string, members []assignments.Member) (map[string]Review, error) {
	stored, err := readAll[review](ctx, c, gradeName("*", homework))
	reviews := map[string]Review{}
	for _, m := range members {
		var all review
		for _, row := range m.Rows {
			all = all.with(stored[row])
		}
		if all.Released != nil {
			all.Released.Replay = ""
		}
		if all.Review != (Review{}) {
			reviews[m.Student] = all.Review
		}
	}
	return reviews, err
}

// taughtHomework reads the request's class for the teacher, if the request's homework belongs to it.
func (s Store) taughtHomework(ctx context.Context, r Request) (*class, error) {
	c, err := s.taught(ctx, r)
	if err == nil {
		_, err = c.homework(ctx, r.Homework)
	}
	return c, err
}

// Reviews returns the comments and released grades of one assignment, by student.
func (s Store) Reviews(ctx context.Context, r Request) (map[string]Review, error) {
	c, err := s.taughtHomework(ctx, r)
	if err != nil {
		return nil, err
	}
	members, err := c.Members(ctx)
	if err != nil {
		return nil, err
	}
	return c.reviews(ctx, r.Homework, members)
}

// graded returns what a student has handed in, and its review so far.
func (c *class) graded(ctx context.Context, homework, student string) (assignments.Student, review, error) {
	if _, err := c.member(ctx, student); err != nil {
		return assignments.Student{}, review{}, err
	}
	work, errWork := c.receipts(ctx, homework, student)
	before, errReview := c.review(ctx, homework, student)
	return work.Student, before, errors.Join(errWork, errReview)
}

// editReview stores a row's review, and purges it again if the row was deleted meanwhile.
func (c *class) editReview(ctx context.Context, homework, row string, edit func(*review)) error {
	if err := c.store.Space.SpaceInReserve(documentMax); err != nil {
		return err
	}
	_, err := update(ctx, c, gradeName(row, homework), func(d *document[review]) error {
		edit(&d.value)
		return nil
	})
	if err != nil {
		return err
	}
	if _, err := c.row(ctx, row); !errors.Is(err, errNoStudent) {
		return err
	}
	return c.forget(ctx, gradeName(row, homework))
}

// Comment stores the comment for a student's next release.
func (s Store) Comment(ctx context.Context, r Request) (done struct{}, _ error) {
	c, err := s.taughtHomework(ctx, r)
	if err != nil || utf8.RuneCountInString(r.Comment) > CommentMax {
		return done, cmp.Or(err, errComment)
	}
	work, before, err := c.graded(ctx, r.Homework, r.Student)
	if err != nil {
		return done, err
	}
	row := cmp.Or(work.OnTime, work.Late, &assignments.Receipt{Row: r.Student}).Row
	return done, c.editReview(ctx, r.Homework, row, func(stored *review) {
		stored.Comment = r.Comment
		stored.Commented = max(c.now(), before.Commented+1)
	})
}

// Release shows grades and their comments to the students. If it refuses one, it releases none.
func (s Store) Release(ctx context.Context, r Request) (done struct{}, _ error) {
	c, err := s.taughtHomework(ctx, r)
	if err != nil || len(r.Scores) > scoresMax {
		return done, cmp.Or(err, errScores)
	}
	grades := map[string]*Grade{}
	for student, score := range r.Scores {
		row, grade, err := c.prepareGrade(ctx, r.Homework, student, score)
		if err != nil {
			return done, err
		}
		if grade != nil {
			grades[row] = grade
		}
	}
	for row, grade := range grades {
		if err := c.editReview(ctx, r.Homework, row, func(stored *review) { stored.Released = grade }); err != nil {
			return done, err
		}
	}
	return done, c.addNews(ctx)
}

// prepareGrade returns the grade to store and its row, or nil if the student has that grade already.
func (c *class) prepareGrade(ctx context.Context, homework, student string, score Score) (row string, _ *Grade, _ error) {
	work, before, err := c.graded(ctx, homework, student)
	submission := submissionWith(work, score.SHA256)
	nothingToGrade := score.SHA256 == "" && cmp.Or(work.OnTime, work.Late) == nil
	switch {
	case err != nil:
		return "", nil, err
	case score.Points < 0 || score.Points > score.Of:
		return "", nil, errPoints
	case submission == nil && !nothingToGrade:
		return "", nil, errReplaced
	}
	if len(score.Parts) == 0 {
		score.Parts = nil // as it is read back
	}
	if old := before.Released; old != nil && score.Replay == "" { // Reviews omits replays, so a new comment comes without one
		withReplay := score
		withReplay.Replay = old.Replay
		if reflect.DeepEqual(withReplay, old.Score) {
			score = withReplay
		}
	}
	grade := &Grade{Score: score, At: before.releasedAt(), Comment: before.Comment}
	if reflect.DeepEqual(grade, before.Released) {
		return "", nil, nil
	}
	grade.At = max(c.now(), grade.At+1)
	before.Released = grade
	_, err = encode(before)
	return cmp.Or(submission, &assignments.Receipt{Row: student}).Row, grade, err
}
