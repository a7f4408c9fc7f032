package importer

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strings"

	"quorumlab/server/rooms/journal"
)

// Without transactions, a crash could leave what was deleted or replaced beside its marker or its successor. Earlier releases cleaned
// that up as they went. Nothing does after the import.

const (
	classPrefix = "class-" // of a class's owner
	className   = "class"
)

// tidyCoursework removes such leftovers, and marks the texts that are missing.
func (c *conversion) tidyCoursework(ctx context.Context) error {
	owners, err := c.journal.Coursework().Owners(ctx)
	for _, owner := range owners {
		switch {
		case err != nil:
		case strings.HasPrefix(owner, classPrefix):
			err = c.tidyClass(ctx, owner)
		default:
			err = c.tidyAssignment(ctx, owner)
		}
	}
	return err
}

func (c *conversion) isDeleted(ctx context.Context, owner, name string) (bool, error) {
	_, err := c.journal.Coursework().Get(ctx, owner, name)
	if errors.Is(err, journal.ErrNothing) {
		return errors.Is(err, journal.ErrDeleted), nil
	}
	return false, err
}

// finishDeletion removes all that an owner has beside its main document, if that is deleted.
func (c *conversion) finishDeletion(ctx context.Context, owner, name string) (deleted bool, err error) {
	deleted, err = c.isDeleted(ctx, owner, name)
	if deleted {
		err = c.journal.Coursework().Delete(ctx, owner, name, ">")
	}
	return deleted, err
}

// tidyClass removes the grades of deleted students and homework.
func (c *conversion) tidyClass(ctx context.Context, owner string) error {
	if deleted, err := c.finishDeletion(ctx, owner, className); deleted || err != nil {
		return err
	}
	grades, err := c.journal.Coursework().Names(ctx, owner, "grade.*.*")
	if err != nil {
		return err
	}
	type document struct{ owner, name string }
	gradesOf := map[document]string{}
	for _, name := range grades {
		words := strings.Split(name, ".")
		row, homework := words[1], words[2]
		gradesOf[document{owner, "student." + row}] = "grade." + row + ".*"
		gradesOf[document{homework, assignmentName}] = "grade.*." + homework
	}
	for d, names := range gradesOf {
		deleted, err := c.isDeleted(ctx, d.owner, d.name)
		if deleted {
			err = c.journal.Coursework().Forget(ctx, owner, names)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// tidyAssignment makes each student's texts agree with their record. A student whose record is lost keeps them all.
func (c *conversion) tidyAssignment(ctx context.Context, id string) error {
	if deleted, err := c.finishDeletion(ctx, id, assignmentName); deleted || err != nil {
		return err
	}
	names, err := c.journal.Coursework().Names(ctx, id, "student.>")
	if err != nil {
		return err
	}
	texts := map[string][]string{} // by student
	for _, name := range names {
		if student, _, isText := strings.Cut(name, ".text."); isText {
			texts[student] = append(texts[student], name)
		}
	}
	for student := range texts {
		if _, recorded := slices.BinarySearch(names, student+".record"); recorded {
			continue
		}
		if err := c.put(journal.Record{Bucket: journal.CourseworkBucket, Owner: id, Name: student + ".record", State: journal.Lost}); err != nil {
			return err
		}
	}
	for _, name := range names {
		if student, isRecord := strings.CutSuffix(name, ".record"); isRecord {
			if err := c.tidyStudent(ctx, id, student, texts[student]); err != nil {
				return err
			}
		}
	}
	return nil
}

// tidyStudent takes the start of a student's names, and the names of their stored texts.
func (c *conversion) tidyStudent(ctx context.Context, id, student string, stored []string) error {
	bucket := c.journal.Coursework()
	text, err := bucket.Get(ctx, id, student+".record")
	switch {
	case errors.Is(err, journal.ErrLost):
		return nil
	case err != nil && !errors.Is(err, journal.ErrDeleted):
		return err
	}
	var record struct{ OnTime, Late, Draft struct{ Text string } }
	if err == nil && json.Unmarshal(text, &record) != nil {
		return foreign(courseworkDocuments + id + "." + student + ".record")
	}
	var named []string
	for _, text := range []string{record.OnTime.Text, record.Late.Text, record.Draft.Text} {
		if name := student + ".text." + text; text != "" && !slices.Contains(named, name) {
			named = append(named, name)
		}
	}
	for _, name := range stored {
		if slices.Contains(named, name) {
			continue
		}
		if err := bucket.Forget(ctx, id, name); err != nil {
			return err
		}
	}
	for _, name := range named {
		if slices.Contains(stored, name) {
			continue
		}
		lost := journal.Record{Bucket: journal.CourseworkBucket, Owner: id, Name: name, State: journal.Lost}
		if err := c.put(lost); err != nil {
			return err
		}
		c.lostTexts++
	}
	return nil
}
