package classes

import (
	"cmp"
	"context"
	"errors"
	"reflect"
	"unicode/utf8"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/rooms/journal"
)

func gradeName(row, homework string) string { return "grade." + row + "." + homework }

// A review is the document of a Review. It belongs to the row that handed in the work, so that undoing a wrong merge never shows one
// student's program to another.
type review struct {
	Review
	Commented int64 `json:"commented,omitempty"` // when Comment was written
	AfterLoss bool  `json:"afterLoss,omitempty"` // Comment was written while the student's grade was lost

	// Set by combineReviews.
	isLost      bool
	lastRelease int64 // also counts a grade that a loss hides
}

// with combines the reviews of two of a student's rows: the later comment, and the later release.
func (r review) with(other review) review {
	if other.Commented > r.Commented {
		r.Comment, r.Commented, r.AfterLoss = other.Comment, other.Commented, other.AfterLoss
	}
	if other.releasedAt() > r.releasedAt() {
		r.Released = other.Released
	}
	return r
}

func (r Review) releasedAt() int64 { return cmp.Or(r.Released, &Grade{}).At }

func (c *class) review(ctx context.Context, homework, student string) (review, error) {
	rows, stored := c.RowsOf(student), map[string]review{}
	for _, row := range rows {
		var err error
		stored[row], err = read[review](ctx, c, gradeName(row, homework))
		if err := ignore(err, journal.ErrNothing); err != nil {
			return review{}, err
		}
	}
	lost, err := c.lostGrades(ctx)
	return combineReviews(homework, rows, stored, lost), err
}

// combineReviews returns the review of a student's rows. A lost one may have replaced the others, so they don't take its place.
func combineReviews(homework string, rows []string, stored map[string]review, lost map[gradeID]bool) (all review) {
	for _, row := range rows {
		all = all.with(stored[row])
		all.isLost = all.isLost || lost[gradeID{row, homework}]
	}
	all.lastRelease = all.releasedAt()
	if all.isLost {
		all.Released = nil
	}
	if all.isLost && !all.AfterLoss {
		all.Comment = ""
	}
	return all
}

// reviews returns the members' reviews without their replays, each of which contains a whole program.
func (c *class) reviews(ctx context.Context, homework string, members []assignments.Member) (map[string]Review, error) {
	stored, errRead := readAll[review](ctx, c, gradeName("*", homework))
	lost, errLost := c.lostGrades(ctx)
	reviews := map[string]Review{}
	for _, m := range members {
		all := combineReviews(homework, m.Rows, stored, lost)
		if all.Released != nil {
			all.Released.Replay = ""
		}
		if all.Review != (Review{}) {
			reviews[m.Student] = all.Review
		}
	}
	return reviews, errors.Join(errRead, errLost)
}

// taughtHomework reads the request's class for the teacher, if the request's homework belongs to it.
func (s Store) taughtHomework(r Request) loader {
	return func(ctx context.Context) (*class, error) {
		c, err := s.taught(r)(ctx)
		if err == nil {
			_, err = c.homework(ctx, r.Homework)
		}
		return c, err
	}
}

// Reviews returns the comments and released grades of one assignment, by student.
func (s Store) Reviews(ctx context.Context, r Request) (map[string]Review, error) {
	return view(ctx, s, s.taughtHomework(r), func(c *class, ctx context.Context) (map[string]Review, error) {
		members, err := c.Members(ctx)
		if err != nil {
			return nil, err
		}
		return c.reviews(ctx, r.Homework, members)
	})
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

func (c *class) editReview(ctx context.Context, homework, row string, edit func(*review)) error {
	stored, err := read[review](ctx, c, gradeName(row, homework))
	if errors.Is(err, journal.ErrLost) {
		err = c.put(ctx, regradeName(row, homework), struct{}{})
	}
	if err := cmp.Or(ignore(err, journal.ErrNothing), c.store.Space.SpaceInReserve(documentMax)); err != nil {
		return err
	}
	edit(&stored)
	return c.put(ctx, gradeName(row, homework), stored)
}

// Comment stores the comment for a student's next release.
func (s Store) Comment(ctx context.Context, r Request) (done struct{}, _ error) {
	return done, s.update(ctx, r.ID, s.taughtHomework(r), func(ctx context.Context, c *class) error {
		if utf8.RuneCountInString(r.Comment) > CommentMax {
			return errComment
		}
		work, before, err := c.graded(ctx, r.Homework, r.Student)
		if err != nil {
			return err
		}
		row := cmp.Or(work.OnTime, work.Late, &assignments.Receipt{Row: r.Student}).Row
		err = c.editReview(ctx, r.Homework, row, func(stored *review) {
			stored.Comment, stored.AfterLoss = r.Comment, before.isLost
			stored.Commented = max(c.now(), before.Commented+1)
		})
		if err != nil {
			return err
		}
		return c.keepHomework(ctx, r.Homework)
	})
}

// Release shows grades and their comments to the students. If it refuses one, it releases none.
func (s Store) Release(ctx context.Context, r Request) (done struct{}, _ error) {
	return done, s.update(ctx, r.ID, s.taughtHomework(r), func(ctx context.Context, c *class) error {
		if len(r.Scores) > scoresMax {
			return errScores
		}
		for student, score := range r.Scores {
			if err := c.release(ctx, r.Homework, student, score); err != nil {
				return err
			}
		}
		if err := c.keepHomework(ctx, r.Homework); err != nil {
			return err
		}
		return c.addNews(ctx)
	})
}

// release stores a student's grade, unless they have that grade already.
func (c *class) release(ctx context.Context, homework, student string, score Score) error {
	work, before, err := c.graded(ctx, homework, student)
	submission := submissionWith(work, score.SHA256)
	nothingToGrade := score.SHA256 == "" && cmp.Or(work.OnTime, work.Late) == nil
	switch {
	case err != nil:
		return err
	case score.Points < 0 || score.Points > score.Of:
		return errPoints
	case submission == nil && !nothingToGrade:
		return errReplaced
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
		return nil
	}
	grade.At = max(c.now(), before.lastRelease+1)
	if err := c.forgetLostGrades(ctx, homework, student); err != nil {
		return err
	}
	row := cmp.Or(submission, &assignments.Receipt{Row: student}).Row
	return c.editReview(ctx, homework, row, func(stored *review) {
		stored.Released = grade
		if before.isLost { // an older comment on another row must not return either
			stored.Comment, stored.Commented, stored.AfterLoss = before.Comment, before.Commented+1, false
		}
	})
}
