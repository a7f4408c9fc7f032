package routes

import (
	"net/http"
	"slices"
	"strings"

	"quorumlab/server/internal/pages"
	"quorumlab/server/lesson"
)

// lesson answers with a lesson: in English at /lessons/elections, in German at /lessons/elections/de.
func (s *Server) lesson(w http.ResponseWriter, r *http.Request) {
	id, language := r.PathValue("id"), r.PathValue("language")
	if language == "" {
		language = lesson.English
	} else if language == lesson.English {
		language = "" // it has one address, without its language
	}
	now := s.now()
	l, ok := now.lesson(id, language)
	if !ok {
		f := &s.words.Failure
		if wrong := now.problemsOf(id); len(wrong) > 0 {
			s.leftOut(w, r, wrong)
			return
		}
		s.missing(w, r, f.NoLesson, pages.Put(f.NoLessonCalled, "name", id))
		return
	}
	on := now.Lessons.Lessons()
	frame := s.previewed(r, s.figured(s.frame(r, lesson.Plain(l.Head.Title.Source), l.Lede())), strings.TrimPrefix(r.URL.EscapedPath(), "/"))
	frame.Styles = append(frame.Styles, s.files.LessonStyles)
	if l.Custom {
		frame = s.withStyles(frame, "markdown")
	}
	frame.Scripts = append(frame.Scripts, s.files.LessonScript)
	frame.Assignable = s.offerAssign(r, "lesson/"+id)
	page := pages.Lesson{
		Frame:  frame,
		Lesson: l,
		Course: now.path,
		Place:  1 + slices.IndexFunc(on, func(o *lesson.Lesson) bool { return o.ID == id }),
		Of:     len(on),
		Others: slices.DeleteFunc(now.Lessons.Languages(id), func(other string) bool { return other == language }),
	}
	page.Protocol, _ = now.Catalog.Protocol(l.Head.Protocol.Source)
	page.Modules = s.figureModules(now, l, page.Protocol.Module)
	if figures := l.Figures(); len(figures) > 0 {
		page.Engine = s.engine(page.Modules[figures[0].Name.Source])
	}
	if !l.Custom {
		page.Related, page.Removed = s.relatedQuestions(id), now.Lessons.Removed()
	}
	page.Labs = s.labsAfter(id, l.Custom)
	page.Before, page.After = now.Lessons.Around(id)
	for _, n := range l.Head.Needs {
		if needed, ok := now.referred(l, n.Source); ok {
			page.Needs = append(page.Needs, needed)
		}
	}
	for _, q := range l.Questions() {
		if from, ok := now.referred(l, q.From.Source); ok {
			page.Asked = append(page.Asked, from)
		}
	}
	s.page(w, r, http.StatusOK, page.Page())
}

// modules tells which module each figure of a lesson needs that has no use for its own: that of raft has what core has, too.
func (m *content) modules(l *lesson.Lesson, own string) map[string]string {
	of := make(map[string]string)
	for _, f := range l.Figures() {
		scenario, _ := m.Catalog.Scenario(f.Attributes(l.ID)["scenario"])
		if own != "raft" || scenario.Module != "core" {
			of[f.Name.Source] = scenario.Module
		}
	}
	return of
}
