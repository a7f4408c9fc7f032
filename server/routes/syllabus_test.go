package routes

import (
	"strings"
	"testing"

	"quorumlab/server/catalog"
)

func TestSyllabusListsLessonsByWeekAndByChapter(t *testing.T) {
	has(t, rich(t), "/syllabus",
		`id="week-1"`, "Week 1: Fundamentals", `href="/lessons/what-breaks"`, "Chapter 8: The Trouble with Distributed Systems", "“Faults and Partial Failures”", `href="/teach/what-breaks"`,
		`id="week-2"`, "2 lessons", `href="/lessons/elections"`, `href="/lessons/replicated-log"`,
		`id="chapter-2"`, "No lesson covers this chapter.",
		`id="chapter-8"`, `href="/lessons/what-breaks"`, `id="chapter-9"`, `href="/lessons/elections"`, `id="chapter-12"`)
}

func TestPagesLinkToTheSyllabus(t *testing.T) {
	for _, path := range []string{"/lessons", "/lessons?way=term", "/teach"} {
		has(t, rich(t), path, `href="/syllabus"`)
	}
}

func TestOwnLessonsFollowTheSyllabusInTheSemesterTrack(t *testing.T) {
	own := catalog.Lesson{ID: "lab-3", Name: "Lab 3", Part: "Labs", Minutes: 5}
	s := start(t, func(s *Server) { s.Catalog, s.path = richer(t), append([]catalog.Lesson{own}, path()...) })
	has(t, s, "/lessons?way=term", "Week 1: Fundamentals", "Week 2: Consensus with Raft", "Week 3: Labs", `href="/lessons/lab-3"`)
	if strings.Contains(s.ask(t, "GET", "/syllabus").body, "lab-3") {
		t.Error("the syllabus lists a lesson that has no reading")
	}
}
