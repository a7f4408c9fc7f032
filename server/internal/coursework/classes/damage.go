package classes

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
)

// regradeName is an empty document that says that a review's released grade was lost. It is written when a comment replaces the lost
// review, so that the loss stays known until the next release.
func regradeName(row, homework string) string { return "regrade." + row + "." + homework }

// A gradeID says whose review of which assignment a document is.
type gradeID struct{ row, homework string }

// lostGrades returns the reviews that have been lost, and not released again.
func (c *class) lostGrades(ctx context.Context) (map[gradeID]bool, error) {
	if c.regrade != nil {
		return c.regrade, nil
	}
	lost, errLost := c.lost(ctx, gradeName("*", "*"))
	noted, errNoted := c.names(ctx, regradeName("*", "*"))
	if err := errors.Join(errLost, errNoted); err != nil {
		return nil, err
	}
	c.regrade = map[gradeID]bool{}
	for _, name := range append(lost, noted...) {
		words := strings.Split(name, ".")
		c.regrade[gradeID{words[1], words[2]}] = true
	}
	return c.regrade, nil
}

// forgetLostGrades ends the report of a student's lost grades for one assignment.
func (c *class) forgetLostGrades(ctx context.Context, homework, student string) error {
	lost, err := c.lostGrades(ctx)
	for _, row := range c.RowsOf(student) {
		if !lost[gradeID{row, homework}] {
			continue
		}
		if err := c.editReview(ctx, homework, row, func(*review) {}); err != nil {
			return err
		}
		if err := c.forget(ctx, regradeName(row, homework)); err != nil {
			return err
		}
		delete(lost, gradeID{row, homework})
	}
	return err
}

// damage says what the store has lost. Each assignment reports its own submissions.
func (c *class) damage(ctx context.Context) (losses []string, _ error) {
	lost, err := c.lost(ctx, ">")
	if err != nil {
		return nil, err
	}
	for _, kind := range []struct{ prefix, say string }{
		{rowName(""), "A student's name and key are lost. They need to join again."},
		{mergesName, "The record of merged rows and lost phones is lost. Merge those rows again."},
		{meetingName(""), "A meeting's attendance is lost, so that meeting is not listed."},
		{"column.", "Some of a meeting's results are lost. The gradebook saves them again if its room still exists."},
	} {
		if slices.ContainsFunc(lost, func(name string) bool { return strings.HasPrefix(name, kind.prefix) }) {
			losses = append(losses, kind.say)
		}
	}
	ids, errRoster := c.readRows(ctx)
	for _, id := range ids {
		if c.hasUnexplainedLockout(id) {
			losses = append(losses, fmt.Sprintf("A device of %s may be a lost phone, so it is locked out, and listed as a request to join. "+
				"Admit it only if they have it.", c.rows[id].Name))
		}
	}
	grades, errGrades := c.gradeLosses(ctx)
	return append(losses, grades...), errors.Join(errRoster, errGrades)
}

// gradeLosses has a sentence for each assignment, which names the students whose grades are lost. It needs c.rows.
func (c *class) gradeLosses(ctx context.Context) (losses []string, _ error) {
	lost, err := c.lostGrades(ctx)
	if len(lost) == 0 {
		return nil, err
	}
	names := map[string][]string{} // by assignment
	for id := range lost {
		name := cmp.Or(c.rows[c.merges.studentOf(id.row)].Name, "a student whose name is lost")
		names[id.homework] = append(names[id.homework], name)
	}
	all, err := c.allHomework(ctx)
	for _, h := range all {
		if students := slices.Compact(slices.Sorted(slices.Values(names[h.ID]))); len(students) > 0 {
			losses = append(losses, fmt.Sprintf("The grade and comment for “%s” are lost for %s. Review that work and release it again.",
				h.Title, strings.Join(students, ", ")))
		}
	}
	return losses, err
}

// restoreDerived writes the lost documents that others imply, since no teacher could make up for them.
func (c *class) restoreDerived(ctx context.Context) error {
	homework, errHomework := c.lost(ctx, homeworkName("*"))
	keys, errKeys := c.lost(ctx, "key.*")
	if err := errors.Join(errHomework, errKeys); err != nil || len(homework)+len(keys) == 0 {
		return err
	}
	return c.store.update(ctx, c.id, c.store.stored(c.id), func(ctx context.Context, c *class) error {
		homework, errHomework := c.lost(ctx, homeworkName("*"))
		ids, errRoster := c.readRows(ctx)
		err := errors.Join(errHomework, errRoster)
		for _, name := range homework {
			err = errors.Join(err, c.keepHomework(ctx, strings.TrimPrefix(name, homeworkName(""))))
		}
		for _, id := range ids {
			if name := keyName(c.rows[id].KeyHash); slices.Contains(keys, name) {
				err = errors.Join(err, c.put(ctx, name, id))
			}
		}
		return err
	})
}
