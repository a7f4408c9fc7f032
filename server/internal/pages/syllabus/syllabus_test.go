package syllabus_test

import (
	"slices"
	"testing"

	"quorumlab/lessons"
	"quorumlab/server/internal/pages/syllabus"
	"quorumlab/server/lesson"
)

func TestCourseMatchesTheBuiltInLessons(t *testing.T) {
	course, err := lesson.Load(lessons.Files)
	if err != nil {
		t.Fatal(err)
	}
	var listed []string
	for i, w := range syllabus.Weeks {
		for _, r := range w.Readings {
			if r.Chapter < 1 || r.Chapter > len(syllabus.Chapters) || r.Section == "" {
				t.Errorf("%s: chapter %d, section %q is not in the book", r.Lesson, r.Chapter, r.Section)
			}
			l, ok := course.Lesson(r.Lesson, lesson.English)
			if !ok {
				t.Errorf("week %d lists %s, which is not a lesson", i+1, r.Lesson)
				continue
			}
			for _, need := range l.Head.Needs {
				if !slices.Contains(listed, need.Source) {
					t.Errorf("week %d lists %s before its prerequisite %s", i+1, r.Lesson, need.Source)
				}
			}
			listed = append(listed, r.Lesson)
		}
	}
	var all []string
	for _, l := range course.Lessons() {
		all = append(all, l.ID)
		if _, _, ok := syllabus.Lookup(l.ID); !ok {
			t.Errorf("%s is missing from syllabus.Weeks", l.ID)
		}
	}
	if !slices.Equal(listed, all) {
		t.Errorf("the syllabus must list each lesson once, in the site's order:\n got %v\nwant %v", listed, all)
	}
}

func TestLookup(t *testing.T) {
	if r, week, ok := syllabus.Lookup("sharding"); !ok || week != 9 || syllabus.Chapters[r.Chapter-1] != "Partitioning" {
		t.Errorf("sharding: got %+v in week %d, %t", r, week, ok)
	}
	if r, _, ok := syllabus.Lookup("lab-3"); ok {
		t.Errorf("a teacher's own lesson: got %+v", r)
	}
}
