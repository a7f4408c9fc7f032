package pages

import (
	"slices"
	"strconv"

	"quorumlab/server/catalog"
	"quorumlab/server/internal/pages/syllabus"
)

// Syllabus is the page that maps the built-in lessons to a 12-week course and to the chapters of a textbook.
type Syllabus struct {
	Frame
	Path []catalog.Lesson
}

// SyllabusWords is the text of the syllabus page and of the links to it.
type SyllabusWords struct {
	Title, Description, Lede string
	Link                     string
	Book, Edition            string
	ByChapter                string
	ByChapterAbout           string
	WeekAbout                string // {lessons} {time}
	Chapter                  string // {number} {title}
	Section                  string // {section}
	Background               string
	InWeek                   string // {number}
	Plan                     string
	NoLesson                 string
}

// courseWeeks groups the lessons of path by week of the syllabus. It omits empty weeks, and returns the lessons of no week as rest.
func courseWeeks(path []catalog.Lesson) (weeks []catalog.Part, rest []catalog.Lesson) {
	weeks = make([]catalog.Part, len(syllabus.Weeks))
	for _, l := range path {
		if _, n, ok := syllabus.Lookup(l.ID); ok && !l.Custom {
			weeks[n-1] = catalog.Part{Title: syllabus.Weeks[n-1].Title, Lessons: append(weeks[n-1].Lessons, l)}
		} else {
			rest = append(rest, l)
		}
	}
	return slices.DeleteFunc(weeks, func(w catalog.Part) bool { return len(w.Lessons) == 0 }), rest
}

// termWeeks returns the weeks of the syllabus, then one week for each topic of a teacher's own lessons.
func termWeeks(path []catalog.Lesson) []catalog.Part {
	weeks, rest := courseWeeks(path)
	return append(weeks, catalog.Parts(rest)...)
}

// weekTitle returns the heading of the week at index i.
func (f Frame) weekTitle(i int, week catalog.Part) string {
	return Put(f.Words.Lessons.Week, "number", strconv.Itoa(i+1), "part", week.Title)
}

func (f Frame) chapterTitle(n int) string {
	return Put(f.Words.Syllabus.Chapter, "number", strconv.Itoa(n), "title", syllabus.Chapters[n-1])
}

func chapterID(n int) string { return "chapter-" + strconv.Itoa(n) }

// inChapter returns the lessons that are paired with chapter n.
func (m Syllabus) inChapter(n int) []catalog.Lesson {
	return slices.DeleteFunc(slices.Clone(m.Path), func(l catalog.Lesson) bool {
		r, _, _ := syllabus.Lookup(l.ID)
		return r.Chapter != n || l.Custom
	})
}
