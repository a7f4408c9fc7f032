package routes

import (
	"net/http"
	"slices"

	"quorumlab/protocols/compose/exercise"
	"quorumlab/protocols/scenario"
	"quorumlab/server/internal/pages"
	"quorumlab/server/lesson"
	"quorumlab/server/lesson/interview"
)

// interview serves the list of interview questions.
func (s *Server) interview(w http.ResponseWriter, r *http.Request) {
	s.page(w, r, http.StatusOK, s.questions(r, s.words.Interview.Title).Page())
}

// practice serves the review page of a practice session.
func (s *Server) practice(w http.ResponseWriter, r *http.Request) {
	page := pages.Practice{Interview: s.questions(r, s.words.Interview.Practised), Read: make(map[string][]*lesson.Lesson)}
	for _, t := range page.Topics {
		for _, q := range t.Questions {
			page.Read[q.ID] = s.relatedLessons(q)
		}
	}
	s.page(w, r, http.StatusOK, page.Page())
}

// questions returns the data for a page that lists every question.
func (s *Server) questions(r *http.Request, title string) pages.Interview {
	page := pages.Interview{Frame: s.reader(r, title, s.words.Interview.Description)}
	page.Styles = append(page.Styles, s.files.Lists, s.files.Interview)
	page.Scripts = append(page.Scripts, s.files.PracticeScript)
	if s.Interview != nil {
		page.Topics = s.Interview.Topics()
	}
	page.Designs = s.designExercises()
	return page
}

// designExercises returns the built-in design exercises and then the teacher's, if the site has an interview section and can run systems.
func (s *Server) designExercises() []*exercise.Exercise {
	if !s.runsSystems() || s.Interview == nil {
		return nil
	}
	all := exercise.All()
	for _, e := range s.now().Exercises {
		all = append(all, e.Variant)
	}
	return all
}

func (s *Server) runsSystems() bool {
	_, ok := s.Catalog.Protocol(scenario.System)
	return ok
}

// relatedLessons returns the lessons that cover a question in depth.
func (s *Server) relatedLessons(q *interview.Question) []*lesson.Lesson {
	var found []*lesson.Lesson
	for _, id := range q.Head.Lessons {
		if l, ok := s.now().referred(q.Parts, id.Source); ok {
			found = append(found, l)
		}
	}
	return found
}

// question serves one interview question.
func (s *Server) question(w http.ResponseWriter, r *http.Request) {
	id := r.PathValue("id")
	q, ok := s.findQuestion(id)
	if !ok {
		f := &s.words.Failure
		s.missing(w, r, f.NoQuestion, pages.Put(f.NoQuestionCalled, "name", id))
		return
	}
	frame := s.figured(s.reader(r, q.Head.Asked.Source, s.words.Interview.Description))
	frame.Styles = append(frame.Styles, s.files.LessonStyles, s.files.Interview)
	frame.Scripts = append(frame.Scripts, s.files.LessonScript, s.files.InterviewScript)
	page := pages.Asked{Lesson: pages.Lesson{Frame: frame, Lesson: q.Parts}, Question: q}
	page.Protocol, _ = s.now().Catalog.Protocol(q.Head.Protocol.Source)
	page.Modules = s.figureModules(s.now(), q.Parts, page.Protocol.Module)
	for _, t := range s.Interview.Topics() {
		if slices.Contains(t.Questions, q) {
			page.Topic = t
		}
	}
	page.Before, page.After = s.Interview.Around(q)
	page.Read = s.relatedLessons(q)
	s.page(w, r, http.StatusOK, page.Page())
}

func (s *Server) findQuestion(id string) (*interview.Question, bool) {
	if s.Interview == nil {
		return nil, false
	}
	q, ok := s.Interview.Question(id)
	if ok {
		s.prepare(q.Parts)
	}
	return q, ok
}
