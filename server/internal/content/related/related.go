// Package related finds the lessons, labs and interview questions that belong to a protocol, best match first.
package related

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"quorumlab/server/catalog"
	"quorumlab/server/internal/content/labs"
	"quorumlab/server/lesson"
	"quorumlab/server/lesson/interview"
)

// Lessons returns the lessons about a protocol, then those with a figure of it, then those that use it in a system. A
// protocol that no lesson runs gets the nearest one.
func Lessons(c *catalog.Catalog, path []catalog.Lesson, p catalog.Protocol) []catalog.Lesson {
	about, run, used := subjectOf(c, path, p), perLesson(c.Figures(p.Name)), perLesson(c.SystemFigures(p.Name))
	return ranked(path, func(l catalog.Lesson) int {
		switch {
		case about[l.ID]:
			return 3
		case run[l.ID] > 0:
			return 2
		}
		return min(used[l.ID], 1)
	})
}

// subjectOf returns the IDs of the lessons that are about a protocol: at least half of their figures run it, or one does
// and their front matter or their name has the protocol's name.
func subjectOf(c *catalog.Catalog, path []catalog.Lesson, p catalog.Protocol) map[string]bool {
	all, run, about := perLesson(c.Scenarios()), perLesson(c.Figures(p.Name)), map[string]bool{}
	for _, l := range path {
		n := run[l.ID]
		about[l.ID] = n > 0 && (2*n >= all[l.ID] || l.Protocol == p.Name || names(l.Name, p)) || p.Nearest(l)
	}
	return about
}

// Labs returns the labs that are named after a protocol or follow a lesson about it. Without any, it returns those that
// follow a prerequisite of such a lesson on the same topic, as three-phase commit builds on two-phase commit.
func Labs(all []*labs.Lab, c *catalog.Catalog, path []catalog.Lesson, p catalog.Protocol) []*labs.Lab {
	about := subjectOf(c, path, p)
	found := ranked(all, func(l *labs.Lab) (score int) {
		if names(l.Title, p) {
			score += 2
		}
		if about[l.Lesson] {
			score++
		}
		return score
	})
	if len(found) > 0 {
		return found
	}
	part := map[string]string{}
	for _, l := range path {
		part[l.ID] = l.Part
	}
	return slices.DeleteFunc(slices.Clone(all), func(lab *labs.Lab) bool {
		return !slices.ContainsFunc(path, func(l catalog.Lesson) bool {
			return about[l.ID] && slices.Contains(l.Needs, lab.Lesson) && l.Part == part[lab.Lesson]
		})
	})
}

// Questions returns the questions that run a protocol, and then those that recommend its best lesson.
func Questions(all []*interview.Question, protocol string, lessons []catalog.Lesson) []*interview.Question {
	return ranked(all, func(q *interview.Question) (score int) {
		if q.Head.Protocol.Source == protocol {
			score += 2
		}
		if len(lessons) > 0 && slices.ContainsFunc(q.Head.Lessons, func(l lesson.Text) bool { return l.Source == lessons[0].ID }) {
			score++
		}
		return score
	})
}

// names reports whether a title has the protocol's name, or its title without the subtitle, as whole words.
func names(title string, p catalog.Protocol) bool {
	short, _, _ := strings.Cut(p.Title, ":")
	short, _, _ = strings.Cut(short, " (")
	return strings.Contains(words(title), words(short)) || strings.Contains(words(title), words(p.Name))
}

// words returns a text's words in lower case, with a space on both sides of each.
func words(text string) string {
	isGap := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	return " " + strings.Join(strings.FieldsFunc(strings.ToLower(text), isGap), " ") + " "
}

// perLesson counts figures by the ID of their lesson.
func perLesson(figures []catalog.Scenario) map[string]int {
	count := map[string]int{}
	for _, f := range figures {
		count[f.Lesson()]++
	}
	return count
}

// ranked returns the items with a positive score, highest first. Ties keep their order.
func ranked[T any](items []T, score func(T) int) []T {
	found := slices.DeleteFunc(slices.Clone(items), func(item T) bool { return score(item) <= 0 })
	slices.SortStableFunc(found, func(a, b T) int { return cmp.Compare(score(b), score(a)) })
	return found
}
