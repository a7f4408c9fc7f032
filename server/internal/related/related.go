// Package related finds the lessons, labs and interview questions that belong to a protocol, best match first.
package related

import (
	"cmp"
	"slices"

	"quorumlab/server/catalog"
	"quorumlab/server/internal/labs"
	"quorumlab/server/interview"
	"quorumlab/server/lesson"
)

// ByFigures returns the lessons with the most figures in the first list that has any of theirs.
func ByFigures(path []catalog.Lesson, lists ...[]catalog.Scenario) []catalog.Lesson {
	for _, figures := range lists {
		count := map[string]int{}
		for _, f := range figures {
			count[f.Lesson()]++
		}
		if found := ranked(path, func(l catalog.Lesson) int { return count[l.ID] }); len(found) > 0 {
			return found
		}
	}
	return nil
}

// Lessons returns the lessons that run a protocol.
func Lessons(c *catalog.Catalog, path []catalog.Lesson, p catalog.Protocol) []catalog.Lesson {
	return ByFigures(path, c.Figures(p.Name), c.SystemFigures(p.Name))
}

// Labs returns the labs that follow the lessons, in the lessons' order.
func Labs(all []*labs.Lab, lessons []catalog.Lesson) []*labs.Lab {
	return ranked(all, func(l *labs.Lab) int { return weight(lessons, l.Lesson) })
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

// weight is highest for the first of the lessons, and 0 for one that is not among them.
func weight(lessons []catalog.Lesson, id string) int {
	if i := slices.IndexFunc(lessons, func(l catalog.Lesson) bool { return l.ID == id }); i >= 0 {
		return len(lessons) - i
	}
	return 0
}

// ranked returns the items with a positive score, highest first. Ties keep their order.
func ranked[T any](items []T, score func(T) int) []T {
	found := slices.DeleteFunc(slices.Clone(items), func(item T) bool { return score(item) <= 0 })
	slices.SortStableFunc(found, func(a, b T) int { return cmp.Compare(score(b), score(a)) })
	return found
}
