package classes

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"unicode/utf8"

	"quorumlab/server/internal/coursework/assignments"
)

// A comment is the stored form of a Comment. It stays with the row that handed in its submission or, if it stands alone, with the row
// that it was first written for. An emptied one is kept, so that another row's comment on the same text doesn't take its place.
type comment struct {
	Comment
	Written int64 `json:"written"` // when Text was written

	row string // set on reading
}

// with combines two rows' comments on one submission. The later one stands, but until it is released, the student still sees the other.
func (c comment) with(other comment) comment {
	if other.Written > c.Written {
		c, other = other, c
	}
	if c.At == 0 {
		c.Released, c.At = other.Released, other.At
	}
	return c
}

// comments has at most one comment on each submission, and one that stands alone.
type comments []comment

// on returns the comment on a submission, or the zero value.
func (all comments) on(sha256 string) comment {
	if i := all.index(sha256); i >= 0 {
		return all[i]
	}
	return comment{}
}

func (all comments) index(sha256 string) int {
	return slices.IndexFunc(all, func(c comment) bool { return c.SHA256 == sha256 })
}

// set adds a comment, or replaces the one on the same submission.
func (all *comments) set(c comment) {
	if i := all.index(c.SHA256); i >= 0 {
		(*all)[i] = c
	} else {
		*all = append(*all, c)
	}
}

func (all comments) forTeacher() (listed []Comment) {
	for _, c := range all {
		if c.Text != "" || c.Released != "" {
			listed = append(listed, c.Comment)
		}
	}
	return listed
}

// forStudent has only the released texts.
func (all comments) forStudent() (listed []Comment) {
	for _, c := range all {
		if !isBlank(c.Released) {
			c.Text, c.Released = c.Released, ""
			listed = append(listed, c.Comment)
		}
	}
	return listed
}

func isBlank(text string) bool { return strings.TrimSpace(text) == "" }

func commentOn(r assignments.Receipt, row string) comment {
	return comment{Comment: Comment{SHA256: r.SHA256, Attempt: r.Attempt, HandedIn: r.At}, row: row}
}

// Comment stores a comment for a student's next release.
func (s Store) Comment(ctx context.Context, r Request) (done struct{}, _ error) {
	return done, s.update(ctx, r.ID, s.taughtHomework(r), func(ctx context.Context, c *class) error {
		if utf8.RuneCountInString(r.Comment) > CommentMax {
			return errComment
		}
		edited, err := c.commentToEdit(ctx, r)
		if err != nil && r.Comment == "" {
			return ignore(err, errNoSubmission) // there is nothing to withdraw
		}
		if err != nil {
			return err
		}
		edited.Text, edited.Written = r.Comment, max(c.now(), edited.Written+1)
		err = c.editReview(ctx, r.Homework, edited.row, func(stored *review) {
			own := stored.Comments.on(edited.SHA256)
			edited.Released, edited.At = own.Released, own.At // another row's release must leave with that row
			stored.Comments.set(edited)
		})
		if err != nil {
			return err
		}
		return c.keepHomework(ctx, r.Homework)
	})
}

// commentToEdit returns the comment on a request's submission, or an empty one in its place.
func (c *class) commentToEdit(ctx context.Context, r Request) (comment, error) {
	work, before, err := c.graded(ctx, r.Homework, r.Student)
	if err != nil {
		return comment{}, err
	}
	sha256 := *cmp.Or(r.SHA256, new(countedHash(work)))
	if i := before.Comments.index(sha256); i >= 0 {
		return before.Comments[i], nil
	}
	if sha256 == "" {
		return comment{row: r.Student}, nil
	}
	if current := submissionWith(work, sha256); current != nil {
		return commentOn(*current, current.Row), nil
	}
	for _, row := range c.RowsOf(r.Student) { // the student has handed in again since the teacher opened it
		history, err := c.assignments().History(ctx, r.Homework, row)
		if err != nil {
			return comment{}, err
		}
		for _, replaced := range slices.Backward(history) {
			if replaced.SHA256 == sha256 {
				return commentOn(replaced, row), nil
			}
		}
	}
	return comment{}, errNoSubmission
}

// releaseComments shows a student the latest text of each comment.
func (c *class) releaseComments(ctx context.Context, homework string, all comments, at int64) error {
	for _, pending := range all {
		if pending.Text == pending.Released {
			continue
		}
		pending.Released, pending.At = pending.Text, at
		if err := c.editReview(ctx, homework, pending.row, func(stored *review) { stored.Comments.set(pending) }); err != nil {
			return err
		}
	}
	return nil
}

// upgradeComments converts a document from a version that stored one comment for all of a row's submissions. A released comment
// belongs to the graded submission, and an unreleased one to the submission that counted when it was written.
func (c *class) upgradeComments(ctx context.Context, homework, row string, r *review) error {
	grade := cmp.Or(r.Released, &Grade{})
	text, written, released := r.OldComment, r.OldWritten, grade.Comment
	r.OldComment, r.OldWritten, grade.Comment = "", 0, ""
	if released != "" {
		r.Comments.set(comment{Comment: Comment{SHA256: grade.SHA256, Text: released, Released: released, At: grade.At}, Written: written})
	}
	if text == released || text == "" && written == 0 {
		return nil
	}
	history, err := c.assignments().History(ctx, homework, row)
	subject := assignments.Receipt{SHA256: grade.SHA256, Late: true}
	for _, receipt := range history {
		if receipt.At <= written && (subject.Late || !receipt.Late) {
			subject = receipt
		}
	}
	pending := cmp.Or(r.Comments.on(subject.SHA256), commentOn(subject, row))
	pending.Text, pending.Written = text, written
	r.Comments.set(pending)
	return err
}
