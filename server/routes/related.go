package routes

import (
	"slices"
	"strings"

	"quorumlab/server/catalog"
	"quorumlab/server/internal/content/related"
	"quorumlab/server/internal/pages"
	"quorumlab/server/lesson"
	"quorumlab/server/lesson/interview"
)

// allQuestions returns the interview questions, if the site has any.
func (s *Server) allQuestions() []*interview.Question {
	if s.Interview == nil {
		return nil
	}
	return s.Interview.Questions()
}

// relatedQuestions returns the interview questions that list a lesson as further reading.
func (s *Server) relatedQuestions(id string) []*interview.Question {
	return slices.DeleteFunc(slices.Clone(s.allQuestions()), func(q *interview.Question) bool {
		return !slices.ContainsFunc(q.Head.Lessons, func(l lesson.Text) bool { return l.Source == id })
	})
}

// relatedTo returns the lessons, labs and interview questions that a protocol's pages link to.
func (s *Server) relatedTo(p catalog.Protocol) pages.Related {
	now := s.now()
	lessons := related.Lessons(now.Catalog, now.path, p)
	return pages.Related{Lessons: lessons, Labs: related.Labs(s.labs(), now.Catalog, now.path, p),
		Questions: related.Questions(s.allQuestions(), p.Name, lessons)}
}

// newFinder indexes the site. An interview question is found by its title, by the IDs of its lessons, and by a phrase in its answers.
func (s *Server) newFinder(path []catalog.Lesson, c *catalog.Catalog) *catalog.Finder {
	var questions []catalog.Page
	for _, q := range s.allQuestions() {
		page := catalog.Page{Path: "/interview/" + q.ID, Name: q.Head.Asked.Source, Says: s.words.Interview.Title + " · " + q.Head.Topic.Source}
		page.Text = lesson.Plain(q.Head.Answer.Source)
		for _, next := range q.Head.Next {
			page.Text += "\n" + lesson.Plain(next.Ask.Source) + "\n" + lesson.Plain(next.Answer.Source)
		}
		for _, l := range q.Head.Lessons {
			page.Asked = append(page.Asked, l.Source)
		}
		questions = append(questions, page)
	}
	for _, e := range s.designExercises() {
		questions = append(questions, catalog.Page{Path: pages.DesignExercisePath(e), Name: e.Title, Says: strings.TrimSuffix(s.words.Interview.Title+" · "+e.Summary, " · "),
			Asked: append(e.Keywords, "system design exercise")})
	}
	return catalog.NewFinder(path, c, slices.Concat(s.words.Find.Pages, s.labSearchPages(), s.assignSearchPages(), []catalog.Page{s.gameSearchPage(c)})).
		WithQuestions(questions).WithManual(s.manualSearchPages())
}
